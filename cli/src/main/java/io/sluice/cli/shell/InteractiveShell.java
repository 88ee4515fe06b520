package io.sluice.cli.shell;

import io.sluice.cli.statement.StatementSplitter;
import io.sluice.cli.statement.StatementText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Terminal;

/**
 * The interactive prompt: reads and runs statements until the user leaves. Confined to one thread.
 */
public final class InteractiveShell {
  static final String PROMPT = "IoTDB> ";

  /** As wide as the prompt, so that a statement's lines stand below each other. */
  static final String PROMPT_MORE = "    -> ";

  private static final int HISTORY_LINES_MAX = 2_000;

  /**
   * Statements that match are not written to the history. The server hides passwords in its
   * messages by a pattern of its own, since the command line shares no code with it.
   */
  private static final Pattern MENTIONS_PASSWORD =
      Pattern.compile(
          "password|[_-]pwd|(create|alter)\\s+(user|webhook)", Pattern.CASE_INSENSITIVE);

  private final Terminal terminal;
  private final LineReader reader;
  private final StatementRunner runner;

  /**
   * @param historyFile where typed statements are kept between runs
   */
  public InteractiveShell(Terminal terminal, Path historyFile, StatementRunner runner) {
    this.terminal = terminal;
    this.runner = runner;
    this.reader =
        LineReaderBuilder.builder()
            .terminal(terminal)
            .appName("sluice")
            .parser(new StatementLines())
            .history(
                new DefaultHistory() {
                  @Override
                  public void add(Instant time, String line) {
                    if (!MENTIONS_PASSWORD.matcher(line).find()) {
                      super.add(time, line);
                    }
                  }
                })
            .variable(LineReader.HISTORY_FILE, privateOrNull(historyFile))
            .variable(LineReader.HISTORY_SIZE, HISTORY_LINES_MAX)
            .variable(LineReader.HISTORY_FILE_SIZE, HISTORY_LINES_MAX)
            .variable(LineReader.SECONDARY_PROMPT_PATTERN, PROMPT_MORE)
            .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
            .build();
    terminal.handle(Terminal.Signal.INT, signal -> runner.interrupt());
  }

  /** Statements contain data, so a history that cannot be made private is not saved. */
  private static Path privateOrNull(Path file) {
    try {
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        // A link to /dev/null turns the history off.
        return null;
      }
      Files.write(file, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
      return file;
    } catch (IOException e) {
      return null;
    }
  }

  /** Returns when the user leaves; errors are printed and do not end it. */
  public void run() {
    PrintWriter out = terminal.writer();
    while (true) {
      String text;
      try {
        text = reader.readLine(PROMPT);
      } catch (UserInterruptException e) {
        // Ctrl-C throws away what was typed, as in other shells.
        continue;
      } catch (EndOfFileException e) {
        out.println();
        out.flush();
        return;
      }
      for (StatementText statement : statements(text)) {
        if (runner.run(statement.text()) == Outcome.LEAVE) {
          return;
        }
      }
    }
  }

  private static List<StatementText> statements(String text) {
    StatementSplitter splitter = new StatementSplitter();
    List<StatementText> statements = new ArrayList<>(splitter.read(text));
    splitter.finish().ifPresent(statements::add);
    return statements;
  }
}
