package io.sluice.datanode.http.explore;

import static java.util.function.Predicate.not;

import io.sluice.common.value.Quality;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The words of a search. Each must occur in one of a series' texts, regardless of letter case,
 * accents and quotes. In a word, {@code *} stands for any characters. Immutable.
 */
final class SearchText {
  /** The {@link #rank} of a series that lacks a word. */
  static final int NO_MATCH = -1;

  private static final Pattern SEPARATORS = Pattern.compile("[\\s\\h,;]+");
  private static final Pattern IGNORED = Pattern.compile("[\\p{M}\\p{Cf}`\"'“”„‘’]");

  /** The parts of each word between its wildcards. */
  private final List<List<String>> words;

  private final boolean namesKeys;
  private final boolean namesReserved;

  SearchText(String text) {
    this.words =
        SEPARATORS
            .splitAsStream(fold(text))
            .map(word -> word.startsWith("root.") ? word.substring("root".length()) : word)
            .map(word -> Stream.of(word.split("\\*", -1)).filter(not(String::isEmpty)).toList())
            .filter(not(List::isEmpty))
            .distinct()
            .toList();
    this.namesKeys = text.contains("=");
    this.namesReserved = text.contains("@");
  }

  private static String fold(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= 0x80 || c == '`' || c == '"' || c == '\'') {
        String plain =
            IGNORED.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD)).replaceAll("");
        // Upper case first, so that ß matches ss. A final sigma would depend on its position.
        return plain.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT).replace('ς', 'σ');
      }
    }
    return text.toLowerCase(Locale.ROOT);
  }

  /** Returns how many words match as whole words, or {@link #NO_MATCH}. */
  int rank(SeriesInfo series) {
    if (!namesReserved && Quality.isReserved(series.spec().measurement())) {
      return NO_MATCH;
    }
    List<String> texts = textsOf(series);
    int rank = 0;
    for (List<String> word : words) {
      int best = NO_MATCH;
      for (String text : texts) {
        best = Math.max(best, match(word, text));
      }
      if (best == NO_MATCH) {
        return NO_MATCH;
      }
      rank += best;
    }
    return rank;
  }

  private List<String> textsOf(SeriesInfo series) {
    String device = series.device().substring("root".length()) + ".";
    SeriesProperties properties = series.properties();
    List<String> texts = new ArrayList<>();
    texts.add(fold(device + series.spec().measurement()));
    if (properties.alias() != null) {
      texts.add(fold(device + properties.alias()));
    }
    BiConsumer<String, String> add =
        (key, value) -> texts.add(fold(namesKeys ? key + "=" + value : value));
    properties.tags().forEach(add);
    properties.attributes().forEach(add);
    return texts;
  }

  /** Returns 1 if the last part of a word is a whole word of the text, and 0 for another match. */
  private static int match(List<String> parts, String text) {
    int from = 0;
    for (String part : parts.subList(0, parts.size() - 1)) {
      from = text.indexOf(part, from);
      if (from < 0) {
        return NO_MATCH;
      }
      from += part.length();
    }
    String last = parts.get(parts.size() - 1);
    int result = NO_MATCH;
    for (int at = text.indexOf(last, from); at >= 0; at = text.indexOf(last, at + 1)) {
      if (isBorder(text, at) && isBorder(text, at + last.length())) {
        return 1;
      }
      result = 0;
    }
    return result;
  }

  private static boolean isBorder(String text, int at) {
    return at == 0
        || at == text.length()
        || !Character.isLetterOrDigit(text.charAt(at - 1))
        || !Character.isLetterOrDigit(text.charAt(at));
  }
}
