package io.sluice.sql.builder;

import io.sluice.sql.expression.Attribute;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Aliases, tags and attributes of series from their trees. */
final class PropertyWords {
  private PropertyWords() {}

  /** A node of a path; null for none. */
  static String alias(SqlGrammar.AliasNameContext alias) {
    if (alias == null) {
      return null;
    }
    String name = Words.word(alias);
    if (name.isEmpty()) {
      throw ParseRefusal.semantic("An alias must not be empty");
    }
    return Words.node(name);
  }

  /** The properties in TAGS(...) or ATTRIBUTES(...). */
  static Map<String, String> tagged(List<SqlGrammar.TaggingContext> tagging, boolean tags) {
    return pairs(
        tagging.stream()
            .filter(one -> (one.TAGS() != null) == tags)
            .flatMap(one -> one.attribute().stream())
            .toList());
  }

  static Map<String, String> pairs(List<SqlGrammar.AttributeContext> attributes) {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (Attribute attribute : Words.attributes(attributes)) {
      if (pairs.put(attribute.name(), attribute.value()) != null) {
        throw ParseRefusal.semantic(ParseRefusal.shown(attribute.name()) + " is given twice");
      }
    }
    return pairs;
  }
}
