package io.sluice.datanode.ingest;

import io.sluice.datanode.session.TypedRow;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;

/** The series that say whether values can be trusted. The numbers are those of Sparkplug. */
public final class Quality {
  /** The name of the series that says whether a source is connected. */
  public static final String ONLINE = "@online";

  /** Follows the name of a series in the name of its qualities. */
  public static final String SUFFIX = "@quality";

  public static final int BAD = 0;
  public static final int UNCERTAIN = 64;
  public static final int GOOD = 192;
  public static final int STALE = 500;

  private Quality() {}

  /** Returns a row that gives the rejected values of another one a bad quality. */
  public static TypedRow ofRejected(TypedRow row, Set<String> rejected) {
    List<String> all = row.measurements();
    // A quality follows its value directly.
    List<String> names =
        IntStream.range(1, all.size())
            .filter(i -> rejected.contains(all.get(i - 1)) && all.get(i).contains(SUFFIX))
            .mapToObj(all::get)
            .toList();
    return new TypedRow(
        row.device(),
        false,
        row.time(),
        names,
        Collections.nCopies(names.size(), TSDataType.INT32),
        Collections.nCopies(names.size(), BAD));
  }
}
