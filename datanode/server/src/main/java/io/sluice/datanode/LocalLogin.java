package io.sluice.datanode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the generated password of root in private files of {@code run/}, where local commands find
 * it, and deletes them when the password is changed. See {@code docs/formats/membership.md}.
 */
final class LocalLogin {
  private static final Logger LOG = LoggerFactory.getLogger(LocalLogin.class);

  /** The text of each file, around the password. */
  private static final Map<String, String> FILES =
      Map.of(
          "root-password", "%s\n",
          "curlrc", "user = \"root:%s\"\n",
          "mosquitto_pub", "-u root\n-P %s\n");

  private final Settings settings;
  private final Path directory;
  private final Supplier<Optional<String>> generated;

  /** Whether the files match {@link #password}. */
  private boolean current;

  private Optional<String> password = Optional.empty();
  private String failure = "";

  LocalLogin(Settings settings, Supplier<Optional<String>> generated) {
    this.settings = settings;
    this.directory = settings.belowHome("run");
    this.generated = generated;
  }

  /** Brings the files up to date. After a failure, the next call tries again. */
  synchronized void update() {
    Optional<String> now = generated.get();
    if (current && now.equals(password)) {
      return;
    }
    password = now;
    current = false;
    try {
      if (now.isPresent()) {
        write(now.get());
        LOG.info("root has a generated password. The command sluice password prints it.");
      } else {
        for (String name : FILES.keySet()) {
          Files.deleteIfExists(directory.resolve(name));
        }
      }
      current = true;
    } catch (IOException e) {
      String text = FileTrouble.textOf(e);
      if (!text.equals(failure)) {
        LOG.warn("Local commands cannot find the password of root: {}", text);
      }
      failure = text;
    }
  }

  private void write(String text) throws IOException {
    Files.createDirectories(directory);
    for (Map.Entry<String, String> file : FILES.entrySet()) {
      Path path = directory.resolve(file.getKey());
      byte[] bytes = file.getValue().formatted(text).getBytes(UTF_8);
      if (!Files.exists(path) || !Arrays.equals(bytes, Files.readAllBytes(path))) {
        DurableFiles.replacePrivately(path, bytes);
      }
    }
    Files.writeString(
        directory.resolve("client-address"),
        "%s %s %s\n"
            .formatted(
                ProcessHandle.current().pid(),
                settings.get(Parameters.DN_RPC_ADDRESS),
                settings.get(Parameters.DN_RPC_PORT)));
  }
}
