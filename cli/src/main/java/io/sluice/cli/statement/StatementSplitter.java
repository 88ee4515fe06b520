package io.sluice.cli.statement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the end of statements in text that comes in chunks. Strings are quoted with ' or ", names
 * with `, each doubled inside itself; comments are {@code -- to the end of the line} and {@code /*
 * … *}{@code /}. Confined to one thread.
 */
public final class StatementSplitter {
  /** What the next character is read as. */
  private enum Mode {
    PLAIN,
    SINGLE_QUOTED,
    DOUBLE_QUOTED,
    NAME_QUOTED,
    LINE_COMMENT,
    BLOCK_COMMENT
  }

  private static final String ROOT = "root.";

  private static final Pattern CONTINUOUS_QUERY =
      Pattern.compile("(?is)\\s*+CREATE\\s++(?:CQ|CONTINUOUS)\\b.*");

  private static final Pattern COMPLETE_QUERY = Pattern.compile("(?is).*\\bEND\\s*+");

  private final StringBuilder text = new StringBuilder();
  private Mode mode = Mode.PLAIN;

  /** The last character, if it may begin a comment or end one; else 0. */
  private char before;

  /** The index in {@link #text} of the word that is being read. */
  private int wordStart;

  private boolean hasSemicolon;
  private int line = 1;
  private int beginLine = 1;
  private boolean begun;

  /** Reads on; returns the statements that this text completed, in order. */
  public List<StatementText> read(CharSequence more) {
    List<StatementText> complete = new ArrayList<>();
    for (int i = 0; i < more.length(); i++) {
      char c = more.charAt(i);
      boolean isSemicolon = mode == Mode.PLAIN && c == ';';
      if (isSemicolon && !awaitsEnd()) {
        take().ifPresent(complete::add);
      } else {
        hasSemicolon |= isSemicolon;
        readInside(c);
      }
      if (c == '\n') {
        line++;
      }
    }
    return complete;
  }

  /** What is left when the input ends without a {@code ;}: the last statement, or nothing. */
  public Optional<StatementText> finish() {
    if (mode == Mode.BLOCK_COMMENT) {
      // The comment may have swallowed a condition, so the server must reject the statement.
      append('/', true);
      append('*', true);
    }
    mode = Mode.PLAIN;
    return take();
  }

  /** Whether the text read so far ends inside a quote or a block comment. */
  public boolean isOpen() {
    return mode != Mode.PLAIN && mode != Mode.LINE_COMMENT;
  }

  /** Whether anything but blanks and comments waits for its {@code ;}. */
  public boolean isPending() {
    return begun || isOpen();
  }

  /** One semicolon may precede the END of a continuous query. */
  private boolean awaitsEnd() {
    return !hasSemicolon
        && CONTINUOUS_QUERY.matcher(text).matches()
        && !COMPLETE_QUERY.matcher(text).matches();
  }

  private void readInside(char c) {
    switch (mode) {
      case PLAIN -> readPlain(c);
      case SINGLE_QUOTED -> readQuoted(c, '\'');
      case DOUBLE_QUOTED -> readQuoted(c, '"');
      case NAME_QUOTED -> readQuoted(c, '`');
      case LINE_COMMENT -> {
        append(c == '\n' ? c : ' ', false);
        wordStart = text.length();
        if (c == '\n') {
          mode = Mode.PLAIN;
        }
      }
      case BLOCK_COMMENT -> {
        append(c == '\n' ? c : ' ', false);
        wordStart = text.length();
        if (before == '*' && c == '/') {
          mode = Mode.PLAIN;
          before = 0;
        } else {
          before = c;
        }
      }
    }
  }

  private void readPlain(char c) {
    if ((before == '-' && c == '-' && !inPath()) || (before == '/' && c == '*')) {
      text.setCharAt(text.length() - 1, ' ');
      append(' ', false);
      mode = c == '-' ? Mode.LINE_COMMENT : Mode.BLOCK_COMMENT;
      before = 0;
      begun = !text.toString().isBlank();
      return;
    }
    before = c == '-' || c == '/' ? c : 0;
    if (c == '\'') {
      mode = Mode.SINGLE_QUOTED;
    } else if (c == '"') {
      mode = Mode.DOUBLE_QUOTED;
    } else if (c == '`') {
      mode = Mode.NAME_QUOTED;
    }
    append(c, !Character.isWhitespace(c));
    if (!Character.isLetterOrDigit(c) && c < 0x80 && "_$@#{}:-*.`".indexOf(c) < 0) {
      wordStart = text.length();
    }
  }

  /** Returns whether the text ends in a path, whose names can have two hyphens. */
  private boolean inPath() {
    return text.length() > wordStart + ROOT.length()
        && text.substring(wordStart, wordStart + ROOT.length()).equals(ROOT);
  }

  private void readQuoted(char c, char quote) {
    append(c, true);
    // A doubled quote closes and opens again at once, which leaves the text as it is.
    if (c == quote) {
      mode = Mode.PLAIN;
    }
  }

  private void append(char c, boolean solid) {
    if (solid && !begun) {
      begun = true;
      beginLine = line;
    }
    text.append(c);
  }

  private Optional<StatementText> take() {
    String whole = text.toString().strip();
    text.setLength(0);
    hasSemicolon = false;
    wordStart = 0;
    before = 0;
    boolean any = !whole.isEmpty();
    begun = false;
    return any ? Optional.of(new StatementText(whole, beginLine)) : Optional.empty();
  }
}
