package io.sluice.datanode.http;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Serves the OpenAPI description of the HTTP port. */
public final class OpenApi {
  private OpenApi() {}

  /** Returns the route {@code /openapi.json}. */
  public static Route route() {
    return Route.anonymous(
        HttpMethod.GET,
        "/openapi.json",
        request -> Response.of(HttpResponseStatus.OK, Response.JSON, description()));
  }

  private static byte[] description() {
    try (InputStream in = OpenApi.class.getResourceAsStream("openapi.json")) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
