package io.sluice.datanode.http;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.metrics.Readiness;
import java.nio.charset.StandardCharsets;

/** Serves {@code /ready} for load balancers that check the HTTP port. */
public final class ReadyRoute {
  private ReadyRoute() {}

  public static Route of(Readiness readiness) {
    return Route.anonymous(
        HttpMethod.GET,
        "/ready",
        request -> {
          Readiness.Answer answer = readiness.answer();
          return Response.of(
              HttpResponseStatus.valueOf(answer.status()),
              "text/plain; charset=utf-8",
              answer.text().getBytes(StandardCharsets.UTF_8));
        });
  }
}
