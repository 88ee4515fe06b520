package io.sluice.confignode.senders;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the causes of versions 0.3.0 and 0.4.0, which send no codes. Their texts cannot change. */
final class ReleasedCauses {
  private static final Pattern NEXT = Pattern.compile("; (?=[A-Z_]+: |the sink's )");
  private static final Pattern LABELLED = Pattern.compile("([A-Z_]+): (.*)");

  private static final List<Map.Entry<String, ProblemCode>> BEGINNINGS =
      List.of(
          Map.entry("the sender has a backlog", ProblemCode.BACKLOG),
          Map.entry("the sink's byte_budget is used up", ProblemCode.BUDGET_USED),
          Map.entry("the sink's rate_schedule pauses sending until the", ProblemCode.PAUSED),
          Map.entry("the sink's rate_schedule pauses", ProblemCode.SCHEDULED_PAUSE),
          Map.entry("sending is paused", ProblemCode.PAUSED));

  private ReleasedCauses() {}

  static List<Finding> parse(String cause) {
    return NEXT.splitAsStream(cause).map(ReleasedCauses::finding).toList();
  }

  private static Finding finding(String text) {
    Matcher labelled = LABELLED.matcher(text);
    if (labelled.matches()) {
      return Finding.received(labelled.group(1), labelled.group(2));
    }
    return new Finding(
        BEGINNINGS.stream()
            .filter(known -> text.startsWith(known.getKey()))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(ProblemCode.OTHER),
        text);
  }
}
