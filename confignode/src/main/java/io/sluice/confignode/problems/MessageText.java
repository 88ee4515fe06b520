package io.sluice.confignode.problems;

import io.sluice.common.problem.Names;
import io.sluice.common.problem.ProblemCode;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo.Notice;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Summarizes notices for a person, with one paragraph for each code. */
final class MessageText {
  private static final int NAMES_CHARS_MAX = 1_000;
  private static final int TEXTS_MAX = 3;

  private MessageText() {}

  static String of(String cluster, List<Notice> notices) {
    long ended = notices.stream().filter(Notice::hasEnded).count();
    var headline = new StringJoiner(", ", "Sluice " + cluster + ": ", "");
    if (ended < notices.size()) {
      headline.add(count(notices.size() - ended) + " began");
    }
    if (ended > 0) {
      headline.add(count(ended) + " ended");
    }
    StringJoiner text = new StringJoiner("\n\n").add(headline.toString());
    notices.stream()
        .sorted(Comparator.comparing(Notice::hasEnded))
        .collect(
            Collectors.groupingBy(MessageText::heading, LinkedHashMap::new, Collectors.toList()))
        .forEach((heading, group) -> text.add(heading + ": " + names(group) + details(group)));
    return text.toString();
  }

  private static String count(long problems) {
    return problems == 1 ? "1 problem" : problems + " problems";
  }

  private static String heading(Notice notice) {
    ProblemCode code = notice.problem().code();
    String ended = notice.told() ? "Ended" : "Began and ended";
    return "[%s] %s".formatted(notice.hasEnded() ? ended : code.severity(), code);
  }

  private static String names(List<Notice> group) {
    return Names.list(
        group.stream().map(notice -> notice.problem().subject().name()).distinct().toList(),
        NAMES_CHARS_MAX);
  }

  private static String details(List<Notice> group) {
    List<Problem> problems = group.stream().map(Notice::problem).toList();
    boolean same = problems.stream().map(Problem::finding).distinct().count() == 1;
    String texts =
        same
            ? problems.get(0).finding().text()
            : problems.stream()
                .limit(TEXTS_MAX)
                .map(problem -> problem.subject().name() + ": " + problem.finding().text())
                .collect(Collectors.joining("; "));
    if (group.get(0).told()) {
      // Other parts of the same problem may still stand.
      return problems.get(0).part().isEmpty() ? "" : "\nWas: " + texts;
    }
    long sinceMs = problems.stream().mapToLong(Problem::sinceMs).min().orElseThrow();
    return "\nSince: "
        + Instant.ofEpochSecond(sinceMs / 1_000)
        + "\nCause: "
        + texts
        + "\nRemedy: "
        + problems.get(0).code().remedy();
  }
}
