package io.sluice.it.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Forwards requests to a node with a login, for clients that cannot ask for one without a screen.
 */
final class LoginProxy implements AutoCloseable {
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpServer server;
  private final String node;
  private final String token;

  final AtomicInteger downloads = new AtomicInteger();

  /** Whether responses end after a whole line in their middle. */
  volatile boolean cutting;

  LoginProxy(String node, String token) throws IOException {
    this.node = node;
    this.token = token;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::forward);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void forward(HttpExchange exchange) throws IOException {
    String method = exchange.getRequestMethod();
    downloads.addAndGet(method.equals("GET") ? 1 : 0);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node + exchange.getRequestURI()))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .header("Authorization", "Token " + token)
            .header("User-Agent", exchange.getRequestHeaders().getFirst("User-Agent"))
            .build();
    HttpResponse<byte[]> response =
        client.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray()).join();
    exchange.getResponseHeaders().putAll(response.headers().map());
    byte[] body = response.body();
    int sent =
        cutting
            ? new String(body, StandardCharsets.ISO_8859_1).indexOf('\n', body.length / 2) + 1
            : body.length;
    // The client learns the length only if the node has stated it.
    exchange.sendResponseHeaders(
        response.statusCode(),
        body.length == 0 ? -1 : response.headers().firstValueAsLong("Content-Length").orElse(0));
    exchange.getResponseBody().write(body, 0, sent);
    exchange.getResponseBody().flush();
    // If bytes are missing, this fails, and the server closes the connection.
    exchange.getResponseBody().close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
