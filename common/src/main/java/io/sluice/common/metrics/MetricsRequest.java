package io.sluice.common.metrics;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The head of an HTTP request to a metrics port.
 *
 * @param target the path, and the query if there is one
 * @param headers the first value of each, by its name in lower case
 */
record MetricsRequest(
    InetAddress client,
    boolean encrypted,
    String method,
    String target,
    Map<String, String> headers) {
  static final int BYTES_MAX = 32_768;

  /**
   * Reads up to the empty line.
   *
   * @throws IOException if the head is incomplete, malformed or too long
   */
  static MetricsRequest read(InputStream in, InetAddress client, boolean encrypted)
      throws IOException {
    String[] lines = head(in).split("\n", -1);
    String[] words = lines[0].split(" ", -1);
    if (words.length != 3) {
      throw new IOException("the request line is malformed");
    }
    Map<String, String> headers = new HashMap<>();
    for (int i = 1; i < lines.length; i++) {
      String[] field = lines[i].split(":", 2);
      if (field.length == 2) {
        headers.putIfAbsent(field[0].strip().toLowerCase(Locale.ROOT), field[1].strip());
      }
    }
    return new MetricsRequest(client, encrypted, words[0], words[1], headers);
  }

  /** Returns the lines without their carriage returns. */
  private static String head(InputStream in) throws IOException {
    var head = new ByteArrayOutputStream();
    int previous = 0;
    for (int count = 0; count < BYTES_MAX; count++) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException("the request is incomplete");
      } else if (next == '\n' && previous == '\n') {
        return head.toString(ISO_8859_1);
      } else if (next != '\r') {
        head.write(next);
        previous = next;
      }
    }
    throw new IOException("the request is too long");
  }

  /** Omits the headers, which can contain the token. */
  @Override
  public String toString() {
    return method + " from " + client.getHostAddress();
  }
}
