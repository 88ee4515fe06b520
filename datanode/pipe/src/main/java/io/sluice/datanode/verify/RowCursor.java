package io.sluice.datanode.verify;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.digest.RowDigest;
import io.sluice.common.sync.digest.RowPage;
import io.sluice.common.time.TimeRange;

/** Iterates over the rows of a span, fetching them page by page. Not thread-safe. */
final class RowCursor {
  private final Pages pages;
  private final long last;
  private RowPage page;
  private int next;

  interface Pages {
    RowPage of(TimeRange span) throws StatusException;
  }

  RowCursor(TimeRange span, Pages pages) throws StatusException {
    this.pages = pages;
    this.last = span.last();
    this.page = pages.of(span);
  }

  /** The current row; null at the end. */
  RowDigest row() throws StatusException {
    if (next == page.rows().size() && !page.complete()) {
      if (next == 0) {
        throw new IllegalStateException("an empty page with more rows behind it");
      }
      // More rows follow, so this one's time is not the largest possible and + 1 cannot overflow.
      page = pages.of(new TimeRange(page.rows().get(next - 1).time() + 1, last));
      next = 0;
    }
    return next < page.rows().size() ? page.rows().get(next) : null;
  }

  void advance() {
    next++;
  }
}
