package io.sluice.datanode.verify;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.RowDigest;
import io.sluice.common.sync.digest.RowPage;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.digest.DigestAnswer;
import io.sluice.storage.digest.DigestQuery;
import io.sluice.storage.digest.SpanDigest;
import java.util.UUID;

/** This cluster's side of a comparison: one region, read at its leader. */
interface Here {
  DigestAnswer digest(DigestQuery query) throws StatusException;

  /** A page of the span's rows, in the form the receiver uses for its own. */
  default RowPage rows(DigestPart part, TimeRange span) throws StatusException {
    return page(digest(DigestQuery.rows(part, span)));
  }

  /** Like {@link #rows}, without rows that arrived through pipes of the cluster {@code origin}. */
  default RowPage rowsWithout(UUID origin, DigestPart part, TimeRange span) throws StatusException {
    return page(digest(DigestQuery.rows(part, span).without(origin)));
  }

  private static RowPage page(DigestAnswer answer) {
    return new RowPage(
        answer.digests().stream()
            .map((SpanDigest row) -> new RowDigest(row.span().first(), row.hash().high()))
            .toList(),
        answer.complete());
  }
}
