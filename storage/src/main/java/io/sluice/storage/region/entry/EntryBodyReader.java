package io.sluice.storage.region.entry;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Coverage;
import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceHistory;
import io.sluice.common.sync.SyncBytes;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.DeletionEffect;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads the body of an entry by its kind. */
final class EntryBodyReader {
  static final int INSERT_TABLET = 1;
  static final int INSERT_ROWS = 2;
  static final int CREATE_SERIES = 3;
  static final int DELETE_SERIES = 4;
  static final int DELETE_DATA = 5;
  static final int SEAL = 6;
  static final int NEW_LEADER = 7;
  static final int LOAD_FILE = 8;
  static final int WRITE_CHECKPOINT = 9;
  static final int FORGET_SOURCE = 10;
  static final int LOAD_DELETION = 19;
  static final int HOLD_BACK = 20;
  static final int REJOIN = 21;
  static final int FORGET_PIPE = 22;
  static final int COMPACT = 11;
  static final int EXPIRE = 12;
  static final int EXPIRE_DEVICES = 66;
  static final int EXPIRE_POINTS = 67;
  static final int REMOVE_DELETED = 89;
  static final int SEND_AGAIN = 24;
  static final int DROP_DATABASE = 26;
  static final int DROP_UNSENT = 28;
  static final int CREATE_DESCRIBED_SERIES = 30;
  static final int ALTER_SERIES = 31;
  static final int SET_BASELINE = 40;
  static final int SET_DELIVERY = 57;
  static final int RESTRICTED = 41;
  static final int START_PROPERTY_JOURNAL = 34;
  static final int LOAD_PROPERTIES = 35;
  static final int ADD_SELECTION_STEP = 48;
  static final int WRITE_SOURCE_HISTORY = 50;
  static final int LOAD_ROWS = 56;
  static final int TRACK_SOURCE = 70;
  static final int RECEIVED = 71;
  static final int CHANGE_DEFERRALS = 72;
  static final int SET_DATA_TYPE = 85;
  static final int LATE_DELETION = 90;
  static final int RESTORED_LEADER = 91;
  static final int DELETION_WITH_EFFECT = 93;
  static final int RECORD_REMOVALS = 94;
  static final int FREE_POINTS = 95;
  static final int AWAIT_ROOM = 96;
  static final int ADMIT_SERIES = 97;
  static final int DISCARD_DELETED = 98;
  static final int SETTLE_SOURCE = 101;
  static final int REPORT_HORIZON = 102;
  static final int RECOVER_TIMES = 110;
  static final int RECORD_REMOVALS_WITH_OUTAGES = 111;
  static final int SET_SAMPLING = 105;
  static final int LOAD_PROPERTIES_WITH_SAMPLING = 106;
  static final int RESEND_SAMPLING = 107;

  private EntryBodyReader() {}

  static LogEntry read(int kind, ByteBuffer in) throws IOException {
    DataInputStream sync = new DataInputStream(new ByteBufferStream(in));
    switch (kind) {
      case INSERT_TABLET:
        return EntryFields.readTablet(in);
      case INSERT_ROWS:
        return new LogEntry.InsertRows(EntryFields.readRows(in));
      case CREATE_SERIES:
        boolean ifNotExists = EntryFields.readFlag(in);
        return new LogEntry.CreateSeries(EntryFields.readSeries(in), ifNotExists);
      case CREATE_DESCRIBED_SERIES:
        boolean onlyMissing = EntryFields.readFlag(in);
        return new LogEntry.CreateSeries(readDescribed(in), onlyMissing);
      case ALTER_SERIES:
        String device = EntryFields.readText(in);
        SeriesKey altered = new SeriesKey(device, EntryFields.readText(in));
        return new LogEntry.AlterSeries(altered, PropertyFields.readChange(in));
      case SET_DATA_TYPE:
        return new LogEntry.SetDataType(TypeChangeFields.read(in));
      case START_PROPERTY_JOURNAL:
        return new LogEntry.StartPropertyJournal();
      case SET_SAMPLING:
        return new LogEntry.SetSampling(SamplingFields.readUpdates(in), EntryFields.readFlag(in));
      case RESEND_SAMPLING:
        return new LogEntry.ResendSampling();
      case LOAD_PROPERTIES, LOAD_PROPERTIES_WITH_SAMPLING:
        return new LogEntry.LoadProperties(
            SyncBytes.readSource(sync),
            PropertyPosition.read(sync),
            PropertyPosition.read(sync),
            PropertyUpdateFields.read(in),
            kind == LOAD_PROPERTIES ? List.of() : SamplingFields.readUpdates(in));
      case DELETE_SERIES:
        return new LogEntry.DeleteSeries(EntryFields.readPatterns(in));
      case DELETE_DATA:
        List<PathPattern> patterns = EntryFields.readPatterns(in);
        return new LogEntry.DeleteData(patterns, EntryFields.readRange(in));
      case DELETION_WITH_EFFECT:
        return readWithEffect(in);
      case SEAL:
        return new LogEntry.Seal();
      case NEW_LEADER, RESTORED_LEADER:
        return new LogEntry.NewLeader(
            in.getLong(), in.hasRemaining() ? in.getLong() : 0, kind == RESTORED_LEADER);
      case LOAD_FILE:
        return readLoadFile(in, sync);
      case LOAD_ROWS:
        return new LogEntry.LoadRows(
            SyncBytes.readSource(sync),
            SyncBytes.readRoute(sync),
            SyncBytes.readRecord(sync),
            SyncBytes.readRecord(sync),
            RowFields.read(in));
      case WRITE_CHECKPOINT:
        long expectSession = in.getLong();
        return new LogEntry.WriteCheckpoint(SyncBytes.readCheckpoint(sync), expectSession);
      case WRITE_SOURCE_HISTORY:
        return new LogEntry.WriteSourceHistory(
            SyncBytes.readSource(sync), SourceHistory.read(sync), in.getLong());
      case FORGET_SOURCE:
        Source source = SyncBytes.readSource(sync);
        return new LogEntry.ForgetSource(source, in.getLong());
      case LOAD_DELETION, LATE_DELETION:
        Source from = SyncBytes.readSource(sync);
        AppliedPosition expect = SyncBytes.readRecord(sync);
        AppliedPosition set = SyncBytes.readRecord(sync);
        Deletion deletion = DeletionFields.read(in);
        Route via = readVia(in, sync);
        in.position(in.limit()); // Version 0.4.0 appends time ranges that are no longer needed.
        return new LogEntry.LoadDeletion(from, via, expect, set, deletion, kind == LATE_DELETION);
      case HOLD_BACK:
        long pipeNumber = in.getLong();
        long sinceIndex = in.getLong();
        long atMs = in.getLong();
        return new LogEntry.QuarantineSeries(
            pipeNumber, sinceIndex, atMs, EntryFields.readConflicts(in));
      case REJOIN:
        return new LogEntry.Rejoin(in.getLong());
      case DISCARD_DELETED:
        return new LogEntry.DiscardDeleted(in.getLong());
      case AWAIT_ROOM:
        return new LogEntry.AwaitRoom(
            in.getLong(), in.getLong(), in.getLong(), EntryFields.readKeys(in));
      case ADMIT_SERIES:
        return new LogEntry.AdmitSeries(in.getLong(), EntryFields.readKeys(in));
      case FORGET_PIPE:
        return new LogEntry.ForgetPipe(in.getLong());
      case ADD_SELECTION_STEP:
        return new LogEntry.AddSelectionStep(
            in.getLong(), in.getInt(), SelectionStepFields.read(in));
      case RESTRICTED:
        return new LogEntry.Restricted(EntryFields.readPatterns(in), readInner(in));
      case RECEIVED:
        return readReceived(in, sync);
      case CHANGE_DEFERRALS:
        return new LogEntry.ChangeDeferrals(in.getLong(), DeferralFields.readChange(in));
      case RECORD_REMOVALS:
        return new LogEntry.RecordRemovals(RemovalsFields.read(in));
      case RECORD_REMOVALS_WITH_OUTAGES:
        return new LogEntry.RecordRemovals(RemovalsFields.readWithOutages(in));
      case TRACK_SOURCE:
        return new LogEntry.TrackSource(
            SyncBytes.readSource(sync), in.getLong(), EntryFields.readRange(in));
      case SETTLE_SOURCE:
        return new LogEntry.SettleSource(SyncBytes.readSource(sync), in.getLong());
      case REPORT_HORIZON:
        return HorizonFields.readReport(sync);
      case RECOVER_TIMES:
        return HorizonFields.readRecoverTimes(sync);
      case SET_BASELINE:
        return new LogEntry.SetBaseline(in.getLong(), BaselineFields.read(in));
      case SET_DELIVERY:
        return new LogEntry.SetDelivery(in.getLong(), DeliveryFields.read(in));
      case COMPACT:
        long after = in.getLong();
        long last = in.getLong();
        return new LogEntry.Compact(after, last, EntryFields.readFlag(in));
      case SEND_AGAIN:
        long sentBy = in.getLong();
        return new LogEntry.SendAgain(sentBy, ResendFields.read(in));
      case EXPIRE:
        long beforeMs = in.getLong();
        return new LogEntry.Expire(beforeMs, in.getLong());
      case FREE_POINTS:
        return new LogEntry.FreePoints(in.getLong(), in.getLong(), FreeablePointsFields.read(in));
      case EXPIRE_DEVICES:
        return new LogEntry.ExpireDevices(
            in.getLong(),
            in.getLong(),
            EntryFields.readPatterns(in).stream()
                .map(PathPattern::toString)
                .collect(Collectors.toCollection(TreeSet::new)));
      case EXPIRE_POINTS:
        return new LogEntry.ExpirePoints(in.getLong(), in.getLong(), in.getLong());
      case REMOVE_DELETED:
        return new LogEntry.RemoveDeleted(in.getLong());
      case DROP_DATABASE:
        return new LogEntry.DropDatabase();
      case DROP_UNSENT:
        return new LogEntry.DropUnsent(UnsentDropFields.read(in));
      default:
        throw new CorruptLogEntryException("log entry of unknown kind " + kind);
    }
  }

  private static LogEntry readWithEffect(ByteBuffer in) throws IOException {
    DeletionEffect effect = DeletionFields.readEffect(in);
    int kind = in.get();
    return switch (kind) {
      case DELETE_SERIES, DELETE_DATA, LOAD_DELETION, LATE_DELETION ->
          ((LogEntry.Deleting) read(kind, in)).with(effect);
      default ->
          throw new CorruptLogEntryException("log entry of kind " + kind + " is not a deletion");
    };
  }

  private static LogEntry readReceived(ByteBuffer in, DataInputStream sync) throws IOException {
    long deliveredTo = in.getLong();
    long writtenAfter = in.getLong();
    int bits = sync.readUnsignedByte();
    List<Coverage> delivered = new ArrayList<>();
    for (int left = bits >> 1; left > 0; left--) {
      delivered.add(Coverage.read(sync));
    }
    return new LogEntry.Received(
        new Overlap(deliveredTo, writtenAfter, delivered), (bits & 1) != 0, readInner(in));
  }

  private static LogEntry readInner(ByteBuffer in) throws IOException {
    ByteBuffer inner = in.slice();
    in.position(in.limit());
    if (inner.remaining() < LogEntryBytes.HEADER_BYTES
        || LogEntryBytes.isKind(inner, RESTRICTED)
        || LogEntryBytes.isKind(inner, RECEIVED)) {
      throw new CorruptLogEntryException(
          "a restricted or received entry must contain an entry of another kind");
    }
    return LogEntryBytes.decode(inner);
  }

  /** Reads series, then the properties of each in the same order. */
  private static List<SeriesInfo> readDescribed(ByteBuffer in) {
    List<SeriesInfo> described = new ArrayList<>();
    for (SeriesInfo one : EntryFields.readSeries(in)) {
      described.add(one.with(PropertyFields.read(in)));
    }
    return described;
  }

  private static LogEntry readLoadFile(ByteBuffer in, DataInputStream sync) throws IOException {
    Source source = SyncBytes.readSource(sync);
    AppliedPosition expect = SyncBytes.readRecord(sync);
    AppliedPosition set = SyncBytes.readRecord(sync);
    String stagedName = EntryFields.readText(in);
    long lengthBytes = in.getLong();
    int crc32c = in.getInt();
    List<SeriesInfo> series = EntryFields.readSeries(in);
    TimeRange range = EntryFields.readRange(in);
    Route via = readVia(in, sync);
    return new LogEntry.LoadFile(
        source, via, expect, set, stagedName, lengthBytes, crc32c, series, range);
  }

  private static Route readVia(ByteBuffer in, DataInputStream sync) throws IOException {
    return in.hasRemaining() ? SyncBytes.readRoute(sync) : Route.HERE;
  }
}
