package io.sluice.it.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.sluice.common.tls.TestAuthority;
import io.sluice.it.ExternalProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;

/** A Mosquitto broker on loopback with a plain and a TLS port, and the program that publishes. */
public final class Mosquitto implements AutoCloseable {
  private final Path folder;
  private Process process;

  /** How a run of {@code mosquitto_pub} ended. */
  public record Run(int exitCode, String output) {}

  /** Writes the configuration. The broker presents the key in {@code keyStore}. */
  Mosquitto(Path folder, int plainPort, int tlsPort, Path keyStore)
      throws IOException, GeneralSecurityException {
    this.folder = Files.createDirectories(folder);
    char[] password = TestAuthority.PASSWORD.toCharArray();
    KeyStore keys = KeyStore.getInstance(keyStore.toFile(), password);
    Path pem = folder.resolve("broker.pem");
    for (String alias : Collections.list(keys.aliases())) {
      if (keys.isKeyEntry(alias)) {
        Files.writeString(
            pem,
            pem("CERTIFICATE", keys.getCertificate(alias).getEncoded())
                + pem("PRIVATE KEY", keys.getKey(alias, password).getEncoded()));
      }
    }
    Files.writeString(
        folder.resolve("mosquitto.conf"),
        """
        user %s
        allow_anonymous true
        max_queued_messages 0
        persistence true
        persistence_location %s/
        listener %d 127.0.0.1
        listener %d 127.0.0.1
        certfile %s
        keyfile %s
        """
            .formatted(System.getProperty("user.name"), folder, plainPort, tlsPort, pem, pem));
  }

  private static String pem(String kind, byte[] der) {
    String base64 = Base64.getMimeEncoder().encodeToString(der);
    return "-----BEGIN " + kind + "-----\n" + base64 + "\n-----END " + kind + "-----\n";
  }

  /** Skips the test if Mosquitto is not installed, except in CI, where it fails. */
  public static void assumeInstalled() {
    ExternalProgram.assumeInstalled(ExternalProgram.MOSQUITTO, ExternalProgram.MOSQUITTO_PUB);
  }

  void start() throws IOException {
    Path log = folder.resolve("mosquitto.log");
    process =
        new ProcessBuilder(
                ExternalProgram.MOSQUITTO.path().toString(),
                "-c",
                folder.resolve("mosquitto.conf").toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Files.readString(log), text -> text.contains(" running"));
  }

  /** Stops the broker, which saves its sessions. */
  @Override
  public void close() {
    if (process != null) {
      process.destroy();
      process.onExit().join();
    }
  }

  /**
   * Runs {@code mosquitto_pub} against a port on loopback.
   *
   * @param options separated by blanks; must include {@code -s} or {@code -l} to send the input
   */
  public static Run publish(int port, String options, String input)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("mosquitto_pub", "-h", "127.0.0.1", "-p"));
    command.add(Integer.toString(port));
    command.addAll(List.of(options.split(" ", -1)));
    Process publisher = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      try (OutputStream in = publisher.getOutputStream()) {
        in.write(input.getBytes(UTF_8));
      }
      await()
          .pollInterval(Duration.ofMillis(10))
          .atMost(Duration.ofMinutes(2))
          .until(() -> !publisher.isAlive());
      return new Run(
          publisher.waitFor(), new String(publisher.getInputStream().readAllBytes(), UTF_8));
    } finally {
      publisher.destroyForcibly();
    }
  }
}
