package io.sluice.storage.digest;

import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.time.TimeRange;

/** The hash of a span's rows. */
public record SpanDigest(TimeRange span, RangeHash hash) {}
