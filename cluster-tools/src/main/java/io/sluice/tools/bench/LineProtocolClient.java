package io.sluice.tools.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.tools.local.LocalSecrets;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;

/** Posts line protocol with nanosecond timestamps to a node on this machine. */
record LineProtocolClient(int port, String database, String token) {
  LineProtocolClient(int port, String database) {
    this(port, database, "root:" + LocalSecrets.ROOT_PASSWORD);
  }

  void send(CharSequence lines) throws IOException {
    byte[] body = lines.toString().getBytes(UTF_8);
    URI uri = URI.create("http://127.0.0.1:" + port + "/api/v2/write?bucket=" + database);
    HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection();
    request.setRequestProperty("Authorization", "Token " + token);
    request.setDoOutput(true);
    request.setFixedLengthStreamingMode(body.length);
    try (OutputStream out = request.getOutputStream()) {
      out.write(body);
    }
    if (request.getResponseCode() != HttpURLConnection.HTTP_NO_CONTENT) {
      throw LocalHttp.failure(request);
    }
  }
}
