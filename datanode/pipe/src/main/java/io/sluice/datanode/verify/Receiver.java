package io.sluice.datanode.verify;

import io.sluice.common.config.HostPort;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.sync.digest.RowPage;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The receiver of one pipe, queried on behalf of one region. Calls block; one thread at a time. */
public interface Receiver extends AutoCloseable {
  UUID clusterId();

  /** {@code host:port} of the node that answers. */
  String named();

  /**
   * Hashes of the spans, in order. May answer only the first spans, but at least one.
   *
   * @param parts no more than {@link io.sluice.common.sync.digest.DigestLimits} allow
   * @throws StatusException if the receiver cannot answer
   */
  List<RangeHash> ranges(List<DigestSpans> parts) throws StatusException;

  /** The first page of the span's rows. */
  RowPage rows(DigestPart part, TimeRange span) throws StatusException;

  /**
   * Returns, for each device, the first timestamp that has not expired at the receiver. Until the
   * next call, the receiver's hashes use these cutoffs, unless the connection is lost.
   *
   * @return empty if the receiver is older than version 0.4.0
   */
  Optional<ToLongFunction<String>> cutoffs() throws StatusException;

  /**
   * The receiver's corrupt files that hold only rows of this cluster; not all of them if there are
   * many.
   */
  List<CorruptFile> corrupt() throws StatusException;

  /**
   * Counts the series that a corrupt file may hold and the scope does not include.
   *
   * @return empty if the receiver is older than version 0.3.0
   */
  OptionalLong unselectedSeries(CorruptFile file, PipeScope scope) throws StatusException;

  /**
   * Sends the region's rows for the time range of a corrupt file.
   *
   * @param rows null if the receiver lacks none
   * @param sentFromMs earlier rows have expired or are not sent
   * @param force whether the operator accepts the loss of the points that these rows lack
   */
  Repaired repair(CorruptFile file, RowsFiles.Written rows, long sentFromMs, boolean force)
      throws StatusException;

  /** Bytes of all requests and responses so far. */
  long exchangedBytes();

  @Override
  void close();

  /** Connects to receivers. */
  interface Reaching {
    /**
     * @param region of this cluster
     * @param database the region's
     * @param alsoAt further addresses to try: the ones the region's feed uses at the time
     * @throws StatusException if the receiver cannot be reached or cannot compare
     */
    Receiver reach(long pipeNumber, UUID region, String database, Supplier<List<HostPort>> alsoAt)
        throws StatusException;

    /**
     * Fails if the sink's budget or schedule holds data back, so that waiting for the pipe would be
     * in vain.
     */
    default void requireUnrestricted(long pipeNumber) throws StatusException {}
  }
}
