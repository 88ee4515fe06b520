package io.sluice.datanode;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.file.ByteOrderMarks;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.node.Reconfiguration;
import io.sluice.common.problem.ProblemCode;
import io.sluice.datanode.mqtt.rule.Rules;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The MQTT rules of a node, which LOAD CONFIGURATION reads again. A copy of the last accepted file
 * lets a box restart with the rules that it was using, although the file has a mistake by then.
 * Thread-safe.
 */
final class MqttRulesFile implements Reconfiguration.Listener, Supplier<Rules> {
  static final String NAME = "mqtt-rules.conf";

  private static final Logger LOG = LoggerFactory.getLogger(MqttRulesFile.class);
  private static final int BYTES_MAX = 1 << 20;

  private final Path file;
  private final Path copy;
  private final NodeProblems problems;
  private volatile Rules rules;

  /** What the last check of LOAD CONFIGURATION has read. */
  private volatile Content checked;

  /** The text of a file and its rules. */
  record Content(String text, Rules rules) {}

  /** Throws if the file has a mistake and the node has never accepted one. */
  MqttRulesFile(Settings settings, NodeProblems problems) throws IOException {
    this.file = settings.confFile(NAME);
    this.copy = acceptedCopy(settings);
    this.problems = problems;
    try {
      accept(read(file));
    } catch (IOException e) {
      if (!Files.exists(copy)) {
        throw e;
      }
      rules = read(copy).rules();
      String problem =
          e.getMessage()
              + ". The last accepted rules apply. Correct the file and run LOAD CONFIGURATION.";
      LOG.error("{}", problem);
      problems.report(ProblemCode.MQTT_RULES, problem);
    }
  }

  static Path acceptedCopy(Settings settings) {
    return settings.folder(Parameters.DN_SYSTEM_DIR).resolve("mqtt-rules.accepted");
  }

  /** Reads a file. A missing file has no rules, and an error names the file and its mistakes. */
  static Content read(Path file) throws IOException {
    if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
      return new Content("", Rules.NONE);
    }
    try {
      if (Files.size(file) > BYTES_MAX) {
        throw new IOException("the file is larger than 1 MB");
      }
      String text = ByteOrderMarks.decode(Files.readAllBytes(file));
      return new Content(text, Rules.parse(text));
    } catch (CharacterCodingException e) {
      throw new IOException(file + " is not in UTF-8", e);
    } catch (FileSystemException e) {
      throw new IOException(FileTrouble.textOf(e), e);
    } catch (IOException | SettingsException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }

  @Override
  public Rules get() {
    return rules;
  }

  @Override
  public void reload(Settings fresh, boolean dryRun)
      throws Reconfiguration.SettingsRefusedException {
    if (!dryRun) {
      accept(checked);
      return;
    }
    try {
      checked = read(file);
    } catch (IOException e) {
      throw new Reconfiguration.SettingsRefusedException(e.getMessage());
    }
  }

  private void accept(Content content) {
    if (!content.rules().equals(rules == null ? Rules.NONE : rules)) {
      LOG.info("Using {} MQTT rules from {}", content.rules().list().size(), file);
    }
    rules = content.rules();
    problems.clear(ProblemCode.MQTT_RULES);
    try {
      byte[] bytes = content.text().getBytes(StandardCharsets.UTF_8);
      if (!Files.exists(copy) || !Arrays.equals(Files.readAllBytes(copy), bytes)) {
        DurableFiles.replace(copy, bytes);
      }
    } catch (IOException e) {
      LOG.warn("Could not keep a copy of the MQTT rules: {}", FileTrouble.textOf(e));
    }
  }
}
