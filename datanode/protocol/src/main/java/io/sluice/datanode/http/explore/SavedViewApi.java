package io.sluice.datanode.http.explore;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.JsonFields;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import io.sluice.datanode.http.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lists, saves and deletes the views of the Explore page. */
public final class SavedViewApi {
  private static final String PATH = "/api/v1/views";

  private SavedViewApi() {}

  /** One view in the list. */
  record View(
      String name,
      String owner,
      boolean shared,
      List<String> series,
      Map<String, String> settings,
      long savedAt) {}

  /** Returns the routes. */
  public static List<Route> routes() {
    return List.of(
        Route.authenticated(HttpMethod.GET, PATH, SavedViewApi::list),
        Route.authenticated(HttpMethod.POST, PATH, SavedViewApi::save)
            .withWorkload(Workload.COMMAND),
        Route.authenticated(HttpMethod.POST, PATH + "/delete", SavedViewApi::delete)
            .withWorkload(Workload.COMMAND));
  }

  private static Response list(Request request) throws HttpException, StatusException {
    List<View> views =
        request.session().savedViews().list().stream()
            .map(
                view ->
                    new View(
                        view.getName(),
                        view.getOwner(),
                        view.isShared(),
                        view.getSeries(),
                        view.getSettings(),
                        view.getSavedAtMs()))
            .toList();
    byte[] json = Json.bytes(Map.of("views", views));
    request.reserveForResponse(json.length);
    return Response.of(HttpResponseStatus.OK, Response.JSON, json);
  }

  private static Response save(Request request) throws HttpException, StatusException {
    JsonNode body = Json.parse(request);
    if (!JsonFields.absent(body.path("settings")) && !body.path("settings").isObject()) {
      throw JsonFields.invalid("settings", "an object");
    }
    Map<String, String> settings = new HashMap<>();
    for (Map.Entry<String, JsonNode> setting : body.path("settings").properties()) {
      if (!setting.getValue().isTextual()) {
        throw JsonFields.invalid("settings", "an object of strings");
      }
      settings.put(setting.getKey(), setting.getValue().textValue());
    }
    request
        .session()
        .savedViews()
        .save(name(body), shared(body), JsonFields.texts(body.path("series"), "series"), settings);
    return Response.status(HttpResponseStatus.OK, StatusCode.SUCCESS, "The view is saved.");
  }

  private static Response delete(Request request) throws HttpException, StatusException {
    JsonNode body = Json.parse(request);
    request.session().savedViews().delete(name(body), shared(body));
    return Response.status(HttpResponseStatus.OK, StatusCode.SUCCESS, "The view is deleted.");
  }

  private static String name(JsonNode body) throws StatusException {
    return JsonFields.text(body.path("name"), "name").strip();
  }

  private static boolean shared(JsonNode body) throws StatusException {
    if (!body.path("shared").isBoolean()) {
      throw JsonFields.invalid("shared", "true or false");
    }
    return body.path("shared").booleanValue();
  }
}
