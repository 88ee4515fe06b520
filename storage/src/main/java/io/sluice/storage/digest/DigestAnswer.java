package io.sluice.storage.digest;

import io.sluice.common.time.TimeRange;
import java.util.List;

/**
 * The digests of the first spans that were asked for, at least one if there are any.
 *
 * @param complete whether these are all; otherwise the caller asks again for the rest
 */
public record DigestAnswer(List<SpanDigest> digests, boolean complete) {
  public DigestAnswer {
    digests = List.copyOf(digests);
  }

  /** The part of the span that the answer leaves out; null when it is complete. */
  public TimeRange rest(TimeRange asked) {
    return complete
        ? null
        : new TimeRange(digests.get(digests.size() - 1).span().last() + 1, asked.last());
  }
}
