package io.sluice.datanode.query.series;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The functions of series by name. */
public final class SeriesFunctions {
  private static final Map<String, RowFunction> BY_NAME = new TreeMap<>();

  static {
    one("top_k", Greatest.of(false));
    one("bottom_k", Greatest.of(true));
    one("zero_count", Runs.of(true, false));
    one("non_zero_count", Runs.of(false, false));
    one("zero_duration", Runs.of(true, true));
    one("non_zero_duration", Runs.of(false, true));
    one(
        "equal_size_bucket_random_sample",
        Buckets.of(1, (type, attributes) -> PickedPoints.random(type)));
    one(
        "equal_size_bucket_m4_sample",
        Buckets.of(PickedPoints.OUTLINE, (type, attributes) -> PickedPoints.outline(type)));
    one("equal_size_bucket_agg_sample", Buckets.of(1, BucketAggregate::of));
    one("equal_size_bucket_outlier_sample", Outliers::sample);
    one("m4", OutlinedWindows::of);
    BY_NAME.put("master_repair", MasterRepair::of);
  }

  private static void one(String name, SeriesFunction function) {
    BY_NAME.put(name, RowFunction.ofOne(function));
  }

  private SeriesFunctions() {}

  /** Null when there is no such function of that name. */
  public static RowFunction named(String name) {
    return BY_NAME.get(name.toLowerCase(Locale.ROOT));
  }

  /** All names in their order. */
  public static Set<String> all() {
    return Collections.unmodifiableSet(BY_NAME.keySet());
  }
}
