package io.sluice.common.problem;

import java.util.List;
import java.util.StringJoiner;

/** Lists names in the texts of problems. */
public final class Names {
  private Names() {}

  /** Returns the first name and those that fit, and the number of the others. */
  public static String list(List<String> names, int charsMax) {
    var text = new StringJoiner(", ");
    for (int i = 0; i < names.size(); i++) {
      if (i > 0 && text.length() + names.get(i).length() > charsMax) {
        return text + " and " + (names.size() - i) + " more";
      }
      text.add(names.get(i));
    }
    return text.toString();
  }
}
