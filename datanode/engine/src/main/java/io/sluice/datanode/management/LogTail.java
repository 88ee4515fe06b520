package io.sluice.datanode.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.manage.AnswerTable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the end of a log file, without the lines that name a path that the receiver may not see.
 */
record LogTail(ManagedSelection visible) {
  static final int LINES_MAX = 200;
  static final String OMITTED = "(omitted: outside managed_selection)";

  private static final int BYTES_MAX = 64 << 10;
  private static final Pattern PATH =
      Pattern.compile("\\broot(?:\\.(?:(?:`[^`]*+`)++|(?:[\\p{L}\\p{N}_$@#{}*-]|:(?=\\S))++))++");

  AnswerTable of(Path file) throws StatusException {
    try (SeekableByteChannel channel = Files.newByteChannel(file)) {
      long start = Math.max(0, channel.size() - BYTES_MAX);
      byte[] end = Channels.newInputStream(channel.position(start)).readNBytes(BYTES_MAX);
      List<String> lines = new String(end, UTF_8).lines().skip(start > 0 ? 1 : 0).toList();
      return new AnswerTable(
          List.of("Line"),
          lines.stream()
              .skip(Math.max(0, lines.size() - LINES_MAX))
              .map(line -> List.of(isVisible(line) ? line : OMITTED))
              .toList());
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR, "Cannot read the log: " + FileTrouble.textOf(e), e);
    }
  }

  private boolean isVisible(String line) {
    return PATH.matcher(line)
        .results()
        .map(path -> PathPattern.parse(path.group()))
        .allMatch(
            path ->
                visible.includes(path)
                    || visible.includes(path.child("*"))
                    || visible.patterns().stream()
                        .anyMatch(
                            allowed ->
                                Collections.indexOfSubList(allowed.nodes(), path.fixedNodes())
                                    == 0));
  }
}
