package io.sluice.storage.region.store;

import io.sluice.common.status.StatusCode;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.ApplyResult.Refused;
import io.sluice.storage.region.compact.MergeOrders;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.EntryRules;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.ReplicatedPropertyRules;
import io.sluice.storage.region.image.SchemaDraft;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.memtable.MalformedTabletException;
import io.sluice.storage.region.memtable.WrittenPoints;
import io.sluice.storage.region.store.RegionStore.Insert;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;

/**
 * Applies the entries of a region's log. The effect depends only on the entry and the region's
 * state, so that it is the same on every replica. For one thread.
 */
final class RegionStateMachine {
  private final RegionMemory memory;
  private final LoadedFiles loaded;
  private final MergeOrders orders;
  private final SharedDevices shared = new SharedDevices();
  private final LongAdder ingestedPoints = new LongAdder();

  RegionStateMachine(RegionMemory memory, LoadedFiles loaded, MergeOrders orders) {
    this.memory = memory;
    this.loaded = loaded;
    this.orders = orders;
  }

  /** Points that clients' entries brought since the region was opened. Any thread. */
  long ingestedPoints() {
    return ingestedPoints.sum();
  }

  /**
   * See {@link RegionStore#insert}.
   *
   * @return the result of each
   */
  List<ApplyResult> insert(long term, long index, List<Insert> inserts) throws IOException {
    memory.awaitFlusher();
    memory.awaitBudget();
    List<ApplyResult> results = new ArrayList<>(inserts.size());
    List<WritePart> applied = new ArrayList<>(inserts.size());
    for (Insert insert : inserts) {
      ApplyResult refusal = insert(index, insert.entry(), insert.points());
      results.add(refusal == null ? new Applied(index) : refusal);
      if (refusal == null && insert.part() != null) {
        applied.add(insert.part());
      }
    }
    memory.inserted(term, index, applied);
    return results;
  }

  /** Inserts one entry's points; returns the refusal, null when it succeeded. */
  private ApplyResult insert(long index, LogEntry entry, List<WrittenPoints> workedOut) {
    RegionImage image = memory.applied();
    if (image.dropped()) {
      return EntryRules.dropped();
    }
    AliasedWrite write;
    try {
      List<WrittenPoints> points = workedOut != null ? workedOut : WrittenPoints.of(entry);
      write = AliasedWrite.of(entry, points, image.schema());
    } catch (MalformedTabletException e) {
      return new Refused(StatusCode.ILLEGAL_PARAMETER, e.getMessage());
    }
    if (write.refusal() != null) {
      return write.refusal();
    }
    List<WrittenPoints> written = write.points();
    SchemaDraft draft = new SchemaDraft(image.schema(), DeviceSchema.HERE);
    for (WrittenPoints series : written) {
      Refused refusal = draft.require(series.device(), series.aligned(), series.spec());
      if (refusal != null) {
        return refusal;
      }
    }
    ingestedPoints.add(memory.insert(index, written, draft, rows(entry)));
    return null;
  }

  private static int rows(LogEntry entry) {
    return entry instanceof LogEntry.InsertTablet tablet
        ? tablet.rows()
        : ((LogEntry.InsertRows) entry).rows().size();
  }

  /** An entry that brings no points of clients; see {@link RegionStore#apply}. */
  ApplyResult apply(long term, long index, LogEntry entry, WritePart part) throws IOException {
    memory.awaitFlusher();
    ApplyResult result;
    if (entry instanceof LogEntry.Seal) {
      memory.seal(term, index);
      result = new Applied(index);
    } else {
      result = decide(term, index, entry);
    }
    if (part != null && result instanceof Applied) {
      memory.remember(part, index);
    }
    return result;
  }

  private ApplyResult decide(long term, long index, LogEntry entry) throws IOException {
    EntryRules.Decision decision = ReplicatedPropertyRules.decide(memory.applied(), index, entry);
    List<Change> decided = new ArrayList<>(decision.changes());
    List<String> stagedNames = List.of();
    if (entry instanceof LogEntry.LoadFile load && decision.changesData()) {
      decided.add(new Change.FileAdded(loaded.link(index, load)));
      stagedNames = List.of(load.stagedName());
    }
    memory.replay(term, index, decision, decided, stagedNames);
    if (entry instanceof LogEntry.LoadFile load) {
      if (decision.changesData()) {
        UUID bringer = load.source().clusterId();
        return new Applied(
            index, shared.brought(bringer, decision.devices(), memory.applied().schema()));
      }
      loaded.refused(load, decision.result());
    } else if (entry instanceof LogEntry.FileOrder order) {
      orders.add(index, order);
    }
    return decision.result();
  }
}
