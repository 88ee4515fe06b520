package io.sluice.it.pipe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the bodies of the requests that it accepts, by path. */
final class WebhookServer implements AutoCloseable {
  volatile int status = 200;

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final Map<String, List<String>> bodies = new ConcurrentHashMap<>();

  WebhookServer() throws IOException {
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            int answer = status;
            if (answer == 200) {
              received(exchange.getRequestURI().getPath().substring(1)).add(body);
            }
            exchange.sendResponseHeaders(answer, -1);
          }
        });
    server.start();
  }

  String url(String path) {
    return "http://127.0.0.1:%d/%s".formatted(server.getAddress().getPort(), path);
  }

  List<String> received(String path) {
    return bodies.computeIfAbsent(path, first -> new CopyOnWriteArrayList<>());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
