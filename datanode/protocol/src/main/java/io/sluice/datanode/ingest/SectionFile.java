package io.sluice.datanode.ingest;

import io.sluice.common.config.SettingsException;
import io.sluice.common.net.LogText;
import io.sluice.common.path.InvisibleCharacters;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads a file of {@code [sections]} with lines of {@code name = value}, and collects the mistakes
 * of all its lines. A subclass reports a mistake as an {@link IllegalArgumentException}.
 */
public abstract class SectionFile {
  private static final int MISTAKES_MAX = 10;
  private static final int MISTAKE_CHARS_MAX = 400;
  private static final Pattern TRAILING_COMMENT = Pattern.compile("\\h#");

  private final String heading;
  private final String example;
  private final List<String> mistakes = new ArrayList<>();
  private int headingLine;
  private int mistakeLine;

  /** False before the first heading and after an invalid one. */
  private boolean inSection;

  /** Takes the term for what stands between the brackets, and an example of it. */
  protected SectionFile(String heading, String example) {
    this.heading = heading;
    this.example = example;
  }

  protected abstract void begin(String title, int line);

  protected abstract void set(String name, String value);

  protected abstract void end();

  /** Reads all sections, and throws with the line and the cause of the first mistakes. */
  protected final void read(String text) throws SettingsException {
    List<String> lines = text.lines().map(InvisibleCharacters::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      try {
        readLine(lines.get(i), i + 1);
      } catch (IllegalArgumentException e) {
        report(i + 1, e);
      }
    }
    endSection();
    if (!mistakes.isEmpty()) {
      throw new SettingsException(String.join("; ", mistakes), null);
    }
  }

  private void readLine(String line, int number) {
    if (line.isEmpty() || line.startsWith("#")) {
      return;
    }
    int equals = line.indexOf('=');
    if (line.startsWith("[")) {
      endSection();
      headingLine = number;
      if (!line.endsWith("]")) {
        throw new IllegalArgumentException("the line of a " + heading + " must end with ]");
      }
      begin(InvisibleCharacters.strip(line.substring(1, line.length() - 1)), number);
      inSection = true;
    } else if (equals < 1) {
      throw new IllegalArgumentException("expected [" + heading + "], name = value, or # comment");
    } else if (headingLine == 0) {
      throw new IllegalArgumentException(
          "a setting must follow a %s such as [%s]".formatted(heading, example));
    } else if (TRAILING_COMMENT.matcher(line).find()) {
      throw new IllegalArgumentException("a comment must be on a line of its own");
    } else if (inSection) {
      set(
          InvisibleCharacters.strip(line.substring(0, equals)),
          InvisibleCharacters.strip(line.substring(equals + 1)));
    }
  }

  private void endSection() {
    if (inSection) {
      inSection = false;
      try {
        end();
      } catch (IllegalArgumentException e) {
        // After a mistake in one of its lines, a section would seem incomplete too.
        if (mistakeLine < headingLine) {
          report(headingLine, e);
        }
      }
    }
  }

  private void report(int number, IllegalArgumentException mistake) {
    mistakeLine = number;
    if (mistakes.size() < MISTAKES_MAX) {
      mistakes.add(
          "line " + number + ": " + LogText.sanitize(mistake.getMessage(), MISTAKE_CHARS_MAX));
    }
  }
}
