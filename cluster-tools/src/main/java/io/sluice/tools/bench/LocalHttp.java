package io.sluice.tools.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.sluice.tools.local.LocalSecrets;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.DoubleSummaryStatistics;
import java.util.regex.Pattern;

/** Sends HTTP requests to a new node or to a {@link Peer} on this machine. */
record LocalHttp(int port) {
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?");

  byte[] post(String path, String body) throws IOException {
    HttpURLConnection request = open(path);
    request.setRequestProperty("Content-Type", "text/plain");
    request.setDoOutput(true);
    try (OutputStream out = request.getOutputStream()) {
      out.write(body.getBytes(UTF_8));
    }
    return answer(request);
  }

  /** Saves an answer that may not fit into this process's memory, and returns its file. */
  Path download(String path, Path file) throws IOException {
    try (InputStream in = body(open(path))) {
      Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
      return file;
    }
  }

  byte[] query(String sql) throws IOException {
    return post("/rest/v2/query", statement(sql));
  }

  void execute(String sql) throws IOException {
    post("/rest/v2/nonQuery", statement(sql));
  }

  /** Returns the sum of the samples on the metrics page whose lines begin with a text. */
  double metric(String prefix) throws IOException {
    return new String(answer(open("/metrics")), UTF_8)
        .lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
        .reduce(Double::sum)
        .orElseThrow(() -> new IOException("port " + port + " has no metric " + prefix));
  }

  /** Both servers write timestamps as integers, and values as fractions or strings in arrays. */
  private static DoubleSummaryStatistics valuesIn(byte[] answer) throws IOException {
    var values = new DoubleSummaryStatistics();
    try (JsonParser json = new JsonFactory().createParser(answer)) {
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        if (token != JsonToken.VALUE_NUMBER_INT
            && json.getParsingContext().inArray()
            && NUMBER.matcher(json.getText()).matches()) {
          values.accept(Double.parseDouble(json.getText()));
        }
      }
    }
    return values;
  }

  /** Checks the number and the sum of the values that a query has returned. */
  static void check(String query, byte[] answer, long count, double sum, double tolerance)
      throws IOException, WrongResultException {
    DoubleSummaryStatistics found = valuesIn(answer);
    if (found.getCount() != count || Math.abs(found.getSum() - sum) > tolerance * (double) count) {
      throw new WrongResultException(
          "%s returned %s values with the sum %s instead of %s with the sum %s: %s"
              .formatted(
                  query,
                  found.getCount(),
                  found.getSum(),
                  count,
                  sum,
                  new String(answer, 0, Math.min(200, answer.length), UTF_8)));
    }
  }

  private static String statement(String sql) {
    return "{\"row_limit\": 1000000, \"sql\": \"" + sql + "\"}";
  }

  private HttpURLConnection open(String path) throws IOException {
    var request =
        (HttpURLConnection) URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
    request.setRequestProperty(
        "Authorization",
        "Basic "
            + Base64.getEncoder()
                .encodeToString(("root:" + LocalSecrets.ROOT_PASSWORD).getBytes(UTF_8)));
    return request;
  }

  /** Describes a request that has an unexpected status. */
  static IOException failure(HttpURLConnection request) throws IOException {
    try (InputStream error = request.getErrorStream()) {
      return new IOException(
          "%s failed with status %s: %s"
              .formatted(
                  request.getURL(),
                  request.getResponseCode(),
                  error == null ? "" : new String(error.readAllBytes(), UTF_8)));
    }
  }

  private static byte[] answer(HttpURLConnection request) throws IOException {
    try (InputStream in = body(request)) {
      return in.readAllBytes();
    }
  }

  private static InputStream body(HttpURLConnection request) throws IOException {
    if (request.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST) {
      throw failure(request);
    }
    return request.getInputStream();
  }
}
