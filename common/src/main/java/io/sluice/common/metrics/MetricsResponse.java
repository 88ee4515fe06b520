package io.sluice.common.metrics;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;

/** The answer to a {@link MetricsRequest}, after which the connection ends. */
record MetricsResponse(int status, String type, String text) {
  static final int UNAUTHORIZED = 401;

  MetricsResponse(int status, String text) {
    this(status, "text/plain; charset=utf-8", text);
  }

  void write(OutputStream out, boolean withBody) throws IOException {
    byte[] body = text.getBytes(UTF_8);
    String head =
        ("HTTP/1.1 " + status + (status == 200 ? " OK" : " Error"))
            + (status == UNAUTHORIZED ? "\r\nWWW-Authenticate: Bearer" : "")
            + ("\r\nContent-Type: " + type)
            + ("\r\nContent-Length: " + body.length)
            + "\r\nConnection: close\r\n\r\n";
    out.write(head.getBytes(US_ASCII));
    if (withBody) {
      out.write(body);
    }
    out.flush();
  }
}
