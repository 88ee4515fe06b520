package io.sluice.datanode.http;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.status.StatusCode;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the route of a request. Immutable. */
final class Router {
  /** Exact paths first, then longer prefixes before shorter ones. */
  private final List<Route> routes;

  Router(List<Route> routes) {
    this.routes =
        routes.stream()
            .sorted(
                Comparator.comparing((Route route) -> route.path().endsWith("/*"))
                    .thenComparingInt(route -> -route.path().length()))
            .toList();
  }

  /** Returns the route, or throws an error with status 404 or 405. */
  Route find(RequestHead head) throws HttpException {
    HttpMethod method = head.method().equals(HttpMethod.HEAD) ? HttpMethod.GET : head.method();
    List<Route> candidates = forPath(head.path());
    for (Route route : candidates) {
      if (route.method().equals(method)) {
        return route;
      }
    }
    if (candidates.isEmpty() && head.path().startsWith("/rest/table/")) {
      throw new HttpException(
          HttpResponseStatus.NOT_FOUND,
          StatusCode.UNSUPPORTED_DIALECT,
          "The table model is not supported. Use the tree model under /rest/v2/.");
    }
    if (candidates.isEmpty()) {
      throw new HttpException(
          HttpResponseStatus.NOT_FOUND,
          StatusCode.UNSUPPORTED,
          "There is no such path. /openapi.json describes the available ones.");
    }
    throw new HttpException(
        HttpResponseStatus.METHOD_NOT_ALLOWED,
        StatusCode.UNSUPPORTED,
        "This path accepts only " + allowedMethods(head.path()) + ".");
  }

  String allowedMethods(String path) {
    return forPath(path).stream()
        .map(route -> route.method().name())
        .collect(Collectors.joining(", "));
  }

  private List<Route> forPath(String path) {
    List<Route> matching = routes.stream().filter(route -> route.matches(path)).toList();
    return matching.stream().filter(route -> route.path().equals(matching.get(0).path())).toList();
  }
}
