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
 * A configuration file that LOAD CONFIGURATION reads again. A copy of the last accepted text lets
 * an edge restart with what it was using, although the file has a mistake by then. Thread-safe.
 */
final class ReloadedFile<T> implements Reconfiguration.Listener, Supplier<T> {
  private static final Logger LOG = LoggerFactory.getLogger(ReloadedFile.class);
  private static final int BYTES_MAX = 1 << 20;

  private final Kind<T> kind;
  private final Path file;
  private final Path copy;
  private final NodeProblems problems;
  private volatile Content<T> accepted;

  /** What the last check of LOAD CONFIGURATION has read. */
  private volatile Content<T> checked;

  @FunctionalInterface
  interface Parser<T> {
    T parse(String text) throws SettingsException;
  }

  /**
   * Describes a file.
   *
   * @param essential whether a mistake prevents the start of a node that has never accepted the
   *     file
   */
  record Kind<T>(String name, Parser<T> parser, ProblemCode problem, boolean essential) {
    Path file(Settings settings) {
      return settings.confFile(name + ".conf");
    }

    Path acceptedCopy(Settings settings) {
      return settings.folder(Parameters.DN_SYSTEM_DIR).resolve(name + ".accepted");
    }

    /** Reads a file. A missing file is empty, and an error names the file and its mistakes. */
    T read(Path file) throws IOException {
      return ReloadedFile.read(file, parser).value();
    }

    /** Fails if the file would prevent a start. */
    void dryRun(Settings settings) throws IOException {
      try {
        read(file(settings));
      } catch (IOException e) {
        fallback(settings, e);
      }
    }

    /** Returns the content that applies at a start in place of a file with a mistake. */
    private Content<T> fallback(Settings settings, IOException mistake) throws IOException {
      if (essential && !Files.exists(acceptedCopy(settings))) {
        throw mistake;
      }
      return ReloadedFile.read(acceptedCopy(settings), parser);
    }
  }

  private record Content<T>(String text, T value) {}

  ReloadedFile(Kind<T> kind, Settings settings, NodeProblems problems) throws IOException {
    this.kind = kind;
    this.file = kind.file(settings);
    this.copy = kind.acceptedCopy(settings);
    this.problems = problems;
    try {
      accept(read(file, kind.parser));
    } catch (IOException e) {
      accepted = kind.fallback(settings, e);
      String problem =
          e.getMessage()
              + ". The last accepted version applies. Correct the file and run LOAD CONFIGURATION.";
      LOG.error("{}", problem);
      problems.report(kind.problem, problem);
    }
  }

  private static <T> Content<T> read(Path file, Parser<T> parser) throws IOException {
    try {
      if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
        return new Content<>("", parser.parse(""));
      }
      if (Files.size(file) > BYTES_MAX) {
        throw new IOException("the file is larger than 1 MB");
      }
      String text = ByteOrderMarks.decode(Files.readAllBytes(file));
      return new Content<>(text, parser.parse(text));
    } catch (CharacterCodingException e) {
      throw new IOException(file + " is not in UTF-8", e);
    } catch (FileSystemException e) {
      throw new IOException(FileTrouble.textOf(e), e);
    } catch (IOException | SettingsException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }

  @Override
  public T get() {
    return accepted.value();
  }

  T checked() {
    return checked.value();
  }

  @Override
  public void reload(Settings fresh, boolean dryRun)
      throws Reconfiguration.SettingsRefusedException {
    if (!dryRun) {
      accept(checked);
      return;
    }
    try {
      checked = read(file, kind.parser);
    } catch (IOException e) {
      throw new Reconfiguration.SettingsRefusedException(e.getMessage());
    }
  }

  private void accept(Content<T> content) {
    if (!content.text().equals(accepted == null ? "" : accepted.text())) {
      LOG.info("Applied {}", file);
    }
    accepted = content;
    problems.clear(kind.problem);
    try {
      byte[] bytes = content.text().getBytes(StandardCharsets.UTF_8);
      if (Files.exists(copy)
          ? !Arrays.equals(Files.readAllBytes(copy), bytes)
          : kind.essential || bytes.length > 0) {
        DurableFiles.replace(copy, bytes);
      }
    } catch (IOException e) {
      LOG.warn("Could not keep a copy of {}: {}", file, FileTrouble.textOf(e));
    }
  }
}
