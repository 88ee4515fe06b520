package io.sluice.datanode.ingest;

import io.sluice.common.value.Quality;
import io.sluice.datanode.session.TypedRow;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;

/** Marks the values that their series have rejected. */
public final class RejectedValues {
  private RejectedValues() {}

  /** Returns a row that gives the rejected values of another one a bad quality. */
  public static TypedRow qualities(TypedRow row, Set<String> rejected) {
    List<String> all = row.measurements();
    // A quality follows its value directly.
    List<String> names =
        IntStream.range(1, all.size())
            .filter(i -> rejected.contains(all.get(i - 1)) && all.get(i).contains(Quality.SUFFIX))
            .mapToObj(all::get)
            .toList();
    return new TypedRow(
        row.device(),
        false,
        row.time(),
        names,
        Collections.nCopies(names.size(), TSDataType.INT32),
        Collections.nCopies(names.size(), Quality.BAD));
  }
}
