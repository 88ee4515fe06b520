package io.sluice.common.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.config.Settings;
import io.sluice.common.net.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricsAccessTest {
  private static final String TOKEN = "kX0/9v+Qm2Lr7TzA1b==";

  @TempDir private Path home;

  private Settings settings(String file) throws Exception {
    return Settings.read(home, home, Map.of("SLUICE_metrics_token_file", file));
  }

  /** Returns the response to a request that counts as one of another host. */
  private String remoteGet(String file, String path, String header) throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    int port = FreePorts.reserve();
    MetricsAccess access = MetricsAccess.of(settings(file), _ -> false);
    try (var _ = new MetricsEndpoint(loopback.getHostAddress(), port, access);
        var socket = new Socket(loopback, port)) {
      socket
          .getOutputStream()
          .write("GET %s HTTP/1.0\r\n%s\r\n\r\n".formatted(path, header).getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Test
  void anotherHostReadsWithTheToken() throws Exception {
    Files.writeString(home.resolve("token"), " " + TOKEN + "\r\n");
    assertThat(remoteGet("token", "/metrics", "Authorization: Bearer " + TOKEN))
        .startsWith("HTTP/1.1 200")
        .contains("jvm_memory_used_bytes");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Accept: */*",
        "Authorization: Bearer",
        "Authorization: Bearer kX0",
        "Authorization: Bearer " + TOKEN + "=",
        "Authorization: Basic " + TOKEN
      })
  void anotherHostGetsOnlyTheRemedyWithoutIt(String header) throws Exception {
    Files.writeString(home.resolve("token"), TOKEN);
    for (String file : new String[] {"token", ""}) {
      assertThat(remoteGet(file, "/metrics", header))
          .startsWith("HTTP/1.1 401")
          .contains("metrics_token_file")
          .doesNotContain("jvm_");
    }
  }

  @Test
  void probesNeedNoToken() throws Exception {
    assertThat(remoteGet("", "/ready", "Accept: */*"))
        .endsWith("not ready: the node is starting\n");
  }

  @Test
  void onlyThisMachineNeedsNoToken() throws Exception {
    MetricsAccess access = MetricsAccess.of(settings(""));
    assertThat(access.admits(InetAddress.getLoopbackAddress(), null)).isTrue();
    assertThat(access.admits(InetAddress.ofLiteral("203.0.113.77"), null)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "short", TOKEN + "\n" + TOKEN})
  void anUnusableTokenIsRefused(String content) throws Exception {
    Files.writeString(home.resolve("token"), content);
    assertThatThrownBy(() -> MetricsAccess.of(settings("token")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("must contain one token")
        .hasMessageNotContaining(TOKEN);
  }

  @Test
  void aMissingFileAdmitsNoOtherHost() throws Exception {
    MetricsAccess access = MetricsAccess.of(settings("absent"), _ -> false);
    assertThat(access.admits(InetAddress.getLoopbackAddress(), "Bearer null")).isFalse();
  }
}
