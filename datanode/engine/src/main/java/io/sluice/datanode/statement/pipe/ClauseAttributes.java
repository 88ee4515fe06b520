package io.sluice.datanode.statement.pipe;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.PipeStatement.Part;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The attributes of a SOURCE, PROCESSOR or SINK clause. A caller takes those that it understands,
 * and the others are rejected by name. Names are in lower case and without the clause's prefix.
 */
final class ClauseAttributes {
  private static final int SHOWN_CHARS_MAX = 200;

  private final Part part;
  private final Map<String, Attribute> given = new LinkedHashMap<>();
  private final Set<String> taken = new HashSet<>();
  private final List<String> ignored = new ArrayList<>();

  ClauseAttributes(Part part, List<Attribute> attributes) throws StatusException {
    this.part = part;
    String words =
        switch (part) {
          case SOURCE -> "^(source|extractor)";
          case PROCESSOR -> "^processor";
          case SINK -> "^(sink|connector)";
        };
    for (Attribute attribute : attributes) {
      String name =
          attribute
              .name()
              .toLowerCase(Locale.ROOT)
              .replaceFirst(words + "$", "")
              .replaceFirst(words + "\\.", "");
      if (given.put(name, attribute) != null) {
        throw rejected(name, "it is given more than once");
      }
    }
  }

  /** Returns the value of the attribute that has one of the names, which are aliases. */
  Optional<String> take(String... names) throws StatusException {
    List<String> found = Stream.of(names).filter(given::containsKey).toList();
    if (found.size() > 1) {
      throw rejected(
          found.get(1),
          "it is an alternative to '"
              + given.get(found.get(0)).name()
              + "'. Specify only one of them");
    }
    taken.addAll(found);
    return found.stream().findFirst().map(name -> given.get(name).value());
  }

  /**
   * Returns the plugin that the clause names, in lower case, if it is one of the supported ones.
   */
  Optional<String> plugin(String supported, String advice) throws StatusException {
    return require("", supported, advice);
  }

  /**
   * Returns an attribute's value in lower case.
   *
   * @param supported a regular expression for the values that Sluice can honor
   * @param advice completes the message that rejects another value
   */
  Optional<String> require(String name, String supported, String advice) throws StatusException {
    Optional<String> value = take(name).map(text -> text.strip().toLowerCase(Locale.ROOT));
    if (value.isPresent() && !value.get().matches(supported)) {
      throw rejected(name, "the value '" + shown(value.get()) + "' is not supported. " + advice);
    }
    return value;
  }

  Optional<Boolean> flag(String name) throws StatusException {
    return require(name, "true|false", "Use 'true' or 'false'").map(Boolean::parseBoolean);
  }

  /** Accepts attributes that only tune IoTDB's sender and do not change which data arrives. */
  void ignore(String... names) throws StatusException {
    for (String name : names) {
      if (take(name).isPresent()) {
        ignored.add("'" + given.get(name).name() + "'");
      }
    }
  }

  /** Rejects an attribute with a specific advice, if it is present. */
  void forbid(String name, String advice) throws StatusException {
    if (given.containsKey(name)) {
      throw rejected(name, "it is not supported. " + advice);
    }
  }

  /** Rejects the attributes that nobody has taken, and returns the names of the ignored ones. */
  List<String> finish() throws StatusException {
    for (String name : given.keySet()) {
      if (!taken.contains(name)) {
        throw rejected(name, "it is not supported. Remove it");
      }
    }
    return ignored;
  }

  /** Returns the error for an attribute that is present. */
  StatusException rejected(String name, String reason) {
    return new StatusException(
        StatusCode.PIPE_ERROR,
        "Cannot use the "
            + part
            + " attribute '"
            + shown(given.get(name).name())
            + "' because "
            + reason
            + ".");
  }

  static String shown(String text) {
    return text.length() <= SHOWN_CHARS_MAX ? text : text.substring(0, SHOWN_CHARS_MAX) + "...";
  }
}
