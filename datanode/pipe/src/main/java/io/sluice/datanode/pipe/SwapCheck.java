package io.sluice.datanode.pipe;

import io.sluice.common.path.PatternSet;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.RetryDelay;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.verify.Receiver;
import io.sluice.datanode.verify.SwapSearch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.report.Shipped;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the files that one region has received from a pipe's receiver for swapped values (ADR 40).
 * One thread calls {@link #run}; the other methods are thread-safe.
 */
final class SwapCheck {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  /** Limit of files with findings, since these files are excluded from merges. */
  private static final int FINDINGS_MAX = 16;

  private static final RetryDelay RECHECK = new RetryDelay(5_000, 600_000);

  private final LocalRegion region;
  private final TsFileTools files;
  private final Receiver.Reaching receivers;

  /** By the end of the received file. */
  private final NavigableMap<Long, Finding> findings = new ConcurrentSkipListMap<>();

  /** Received files that end at or before this index have been checked. */
  private volatile long checkedTo;

  private long recheckAtMs;
  private long recheckDelayMs = RECHECK.firstMs();
  private long lastDeliveredResend;

  /** The result for a file; {@code swap} is null if the file could not be checked. */
  private record Finding(SwapSearch.Swap swap, String message) {}

  SwapCheck(LocalRegion region, TsFileTools files, Receiver.Reaching receivers) {
    this.region = region;
    this.files = files;
    this.receivers = receivers;
  }

  /** Checks the files that the pipe has passed since the last call, and earlier findings. */
  void run(Shipped pipe, long nowMs) {
    boolean unsealedFile = region.image().firstFileAfter(region.durableIndex()).isPresent();
    if (unsealedFile || region.memoryRows().overwrites()) {
      region.sealSoon();
    }
    // Only durable ranges are checked, because their streamed rows are in files.
    long durablyPassed = Math.min(pipe.position(), region.durableIndex());
    checkedTo = Math.min(checkedTo, durablyPassed);
    if (checkedTo == durablyPassed && findings.isEmpty()) {
      return;
    }
    try (RegionView view = region.view();
        LazyReceiver receiver = new LazyReceiver(receivers, pipe.pipeNumber(), region)) {
      Round round =
          new Round(pipe, view, new SwapSearch(view, files.reader(), pipe.receiver()), receiver);
      long passed =
          view.memory().stream()
              .filter(memory -> memory.rows() > 0)
              .mapToLong(memory -> memory.end() - 1)
              .reduce(durablyPassed, Math::min);
      List<SealedFile> received =
          receivedFiles(view.files(), pipe).stream().filter(file -> file.end() <= passed).toList();
      findings.keySet().retainAll(ends(received.stream()));
      boolean recheck = isRecheckDue(pipe, nowMs);
      for (SealedFile file : received) {
        Finding known = findings.get(file.end());
        if (known != null && (recheck || hasChanged(known, round))) {
          check(file, round);
        } else if (known == null && file.end() > checkedTo) {
          if (findings.size() >= FINDINGS_MAX) {
            break;
          }
          check(file, round);
        }
        checkedTo = Math.max(checkedTo, file.end());
      }
      if (findings.size() < FINDINGS_MAX) {
        checkedTo = Math.max(checkedTo, passed);
      }
    }
  }

  /** Returns a warning while values are swapped or could not be compared. */
  Health health() {
    Map.Entry<Long, Finding> first = findings.firstEntry();
    return first == null
        ? Health.NORMAL
        : Health.warning(ProblemCode.DIVERGED, first.getValue().message());
  }

  /** Returns the ends of the files that a merge would make impossible to check. */
  Set<Long> unmerged(Shipped pipe) {
    long checked = findings.size() < FINDINGS_MAX ? checkedTo : Long.MAX_VALUE;
    return ends(
        receivedFiles(region.image().files(), pipe).stream()
            .filter(file -> file.end() > checked || findings.containsKey(file.end())));
  }

  /** The files that came from the receiver and follow only points that the pipe has delivered. */
  private static List<SealedFile> receivedFiles(List<SealedFile> all, Shipped pipe) {
    return all.stream()
        .filter(file -> file.end() <= pipe.position() && file.route().passes(pipe.receiver()))
        .toList();
  }

  private static Set<Long> ends(Stream<SealedFile> files) {
    return files.map(SealedFile::end).collect(Collectors.toSet());
  }

  /** The receiver is asked again after a repair, and otherwise at growing intervals. */
  private boolean isRecheckDue(Shipped pipe, long nowMs) {
    long resend =
        region.image().quarantine().resends(pipe.pipeNumber()).stream()
            .mapToLong(Resend::index)
            .filter(index -> index <= pipe.position())
            .max()
            .orElse(0);
    boolean due = resend != lastDeliveredResend || nowMs >= recheckAtMs;
    lastDeliveredResend = resend;
    if (due || findings.isEmpty()) {
      recheckDelayMs = findings.isEmpty() ? RECHECK.firstMs() : RECHECK.following(recheckDelayMs);
      recheckAtMs = nowMs + recheckDelayMs;
    }
    return due;
  }

  /** What the checks of one run share. */
  private record Round(Shipped pipe, RegionView view, SwapSearch search, LazyReceiver receiver) {}

  private static boolean hasChanged(Finding finding, Round round) {
    try {
      return finding.swap() != null && round.search().hasChanged(finding.swap());
    } catch (StatusException e) {
      return true; // The full check reports the failure.
    }
  }

  private void check(SealedFile file, Round round) {
    Finding finding;
    try {
      finding = search(file, round).map(swap -> new Finding(swap, message(swap))).orElse(null);
    } catch (StatusException | IOException e) {
      finding =
          new Finding(
              null,
              "both ends may have written the same points, and the values cannot be compared: "
                  + e.getMessage());
    }
    if (finding == null) {
      findings.remove(file.end());
    } else if (findings.put(file.end(), finding) == null) {
      LOG.warn("pipe {} {}: {}", round.pipe().pipe(), region.id(), finding.message());
    }
  }

  private Optional<SwapSearch.Swap> search(SealedFile file, Round round)
      throws StatusException, IOException {
    Shipped pipe = round.pipe();
    TimeRange times = file.times().intersect(pipe.selection().times());
    boolean overlapsSentPoints =
        round.view().files().stream()
            .filter(older -> older.end() < file.end() && !older.route().passes(pipe.receiver()))
            .anyMatch(older -> older.times().overlaps(times));
    if (times.empty() || !overlapsSentPoints) {
      return Optional.empty();
    }
    PatternSet selected = pipe.selection().series();
    List<SeriesKey> series =
        files.cutter().series(file.path()).stream()
            .map(SeriesInfo::key)
            .filter(key -> selected.matches(key.path()) && mayHaveSeveralWriters(key))
            .sorted()
            .toList();
    return round.search().find(series, times, round.receiver());
  }

  private boolean mayHaveSeveralWriters(SeriesKey series) {
    DeviceSchema device = region.image().schema().get(series.device());
    return device != null && device.origins().size() != 1;
  }

  private static String message(SwapSearch.Swap swap) {
    return swap.series().path()
        + " was written at both ends for timestamp "
        + swap.timeMs()
        + ", and each end now shows the other's value. Run VERIFY PIPE to list the differences, and"
        + " REPAIR PIPE at the end that shows the values to keep.";
  }
}
