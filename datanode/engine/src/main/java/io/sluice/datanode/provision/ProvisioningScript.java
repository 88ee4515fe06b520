package io.sluice.datanode.provision;

import io.sluice.sql.SqlComments;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a script into statements and replaces each {@code ${NAME}} by an environment variable. A
 * value never changes the structure of a statement: in quotes it is escaped, and elsewhere it must
 * be a single word.
 */
final class ProvisioningScript {
  /** A comment, quoted text, the end of a statement, or other text. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?<comment>--[^\\n]*+|/\\*.*?\\*/)|(?<quoted>'[^']*+'|\"[^\"]*+\"|`[^`]*+`)"
              + "|(?<unclosed>['\"`]|/\\*)|;|[^-/'\"`;\\s]++|.",
          Pattern.DOTALL);

  /**
   * An escaped reference, a reference, or the start of a malformed one; ${1} belongs to SELECT
   * INTO.
   */
  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\$\\{|\\$\\{(?!\\d)(?:(?<name>[A-Za-z_][A-Za-z0-9_]*+)})?");

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_]++");

  private final String fileName;
  private final Map<String, String> environment;
  private final List<Step> steps = new ArrayList<>();

  /** The names of the variables by the text that replaced them. */
  private final Map<String, String> substituted = new HashMap<>();

  /**
   * One statement.
   *
   * @param line on which it begins, from 1
   * @param source as written, without comments
   * @param sql with the values of the variables; never to be logged
   */
  record Step(int line, String source, String sql) {}

  ProvisioningScript(String fileName, String text, Map<String, String> environment)
      throws ProvisioningException {
    this.fileName = fileName;
    this.environment = environment;
    split(text);
  }

  List<Step> steps() {
    return steps;
  }

  /** Returns an error about a line. Values in {@code cause} are replaced by their variables. */
  ProvisioningException error(int line, String cause) {
    return new ProvisioningException(describe(line, cause));
  }

  /** Returns a message about a line, without the values of the variables. */
  String describe(int line, String cause) {
    String masked = cause;
    List<String> values = new ArrayList<>(substituted.keySet());
    values.sort(Comparator.comparingInt(String::length).reversed());
    for (String value : values) {
      masked =
          masked.replaceAll(
              "(?<![\\w{])" + Pattern.quote(value) + "(?!\\w)",
              Matcher.quoteReplacement("${" + substituted.get(value) + "}"));
    }
    return fileName + ", line " + line + ": " + masked;
  }

  private void split(String text) throws ProvisioningException {
    StringBuilder source = new StringBuilder();
    StringBuilder sql = new StringBuilder();
    int line = 1;
    int firstLine = 1;
    Matcher beforeEnd = SqlComments.BEFORE_END.matcher(text);
    for (Matcher token = TOKEN.matcher(text); token.find(); ) {
      if (token.group().startsWith("--") && SqlComments.endsInPath(source.toString())) {
        source.append('-');
        sql.append('-');
        token.region(token.start() + 1, text.length());
        continue;
      }
      String part = token.group("comment") == null ? token.group() : " ";
      if (token.group("unclosed") != null) {
        throw error(line, part + " is not closed");
      } else if (part.equals(";") && !beforeEnd.region(token.start(), text.length()).lookingAt()) {
        endStatement(firstLine, source, sql);
      } else if (!source.isEmpty() || !part.isBlank()) {
        firstLine = source.isEmpty() ? line : firstLine;
        source.append(part);
        sql.append(substitute(part, token.group("quoted") != null, line));
      }
      line += lineBreaks(token.group());
    }
    endStatement(firstLine, source, sql);
  }

  private static int lineBreaks(String text) {
    return (int) text.chars().filter(c -> c == '\n').count();
  }

  private void endStatement(int line, StringBuilder source, StringBuilder sql) {
    if (!source.isEmpty()) {
      steps.add(new Step(line, source.toString().strip(), sql.toString().strip()));
    }
    source.setLength(0);
    sql.setLength(0);
  }

  private String substitute(String part, boolean quoted, int firstLine)
      throws ProvisioningException {
    StringBuilder result = new StringBuilder();
    Matcher variable = VARIABLE.matcher(part);
    while (variable.find()) {
      int line = firstLine + lineBreaks(part.substring(0, variable.start()));
      String text =
          variable.group().equals("$${")
              ? "${"
              : valueOf(variable.group("name"), quoted ? part.substring(0, 1) : null, line);
      variable.appendReplacement(result, Matcher.quoteReplacement(text));
    }
    return variable.appendTail(result).toString();
  }

  /** Returns the text for a variable; {@code quote} is null outside quotes. */
  private String valueOf(String name, String quote, int line) throws ProvisioningException {
    if (name == null) {
      throw error(line, "a variable must be written as ${NAME}. Write $${ for a literal ${.");
    }
    String value = environment.getOrDefault(name, "");
    if (value.isEmpty()) {
      throw error(line, "the environment variable " + name + " is not set or is empty");
    }
    if (quote == null && !WORD.matcher(value).matches()) {
      throw error(
          line,
          "the value of %s is not a single word. Enclose ${%s} in quotes or back-quotes."
              .formatted(name, name));
    }
    String text = quote == null ? value : value.replace(quote, quote + quote);
    substituted.put(value, name);
    substituted.put(text, name);
    return text;
  }
}
