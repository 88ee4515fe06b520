package io.sluice.storage.region.manifest;

import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceHistory;
import io.sluice.common.sync.SyncBytes;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.DeletionEffect;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Settlement;
import io.sluice.storage.region.SourceProgress;
import io.sluice.storage.region.defer.Gap;
import io.sluice.storage.region.entry.BaselineFields;
import io.sluice.storage.region.entry.ByteBufferStream;
import io.sluice.storage.region.entry.DeferralFields;
import io.sluice.storage.region.entry.DeletionFields;
import io.sluice.storage.region.entry.DeliveryFields;
import io.sluice.storage.region.entry.EntryFields;
import io.sluice.storage.region.entry.HorizonFields;
import io.sluice.storage.region.entry.PropertyFields;
import io.sluice.storage.region.entry.RemovalsFields;
import io.sluice.storage.region.entry.ResendFields;
import io.sluice.storage.region.entry.SamplingFields;
import io.sluice.storage.region.entry.SelectionStepFields;
import io.sluice.storage.region.entry.TypeChangeFields;
import io.sluice.storage.region.entry.UnsentDropFields;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.SamplingLayers;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The records of a manifest, one per change: {@code docs/formats/manifest.md}. Stateless. */
final class ManifestRecords {
  static final int IDENTITY = 1;
  private static final int SERIES_ADDED = 2;
  private static final int SERIES_REMOVED = 3;
  private static final int POINTS_HIDDEN = 4;
  private static final int RECORD_SET = 5;
  private static final int CHECKPOINT_SET = 6;
  private static final int CHECKPOINT_REMOVED = 7;
  private static final int LEADER_BEGAN = 8;
  private static final int FILE_ADDED = 9;
  static final int ADVANCED = 10;
  private static final int SERIES_HELD = 20;
  private static final int PIPE_FORGOTTEN = 21;
  private static final int DELETED = 22;
  private static final int DEVICE_WRITTEN = 23;
  private static final int ORIGIN_FILE_ADDED = 24;
  private static final int ROUTED_FILE_ADDED = 27;
  private static final int FILES_MERGED = 11;

  private static final int RESEND_ASKED = 25;
  private static final int DATABASE_DROPPED = 26;
  private static final int UNSENT_DROPPED = 28;
  private static final int WRITES_APPLIED = 29;
  private static final int SERIES_DESCRIBED = 30;
  private static final int TIMES_REACHED = 31;
  private static final int BASELINE_SET = 40;
  private static final int SELECTION_STEP_ADDED = 48;
  private static final int SOURCE_HISTORY_SET = 50;
  private static final int DELIVERY_SET = 57;
  private static final int ORDERS_SET = 67;
  private static final int DEFERRALS_SET = 72;
  private static final int SOURCE_PROGRESS_SET = 70;
  private static final int MARKED_DELETION = 71;
  private static final int TYPE_CHANGED = 85;
  private static final int DEFERRALS_WITH_HISTORY_SET = 92;
  private static final int DELETION_WITH_EFFECT = 93;
  private static final int REMOVALS_RECORDED = 94;
  private static final int SERIES_HELD_WITH_DISCARDS = 98;
  private static final int SETTLED_PROGRESS_SET = 101;
  private static final int HORIZON_SET = 102;
  private static final int TIMES_RECOVERED = 110;
  private static final int REMOVALS_WITH_OUTAGES = 111;
  private static final int SAMPLING_SET = 105;

  private ManifestRecords() {}

  static void writeIdentity(DataOutputStream out, ManifestIdentity identity) throws IOException {
    out.writeByte(IDENTITY);
    SyncBytes.write(out, identity.clusterId());
    SyncBytes.write(out, identity.regionId());
    EntryFields.writeText(out, identity.database());
  }

  static ManifestIdentity readIdentity(ByteBuffer in) throws IOException {
    if (in.get() != IDENTITY) {
      throw new IllegalArgumentException("it does not say whose it is");
    }
    DataInputStream sync = new DataInputStream(new ByteBufferStream(in));
    var cluster = SyncBytes.readUuid(sync);
    var region = SyncBytes.readUuid(sync);
    return new ManifestIdentity(cluster, region, EntryFields.readText(in));
  }

  static void write(DataOutputStream out, Change change) throws IOException {
    if (change instanceof Change.SeriesAdded added) {
      out.writeByte(SERIES_ADDED);
      EntryFields.writeText(out, added.device());
      out.writeBoolean(added.aligned());
      EntryFields.writeSpecs(out, added.specs());
    } else if (change instanceof Change.SeriesRemoved removed) {
      out.writeByte(SERIES_REMOVED);
      EntryFields.writeText(out, removed.device());
      EntryFields.writeTexts(out, removed.measurements());
    } else if (change instanceof Change.TypeChanged changed) {
      out.writeByte(TYPE_CHANGED);
      out.writeLong(changed.index());
      TypeChangeFields.write(out, changed.change());
    } else if (change instanceof Change.PropertiesSet set) {
      out.writeByte(SERIES_DESCRIBED);
      EntryFields.writeText(out, set.device());
      EntryFields.writeText(out, set.measurement());
      PropertyFields.write(out, set.properties());
    } else if (change instanceof Change.SamplingSet set) {
      out.writeByte(SAMPLING_SET);
      EntryFields.writeText(out, set.device());
      EntryFields.writeTexts(out, set.measurements());
      out.write(SamplingFields.encode(set.layers().user()));
      out.write(SamplingFields.encode(set.layers().own()));
      out.write(SamplingFields.encode(set.layers().received()));
      SyncBytes.write(out, set.layers().route());
    } else if (change instanceof Change.OfReplicatedProperties properties) {
      PropertyRecords.write(out, properties);
    } else if (change instanceof Change.PointsHidden hidden) {
      writeHidden(out, hidden);
    } else if (change instanceof Change.DeviceWritten written) {
      out.writeByte(DEVICE_WRITTEN);
      EntryFields.writeText(out, written.device());
      SyncBytes.write(out, written.origin());
    } else if (change instanceof Change.AppliedPositionSet set) {
      out.writeByte(RECORD_SET);
      SyncBytes.write(out, set.source());
      SyncBytes.write(out, set.position());
    } else if (change instanceof Change.CheckpointSet set) {
      out.writeByte(CHECKPOINT_SET);
      SyncBytes.write(out, set.checkpoint());
    } else if (change instanceof Change.CheckpointRemoved removed) {
      out.writeByte(CHECKPOINT_REMOVED);
      SyncBytes.write(out, removed.source());
    } else if (change instanceof Change.SourceHistorySet set) {
      out.writeByte(SOURCE_HISTORY_SET);
      SyncBytes.write(out, set.source());
      set.history().write(out);
    } else if (change instanceof Change.SourceProgressSet set) {
      boolean settles = !set.progress().settlement().equals(Settlement.NONE);
      out.writeByte(settles ? SETTLED_PROGRESS_SET : SOURCE_PROGRESS_SET);
      SourceProgressFields.write(out, set.progress(), settles);
    } else if (change instanceof Change.HorizonSet set) {
      out.writeByte(HORIZON_SET);
      HorizonFields.write(out, set.horizon());
    } else if (change instanceof Change.TimesRecovered recovered) {
      out.writeByte(TIMES_RECOVERED);
      HorizonFields.write(out, recovered.recovery());
    } else if (change instanceof Change.DeferralsSet set) {
      boolean history = set.deferrals().gaps().stream().anyMatch(Gap::history);
      out.writeByte(history ? DEFERRALS_WITH_HISTORY_SET : DEFERRALS_SET);
      out.writeLong(set.pipeNumber());
      DeferralFields.write(out, set.deferrals(), history);
    } else if (change instanceof Change.LeaderBegan leader) {
      out.writeByte(LEADER_BEGAN);
      out.writeLong(leader.firstIndex());
      out.writeLong(leader.number());
    } else if (change instanceof Change.SeriesQuarantined held) {
      boolean discards = held.series().stream().anyMatch(one -> one.discardedTo() > 0);
      out.writeByte(discards ? SERIES_HELD_WITH_DISCARDS : SERIES_HELD);
      out.writeLong(held.pipeNumber());
      writeHeld(out, held.series(), discards);
    } else if (change instanceof Change.ResendAsked asked) {
      out.writeByte(RESEND_ASKED);
      out.writeLong(asked.pipeNumber());
      out.writeLong(asked.resend().index());
      ResendFields.write(out, asked.resend().parts());
    } else if (change instanceof Change.SelectionStepAdded added) {
      out.writeByte(SELECTION_STEP_ADDED);
      out.writeLong(added.pipeNumber());
      SelectionStepFields.write(out, added.step());
    } else if (change instanceof Change.BaselineSet set) {
      out.writeByte(BASELINE_SET);
      out.writeLong(set.pipeNumber());
      BaselineFields.write(out, set.baseline());
    } else if (change instanceof Change.DeliverySet set) {
      out.writeByte(DELIVERY_SET);
      out.writeLong(set.pipeNumber());
      DeliveryFields.write(out, set.delivery());
    } else if (change instanceof Change.PipeForgotten forgotten) {
      out.writeByte(PIPE_FORGOTTEN);
      out.writeLong(forgotten.pipeNumber());
    } else if (change instanceof Change.WritesApplied applied) {
      out.writeByte(WRITES_APPLIED);
      WriteFields.write(out, applied.writes());
    } else if (change instanceof Change.TimesReached reached) {
      out.writeByte(TIMES_REACHED);
      out.writeLong(reached.lastMs());
    } else if (change instanceof Change.DatabaseDropped dropped) {
      out.writeByte(DATABASE_DROPPED);
      out.writeLong(dropped.index());
    } else if (change instanceof Change.UnsentDropped unsent) {
      out.writeByte(UNSENT_DROPPED);
      UnsentDropFields.write(out, unsent.drop());
    } else if (change instanceof Change.RemovalsRecorded removals) {
      out.writeByte(
          removals.added().outages().isEmpty() ? REMOVALS_RECORDED : REMOVALS_WITH_OUTAGES);
      RemovalsFields.write(out, removals.added());
    } else if (change instanceof Change.FileAdded added) {
      writeAdded(out, added.file());
    } else if (change instanceof Change.FilesMerged merge) {
      out.writeByte(FILES_MERGED);
      out.writeInt(merge.ends().size());
      for (long end : merge.ends()) {
        out.writeLong(end);
      }
      out.writeInt(merge.merged().size());
      for (SealedFile file : merge.merged()) {
        SyncBytes.write(out, SealedFileFields.route(file));
        SealedFileFields.write(out, file);
      }
    } else if (change instanceof Change.OrdersSet set) {
      out.writeByte(ORDERS_SET);
      FileOrderFields.write(out, set.orders());
    } else if (change instanceof Change.Advanced advanced) {
      out.writeByte(ADVANCED);
      out.writeLong(advanced.term());
      out.writeLong(advanced.index());
      out.writeLong(advanced.lastDataIndex());
    } else {
      throw new IllegalArgumentException("no record for " + change.getClass());
    }
  }

  /**
   * @param files the folder file names are in
   */
  static Change read(ByteBuffer in, Path files) throws IOException {
    DataInputStream sync = new DataInputStream(new ByteBufferStream(in));
    int kind = in.get();
    switch (kind) {
      case SERIES_ADDED:
        String device = EntryFields.readText(in);
        boolean aligned = EntryFields.readFlag(in);
        return new Change.SeriesAdded(device, aligned, EntryFields.readSpecs(in));
      case SERIES_REMOVED:
        String shrunk = EntryFields.readText(in);
        return new Change.SeriesRemoved(shrunk, EntryFields.readTexts(in));
      case TYPE_CHANGED:
        return new Change.TypeChanged(in.getLong(), TypeChangeFields.read(in));
      case SERIES_DESCRIBED:
        String describedDevice = EntryFields.readText(in);
        String described = EntryFields.readText(in);
        return new Change.PropertiesSet(describedDevice, described, PropertyFields.read(in));
      case SAMPLING_SET:
        return new Change.SamplingSet(
            EntryFields.readText(in),
            EntryFields.readTexts(in),
            new SamplingLayers(
                SamplingFields.read(in),
                SamplingFields.read(in),
                SamplingFields.read(in),
                SyncBytes.readRoute(sync)));
      case PropertyRecords.JOURNAL_STARTED:
      case PropertyRecords.REVISED:
      case PropertyRecords.SOURCES_SET:
      case PropertyRecords.POSITION_SET:
        return PropertyRecords.read(kind, in, sync);
      case POINTS_HIDDEN:
        String hiddenDevice = EntryFields.readText(in);
        List<String> measurements = EntryFields.readTexts(in);
        TimeRange range = EntryFields.readRange(in);
        Hidden plain = new Hidden(range, in.getLong());
        return new Change.PointsHidden(hiddenDevice, measurements, plain);
      case DELETED:
      case MARKED_DELETION:
      case DELETION_WITH_EFFECT:
        return readHidden(in, sync, kind);
      case SOURCE_PROGRESS_SET:
      case SETTLED_PROGRESS_SET:
        return new Change.SourceProgressSet(
            SourceProgressFields.read(in, sync, kind == SETTLED_PROGRESS_SET));
      case HORIZON_SET:
        return new Change.HorizonSet(HorizonFields.read(sync));
      case TIMES_RECOVERED:
        return new Change.TimesRecovered(HorizonFields.readRecovery(sync));
      case DEVICE_WRITTEN:
        String writtenDevice = EntryFields.readText(in);
        return new Change.DeviceWritten(writtenDevice, SyncBytes.readUuid(sync));
      case ORIGIN_FILE_ADDED:
        Route direct = Route.of(SyncBytes.readUuid(sync));
        return new Change.FileAdded(SealedFileFields.read(in, direct, files));
      case ROUTED_FILE_ADDED:
        Route route = SyncBytes.readRoute(sync);
        return new Change.FileAdded(SealedFileFields.read(in, route, files));
      case RECORD_SET:
        Source source = SyncBytes.readSource(sync);
        return new Change.AppliedPositionSet(source, SyncBytes.readRecord(sync));
      case CHECKPOINT_SET:
        return new Change.CheckpointSet(SyncBytes.readCheckpoint(sync));
      case CHECKPOINT_REMOVED:
        return new Change.CheckpointRemoved(SyncBytes.readSource(sync));
      case SOURCE_HISTORY_SET:
        return new Change.SourceHistorySet(SyncBytes.readSource(sync), SourceHistory.read(sync));
      case LEADER_BEGAN:
        long first = in.getLong();
        return new Change.LeaderBegan(first, in.getLong());
      case SERIES_HELD:
        return new Change.SeriesQuarantined(in.getLong(), readHeld(in, false));
      case SERIES_HELD_WITH_DISCARDS:
        return new Change.SeriesQuarantined(in.getLong(), readHeld(in, true));
      case RESEND_ASKED:
        long sentBy = in.getLong();
        long resendIndex = in.getLong();
        return new Change.ResendAsked(sentBy, new Resend(resendIndex, ResendFields.read(in)));
      case SELECTION_STEP_ADDED:
        return new Change.SelectionStepAdded(in.getLong(), SelectionStepFields.read(in));
      case BASELINE_SET:
        return new Change.BaselineSet(in.getLong(), BaselineFields.read(in));
      case DELIVERY_SET:
        return new Change.DeliverySet(in.getLong(), DeliveryFields.read(in));
      case DEFERRALS_SET:
        return new Change.DeferralsSet(in.getLong(), DeferralFields.read(in, false));
      case DEFERRALS_WITH_HISTORY_SET:
        return new Change.DeferralsSet(in.getLong(), DeferralFields.read(in, true));
      case PIPE_FORGOTTEN:
        return new Change.PipeForgotten(in.getLong());
      case WRITES_APPLIED:
        return new Change.WritesApplied(WriteFields.read(in, sync));
      case TIMES_REACHED:
        return new Change.TimesReached(in.getLong());
      case DATABASE_DROPPED:
        return new Change.DatabaseDropped(in.getLong());
      case REMOVALS_RECORDED:
        return new Change.RemovalsRecorded(RemovalsFields.read(in));
      case REMOVALS_WITH_OUTAGES:
        return new Change.RemovalsRecorded(RemovalsFields.readWithOutages(in));
      case UNSENT_DROPPED:
        return new Change.UnsentDropped(UnsentDropFields.read(in));
      case FILE_ADDED:
        return new Change.FileAdded(SealedFileFields.read(in, Route.HERE, files));
      case ORDERS_SET:
        return new Change.OrdersSet(FileOrderFields.read(in));
      case FILES_MERGED:
        return readMerge(in, sync, files);
      case ADVANCED:
        long term = in.getLong();
        long index = in.getLong();
        return new Change.Advanced(term, index, in.getLong());
      default:
        throw new IllegalArgumentException("record of unknown kind " + kind);
    }
  }

  /**
   * Writes the shortest form: most files were written here, most others came directly from their
   * cluster.
   */
  private static void writeAdded(DataOutputStream out, SealedFile file) throws IOException {
    Route route = SealedFileFields.route(file);
    if (route.isHere()) {
      out.writeByte(FILE_ADDED);
    } else if (route.clusters().size() == 1) {
      out.writeByte(ORIGIN_FILE_ADDED);
      SyncBytes.write(out, route.clusters().get(0));
    } else {
      out.writeByte(ROUTED_FILE_ADDED);
      SyncBytes.write(out, route);
    }
    SealedFileFields.write(out, file);
  }

  /** Deletions of all points keep their original form. */
  private static void writeHidden(DataOutputStream out, Change.PointsHidden change)
      throws IOException {
    Hidden hidden = change.hidden();
    boolean statesEffect = !hidden.effect().equals(DeletionEffect.implied(hidden.range()));
    boolean marked = statesEffect || !hidden.marks().isEmpty();
    boolean plain = hidden.route().isHere() && !hidden.series() && !marked;
    int markedKind = statesEffect ? DELETION_WITH_EFFECT : MARKED_DELETION;
    int kind = marked ? markedKind : DELETED;
    out.writeByte(plain ? POINTS_HIDDEN : kind);
    EntryFields.writeText(out, change.device());
    EntryFields.writeTexts(out, change.measurements());
    EntryFields.writeRange(out, hidden.range());
    out.writeLong(hidden.atIndex());
    if (!plain) {
      out.writeBoolean(hidden.series());
      SyncBytes.write(out, hidden.route());
    }
    if (marked) {
      SourceProgressFields.writeMarks(out, hidden.marks());
    }
    if (statesEffect) {
      DeletionFields.writeEffect(out, hidden.effect());
    }
  }

  private static Change readHidden(ByteBuffer in, DataInputStream sync, int kind)
      throws IOException {
    String device = EntryFields.readText(in);
    List<String> measurements = EntryFields.readTexts(in);
    TimeRange range = EntryFields.readRange(in);
    long atIndex = in.getLong();
    boolean series = EntryFields.readFlag(in);
    Route route = SyncBytes.readRoute(sync);
    List<SourceProgress.Mark> marks =
        kind == DELETED ? List.of() : SourceProgressFields.readMarks(in, sync);
    DeletionEffect effect =
        kind == DELETION_WITH_EFFECT
            ? DeletionFields.readEffect(in)
            : DeletionEffect.implied(range);
    return new Change.PointsHidden(
        device, measurements, new Hidden(range, atIndex, route, series, marks, effect));
  }

  private static void writeHeld(
      DataOutputStream out, List<QuarantinedSeries> series, boolean discards) throws IOException {
    out.writeInt(series.size());
    for (QuarantinedSeries one : series) {
      EntryFields.writeText(out, one.key().device());
      EntryFields.writeText(out, one.key().measurement());
      out.writeLong(one.sinceIndex());
      out.writeLong(one.rejoinIndex());
      out.writeLong(one.sinceMs());
      EntryFields.writeText(out, one.reason());
      if (discards) {
        out.writeLong(one.discardedTo());
      }
    }
  }

  private static List<QuarantinedSeries> readHeld(ByteBuffer in, boolean discards) {
    int count = EntryFields.readCount(in, 36);
    List<QuarantinedSeries> series = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      String device = EntryFields.readText(in);
      SeriesKey key = new SeriesKey(device, EntryFields.readText(in));
      long sinceIndex = in.getLong();
      long rejoinIndex = in.getLong();
      long sinceMs = in.getLong();
      String reason = EntryFields.readText(in);
      long discardedTo = discards ? in.getLong() : 0;
      series.add(new QuarantinedSeries(key, sinceIndex, rejoinIndex, sinceMs, reason, discardedTo));
    }
    return series;
  }

  private static Change readMerge(ByteBuffer in, DataInputStream sync, Path files)
      throws IOException {
    int ends = EntryFields.readCount(in, Long.BYTES);
    List<Long> gone = new ArrayList<>(ends);
    for (int i = 0; i < ends; i++) {
      gone.add(in.getLong());
    }
    int count = EntryFields.readCount(in, SealedFileFields.BYTES_MIN);
    List<SealedFile> merged = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      Route route = SyncBytes.readRoute(sync);
      merged.add(SealedFileFields.read(in, route, files));
    }
    return new Change.FilesMerged(gone, merged);
  }
}
