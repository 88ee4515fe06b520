package io.sluice.confignode.core.metadata;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.NamePattern;

/** Rejects a list of names where a statement takes one name or pattern. */
public final class NameLists {
  private NameLists() {}

  /** Fails if the text has a comma or a semicolon, unless it matches a known sender. */
  public static void reject(String names, ClusterImage image) throws StatusException {
    var pattern = new NamePattern(names);
    if ((names.contains(",") || names.contains(";"))
        && image.senders().values().stream()
            .noneMatch(sender -> pattern.matches(sender.profile().clusterName()))) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          "No sender has the name '%s'. A list is not supported. Name one sender at a time, or use a pattern such as 'site*'."
              .formatted(names));
    }
  }
}
