package io.sluice.common.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.sluice.common.config.Settings;
import io.sluice.common.net.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricsEndpointTest {
  private static final int TIMEOUT_MS = 30_000;
  private static final String REQUEST = "GET /metrics HTTP/1.0\r\n\r\n";

  private final List<Socket> sockets = new ArrayList<>();
  private MetricsEndpoint endpoint;
  private int port;

  @BeforeEach
  void start(@TempDir Path home) throws Exception {
    port = FreePorts.reserve();
    endpoint =
        new MetricsEndpoint(
            InetAddress.getLoopbackAddress().getHostAddress(),
            port,
            MetricsAccess.of(Settings.read(home, home, Map.of()), _ -> false));
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    endpoint.close();
  }

  private Socket send(String text) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    sockets.add(socket);
    socket.setSoTimeout(TIMEOUT_MS);
    socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  private String scrape() throws IOException {
    return new String(send(REQUEST).getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void aMalformedOrOverlongRequestEndsOnlyItsConnection() throws IOException {
    String overlong = "GET /metrics HTTP/1.0\r\nX: ";
    overlong += "x".repeat(MetricsRequest.BYTES_MAX - overlong.length());
    for (String request : List.of("nonsense\r\n\r\n", overlong)) {
      assertThat(send(request).getInputStream().readAllBytes()).isEmpty();
    }
    assertThat(send("HEAD /metrics HTTP/1.1\r\n\r\n").getInputStream())
        .asString(StandardCharsets.UTF_8)
        .startsWith("HTTP/1.1 200")
        .endsWith("\r\n\r\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /metr",
        "GET /metrics HTTP/1.1\r\nHost: localhost\r\n",
        "POST /metrics HTTP/1.1\r\nContent-Length: 10\r\n\r\nhalf"
      })
  void incompleteRequestsDoNotBlockAScrape(String incomplete) throws IOException {
    // More than there are threads; each scrape lets the server take up the request before it.
    for (int i = 0; i < ExchangeThreads.THREADS_MAX + 4; i++) {
      send(incomplete);
      assertThat(scrape()).startsWith("HTTP/1.1 200").contains("jvm_memory_used_bytes");
    }
    assertThatCode(() -> sockets.get(0).getInputStream().readAllBytes())
        .as("the oldest stalled connection is closed")
        .doesNotThrowAnyException();
  }
}
