package io.sluice.datanode.problem;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A text file in which each line has a key without blanks, followed by numbers. Its loss only
 * repeats or delays a warning, so errors are logged.
 */
record NumbersFile(Path file) {
  private static final Logger LOG = LoggerFactory.getLogger(NumbersFile.class);

  Map<String, List<Long>> read() {
    Map<String, List<Long>> content = new HashMap<>();
    try {
      for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
        int numbers = line.indexOf(' ') + 1;
        content.put(
            line.substring(0, numbers).strip(),
            Stream.of(line.substring(numbers).split(" ", -1)).map(Long::valueOf).toList());
      }
    } catch (IOException | NumberFormatException e) {
      LOG.warn(
          "Cannot read {}, so a problem may be reported again or later: {}", file, e.toString());
    }
    return content;
  }

  <T> void write(Map<String, T> content, Function<T, List<Long>> numbers) {
    var text = new StringBuilder();
    content.forEach(
        (key, value) -> {
          text.append(key);
          numbers.apply(value).forEach(number -> text.append(' ').append(number));
          text.append('\n');
        });
    try {
      DurableFiles.replacePrivately(file, text.toString().getBytes(UTF_8));
    } catch (IOException e) {
      LOG.warn(
          "Cannot write {}, so a restart may repeat or delay the report of a problem: {}",
          file,
          e.toString());
    }
  }
}
