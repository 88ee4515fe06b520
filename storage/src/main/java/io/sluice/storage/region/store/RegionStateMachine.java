package io.sluice.storage.region.store;

import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.Route;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.ApplyResult.Refused;
import io.sluice.storage.region.RecentWrites;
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

  private final SharedDevices shared = new SharedDevices();
  private final LongAdder ingestedPoints = new LongAdder();
  private final RecentWrites recent = new RecentWrites();

  RegionStateMachine(RegionMemory memory, LoadedFiles loaded) {
    this.memory = memory;
    this.loaded = loaded;
  }

  /** Points that clients' entries brought since the region was opened. Any thread. */
  long ingestedPoints() {
    return ingestedPoints.sum();
  }

  RecentWrites recentWrites() {
    return recent;
  }

  /**
   * See {@link RegionStore#insert}.
   *
   * @return the result of each
   */
  List<ApplyResult> insert(long term, long index, List<Insert> inserts) throws IOException {
    memory.awaitFlusher();
    memory.awaitBudget();
    Route route = Insert.routeOf(inserts.get(0).entry());
    List<AliasedWrite> writes = inserts.stream().map(this::resolve).toList();
    if (memory.hasOtherRoute(route)) {
      writes.forEach(write -> memory.closeIfOverlapping(route, write.points()));
    }
    List<ApplyResult> results = new ArrayList<>(inserts.size());
    List<WritePart> applied = new ArrayList<>(inserts.size());
    for (int i = 0; i < inserts.size(); i++) {
      Insert insert = inserts.get(i);
      ApplyResult result = insert(index, route, insert.entry(), writes.get(i));
      results.add(result);
      if (result instanceof Applied && insert.part() != null) {
        applied.add(insert.part());
      }
    }
    memory.inserted(term, index, applied);
    return results;
  }

  /** Returns an entry's points under the series' own names. Senders never use aliases. */
  private AliasedWrite resolve(Insert insert) {
    LogEntry entry = insert.entry();
    try {
      List<WrittenPoints> points =
          insert.points() != null ? insert.points() : WrittenPoints.of(entry);
      return entry instanceof LogEntry.LoadRows
          ? new AliasedWrite(points, null)
          : AliasedWrite.of(entry, points, memory.applied().schema());
    } catch (MalformedTabletException e) {
      return new AliasedWrite(List.of(), new Refused(StatusCode.ILLEGAL_PARAMETER, e.getMessage()));
    }
  }

  /** Inserts one entry's points at an index whose rows have the given route. */
  private ApplyResult insert(long index, Route route, LogEntry entry, AliasedWrite write) {
    RegionImage image = memory.applied();
    if (image.dropped()) {
      return EntryRules.dropped();
    }
    if (write.refusal() != null) {
      return write.refusal();
    }
    if (!Insert.routeOf(entry).equals(route)) {
      return new ApplyResult.Unavailable(
          StatusCode.INTERNAL_ERROR, "The log entry has rows of two routes. Try again.");
    }
    List<WrittenPoints> written = write.points();
    recent.add(index, () -> WrittenPoints.timesOf(written));
    if (entry instanceof LogEntry.LoadRows load) {
      return load(index, load, written);
    }
    SchemaDraft draft = new SchemaDraft(image.schema(), DeviceSchema.HERE);
    for (WrittenPoints series : written) {
      Refused refusal = draft.require(series.device(), series.aligned(), series.spec());
      if (refusal != null) {
        return refusal;
      }
    }
    List<Change> created = draft.changes();
    if (!created.isEmpty()) {
      created.addAll(image.propertyJournal().revisionsFor(image, created, index));
    }
    ingestedPoints.add(memory.insert(index, route, written, created, rows(entry)));
    return new Applied(index);
  }

  private ApplyResult load(long index, LogEntry.LoadRows load, List<WrittenPoints> written) {
    EntryRules.Decision decision = ReplicatedPropertyRules.decide(memory.applied(), index, load);
    if (!decision.changesData()) {
      return decision.result();
    }
    memory.insert(index, load.route(), written, decision.changes(), rows(written));
    return brought(index, load, decision);
  }

  private Applied brought(long index, LogEntry.LoadPoints load, EntryRules.Decision decision) {
    UUID bringer = load.source().clusterId();
    return new Applied(
        index, shared.brought(bringer, decision.devices(), memory.applied().schema()));
  }

  /** Counts the rows of columns; adjacent ones may have the same rows. */
  private static int rows(List<WrittenPoints> columns) {
    int rows = 0;
    for (int i = 0; i < columns.size(); i++) {
      if (i == 0 || !columns.get(i).hasRowsOf(columns.get(i - 1))) {
        rows += columns.get(i).run().count();
      }
    }
    return rows;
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
      recent.add(index, () -> List.of(load.range()));
    }
    memory.replay(term, index, decision, decided, stagedNames);
    if (entry instanceof LogEntry.LoadFile load) {
      if (!decision.changesData()) {
        loaded.refused(load, decision.result());
      } else if (!load.route().isHere()) {
        return brought(index, load, decision);
      }
    } else if (entry instanceof LogEntry.FileOrder order) {
      memory.ordered(index, order);
    }
    return decision.result();
  }
}
