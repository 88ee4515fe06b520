package io.sluice.storage.region.entry;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.Coverage;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.SyncBytes;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.entry.LogEntry.AlterSeries;
import io.sluice.storage.region.entry.LogEntry.Compact;
import io.sluice.storage.region.entry.LogEntry.CreateSeries;
import io.sluice.storage.region.entry.LogEntry.DeleteData;
import io.sluice.storage.region.entry.LogEntry.DeleteSeries;
import io.sluice.storage.region.entry.LogEntry.DropDatabase;
import io.sluice.storage.region.entry.LogEntry.Expire;
import io.sluice.storage.region.entry.LogEntry.ForgetPipe;
import io.sluice.storage.region.entry.LogEntry.ForgetSource;
import io.sluice.storage.region.entry.LogEntry.InsertRows;
import io.sluice.storage.region.entry.LogEntry.InsertTablet;
import io.sluice.storage.region.entry.LogEntry.LoadDeletion;
import io.sluice.storage.region.entry.LogEntry.LoadFile;
import io.sluice.storage.region.entry.LogEntry.NewLeader;
import io.sluice.storage.region.entry.LogEntry.QuarantineSeries;
import io.sluice.storage.region.entry.LogEntry.Rejoin;
import io.sluice.storage.region.entry.LogEntry.Seal;
import io.sluice.storage.region.entry.LogEntry.SendAgain;
import io.sluice.storage.region.entry.LogEntry.WriteCheckpoint;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.DataFormatException;

/**
 * A log entry as bytes, in the log and between nodes: {@code docs/formats/log-entry.md}.
 * Big-endian. A tablet's buffers are copied once, into the encoded entry, and decoded as slices of
 * it.
 */
public final class LogEntryBytes {
  /** First bytes of every entry: "SE". */
  static final short MAGIC = 0x5345;

  static final byte VERSION = 1;

  /** Magic, version, kind, length of the body (int32), CRC32C (int32). */
  static final int HEADER_BYTES = 12;

  /** Set in the kind of an entry whose body is deflated. */
  private static final int DEFLATED = 0x80;

  /** Bodies of this size and more are deflated, except tablets and streamed rows. */
  static final int DEFLATE_FROM_BYTES = 64 << 10;

  /**
   * Rows of this size are deflated too if they are synced alone, because a smaller entry less often
   * reaches into a second block of the disk. Larger writes are limited by the CPU.
   */
  private static final int DEFLATED_ROWS_BYTES_MIN = 1 << 10;

  private static final int DEFLATED_ROWS_BYTES_MAX = 4 << 10;

  private LogEntryBytes() {}

  /** The encoded entry; the array is new and belongs to the caller. */
  public static byte[] encode(LogEntry entry) {
    return encode(entry, /* alone= */ false);
  }

  /**
   * Encodes an entry for the log.
   *
   * @param alone whether no other entry is being written, so that there is time to deflate rows
   */
  public static byte[] encode(LogEntry entry, boolean alone) {
    int kind = kind(entry);
    ByteArrayOutputStream head = new ByteArrayOutputStream(256);
    try (DataOutputStream out = new DataOutputStream(head)) {
      if (entry instanceof LogEntry.Deleting deletion && deletion.statesEffect()) {
        DeletionFields.writeEffect(out, deletion.effect());
        out.writeByte(kind);
        kind = EntryBodyReader.DELETION_WITH_EFFECT;
      }
      writeBody(out, entry);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory", e);
    }
    if (entry instanceof InsertTablet tablet) {
      ByteBuffer times = tablet.times().duplicate();
      ByteBuffer values = tablet.values().duplicate();
      int length = Math.addExact(head.size(), Math.addExact(times.remaining(), values.remaining()));
      ByteBuffer all = begin(kind, length);
      all.put(head.toByteArray()).put(times).put(values);
      return finish(all);
    }
    byte[] body = head.toByteArray();
    if (deflates(kind, body.length, alone)) {
      body = Deflation.deflate(body);
      kind |= DEFLATED;
    }
    return finish(begin(kind, body.length).put(body));
  }

  private static boolean deflates(int kind, int bodyBytes, boolean alone) {
    boolean fewRows =
        alone && DEFLATED_ROWS_BYTES_MIN <= bodyBytes && bodyBytes <= DEFLATED_ROWS_BYTES_MAX;
    return switch (kind) {
      case EntryBodyReader.RESTRICTED, EntryBodyReader.RECEIVED -> false;
      case EntryBodyReader.LOAD_ROWS -> fewRows;
      case EntryBodyReader.INSERT_ROWS -> fewRows || bodyBytes >= DEFLATE_FROM_BYTES;
      default -> bodyBytes >= DEFLATE_FROM_BYTES;
    };
  }

  /**
   * Reads an entry from the whole of {@code bytes}, whose position does not move. A tablet's
   * buffers are slices of it.
   *
   * @throws CorruptLogEntryException for anything {@link #encode} did not write
   */
  public static LogEntry decode(ByteBuffer bytes) throws CorruptLogEntryException {
    ByteBuffer in = bytes.slice();
    if (in.remaining() < HEADER_BYTES || in.getShort(0) != MAGIC) {
      throw new CorruptLogEntryException("not a log entry: " + in.remaining() + " bytes");
    }
    if (in.get(2) != VERSION) {
      throw new CorruptLogEntryException(
          "log entry of version " + in.get(2) + "; this program reads version " + VERSION);
    }
    int length = in.getInt(4);
    if (length != in.remaining() - HEADER_BYTES) {
      throw new CorruptLogEntryException(
          "log entry says " + length + " bytes, has " + (in.remaining() - HEADER_BYTES));
    }
    if (checksum(in) != in.getInt(8)) {
      throw new CorruptLogEntryException("log entry does not match its checksum");
    }
    int kind = in.get(3) & 0xFF;
    ByteBuffer body = in.slice(HEADER_BYTES, length);
    try {
      ByteBuffer plain = (kind & DEFLATED) == 0 ? body : Deflation.inflate(body);
      LogEntry entry = EntryBodyReader.read(kind & ~DEFLATED, plain);
      if (plain.hasRemaining()) {
        throw new CorruptLogEntryException(plain.remaining() + " bytes after the log entry's end");
      }
      return entry;
    } catch (BufferUnderflowException | IllegalArgumentException | DataFormatException e) {
      throw new CorruptLogEntryException("log entry of kind " + kind + " cannot be read", e);
    } catch (CorruptLogEntryException e) {
      throw e;
    } catch (IOException e) {
      throw new CorruptLogEntryException("log entry of kind " + kind + " cannot be read", e);
    }
  }

  /** Returns whether the header at the start of the buffer names this kind. */
  static boolean isKind(ByteBuffer entry, int kind) {
    return (entry.get(3) & 0xFF & ~DEFLATED) == kind;
  }

  private static ByteBuffer begin(int kind, int bodyBytes) {
    return ByteBuffer.allocate(Math.addExact(HEADER_BYTES, bodyBytes))
        .putShort(MAGIC)
        .put(VERSION)
        .put((byte) kind)
        .putInt(bodyBytes)
        .putInt(0);
  }

  private static byte[] finish(ByteBuffer all) {
    all.flip();
    all.putInt(8, checksum(all));
    return all.array();
  }

  /** Over everything but the checksum itself. */
  private static int checksum(ByteBuffer all) {
    CRC32C crc = new CRC32C();
    crc.update(all.slice(0, 8));
    crc.update(all.slice(HEADER_BYTES, all.limit() - HEADER_BYTES));
    return (int) crc.getValue();
  }

  private static int kind(LogEntry entry) {
    if (entry instanceof InsertTablet) {
      return EntryBodyReader.INSERT_TABLET;
    } else if (entry instanceof InsertRows) {
      return EntryBodyReader.INSERT_ROWS;
    } else if (entry instanceof CreateSeries create) {
      // Without properties, the same bytes as in builds that did not know any.
      return described(create)
          ? EntryBodyReader.CREATE_DESCRIBED_SERIES
          : EntryBodyReader.CREATE_SERIES;
    } else if (entry instanceof AlterSeries) {
      return EntryBodyReader.ALTER_SERIES;
    } else if (entry instanceof LogEntry.SetDataType) {
      return EntryBodyReader.SET_DATA_TYPE;
    } else if (entry instanceof LogEntry.StartPropertyJournal) {
      return EntryBodyReader.START_PROPERTY_JOURNAL;
    } else if (entry instanceof LogEntry.LoadProperties load) {
      return load.samplings().isEmpty()
          ? EntryBodyReader.LOAD_PROPERTIES
          : EntryBodyReader.LOAD_PROPERTIES_WITH_SAMPLING;
    } else if (entry instanceof LogEntry.SetSampling) {
      return EntryBodyReader.SET_SAMPLING;
    } else if (entry instanceof LogEntry.ResendSampling) {
      return EntryBodyReader.RESEND_SAMPLING;
    } else if (entry instanceof DeleteSeries) {
      return EntryBodyReader.DELETE_SERIES;
    } else if (entry instanceof DeleteData) {
      return EntryBodyReader.DELETE_DATA;
    } else if (entry instanceof Seal) {
      return EntryBodyReader.SEAL;
    } else if (entry instanceof NewLeader leader) {
      return leader.restored() ? EntryBodyReader.RESTORED_LEADER : EntryBodyReader.NEW_LEADER;
    } else if (entry instanceof LoadFile) {
      return EntryBodyReader.LOAD_FILE;
    } else if (entry instanceof LogEntry.LoadRows) {
      return EntryBodyReader.LOAD_ROWS;
    } else if (entry instanceof WriteCheckpoint) {
      return EntryBodyReader.WRITE_CHECKPOINT;
    } else if (entry instanceof ForgetSource) {
      return EntryBodyReader.FORGET_SOURCE;
    } else if (entry instanceof LoadDeletion load) {
      return load.late() ? EntryBodyReader.LATE_DELETION : EntryBodyReader.LOAD_DELETION;
    } else if (entry instanceof QuarantineSeries) {
      return EntryBodyReader.HOLD_BACK;
    } else if (entry instanceof Rejoin) {
      return EntryBodyReader.REJOIN;
    } else if (entry instanceof LogEntry.DiscardDeleted) {
      return EntryBodyReader.DISCARD_DELETED;
    } else if (entry instanceof LogEntry.AwaitRoom) {
      return EntryBodyReader.AWAIT_ROOM;
    } else if (entry instanceof LogEntry.AdmitSeries) {
      return EntryBodyReader.ADMIT_SERIES;
    } else if (entry instanceof ForgetPipe) {
      return EntryBodyReader.FORGET_PIPE;
    } else if (entry instanceof LogEntry.WriteSourceHistory) {
      return EntryBodyReader.WRITE_SOURCE_HISTORY;
    } else if (entry instanceof LogEntry.SetBaseline) {
      return EntryBodyReader.SET_BASELINE;
    } else if (entry instanceof LogEntry.SetDelivery) {
      return EntryBodyReader.SET_DELIVERY;
    } else if (entry instanceof LogEntry.Restricted) {
      return EntryBodyReader.RESTRICTED;
    } else if (entry instanceof LogEntry.AddSelectionStep) {
      return EntryBodyReader.ADD_SELECTION_STEP;
    } else if (entry instanceof LogEntry.Received) {
      return EntryBodyReader.RECEIVED;
    } else if (entry instanceof LogEntry.TrackSource) {
      return EntryBodyReader.TRACK_SOURCE;
    } else if (entry instanceof LogEntry.SettleSource) {
      return EntryBodyReader.SETTLE_SOURCE;
    } else if (entry instanceof LogEntry.ReportHorizon) {
      return EntryBodyReader.REPORT_HORIZON;
    } else if (entry instanceof LogEntry.RecoverTimes) {
      return EntryBodyReader.RECOVER_TIMES;
    } else if (entry instanceof LogEntry.RecordRemovals removals) {
      return removals.added().outages().isEmpty()
          ? EntryBodyReader.RECORD_REMOVALS
          : EntryBodyReader.RECORD_REMOVALS_WITH_OUTAGES;
    } else if (entry instanceof LogEntry.ChangeDeferrals) {
      return EntryBodyReader.CHANGE_DEFERRALS;
    } else if (entry instanceof Compact) {
      return EntryBodyReader.COMPACT;
    } else if (entry instanceof SendAgain) {
      return EntryBodyReader.SEND_AGAIN;
    } else if (entry instanceof Expire) {
      return EntryBodyReader.EXPIRE;
    } else if (entry instanceof LogEntry.ExpireDevices) {
      return EntryBodyReader.EXPIRE_DEVICES;
    } else if (entry instanceof LogEntry.FreePoints) {
      return EntryBodyReader.FREE_POINTS;
    } else if (entry instanceof LogEntry.ExpirePoints) {
      return EntryBodyReader.EXPIRE_POINTS;
    } else if (entry instanceof LogEntry.RemoveDeleted) {
      return EntryBodyReader.REMOVE_DELETED;
    } else if (entry instanceof DropDatabase) {
      return EntryBodyReader.DROP_DATABASE;
    } else if (entry instanceof LogEntry.DropUnsent) {
      return EntryBodyReader.DROP_UNSENT;
    }
    throw new IllegalArgumentException("no bytes for " + entry.getClass());
  }

  private static boolean described(CreateSeries create) {
    return create.series().stream().anyMatch(series -> !series.properties().isEmpty());
  }

  private static void writeBody(DataOutputStream out, LogEntry entry) throws IOException {
    if (entry instanceof InsertTablet tablet) {
      EntryFields.writeTabletHead(out, tablet);
    } else if (entry instanceof InsertRows rows) {
      EntryFields.writeRows(out, rows.rows());
    } else if (entry instanceof CreateSeries create) {
      out.writeBoolean(create.ifNotExists());
      EntryFields.writeSeries(out, create.series());
      if (described(create)) {
        for (SeriesInfo series : create.series()) {
          PropertyFields.write(out, series.properties());
        }
      }
    } else if (entry instanceof AlterSeries alter) {
      EntryFields.writeText(out, alter.series().device());
      EntryFields.writeText(out, alter.series().measurement());
      PropertyFields.write(out, alter.change());
    } else if (entry instanceof LogEntry.SetDataType set) {
      TypeChangeFields.write(out, set.change());
    } else if (entry instanceof LogEntry.LoadProperties load) {
      SyncBytes.write(out, load.source());
      load.expect().write(out);
      load.set().write(out);
      PropertyUpdateFields.write(out, load.updates());
      if (!load.samplings().isEmpty()) {
        SamplingFields.write(out, load.samplings());
      }
    } else if (entry instanceof LogEntry.SetSampling set) {
      SamplingFields.write(out, set.updates());
      out.writeBoolean(set.restored());
    } else if (entry instanceof DeleteSeries delete) {
      EntryFields.writePatterns(out, delete.patterns());
    } else if (entry instanceof DeleteData delete) {
      EntryFields.writePatterns(out, delete.patterns());
      EntryFields.writeRange(out, delete.range());
    } else if (entry instanceof NewLeader leader) {
      out.writeLong(leader.number());
      if (leader.firstIndex() != 0) {
        out.writeLong(leader.firstIndex());
      }
    } else if (entry instanceof LoadFile load) {
      SyncBytes.write(out, load.source());
      SyncBytes.write(out, load.expect());
      SyncBytes.write(out, load.set());
      EntryFields.writeText(out, load.stagedName());
      out.writeLong(load.lengthBytes());
      out.writeInt(load.crc32c());
      EntryFields.writeSeries(out, load.series());
      EntryFields.writeRange(out, load.range());
      writeVia(out, load.via());
    } else if (entry instanceof LogEntry.LoadRows load) {
      SyncBytes.write(out, load.source());
      SyncBytes.write(out, load.via());
      SyncBytes.write(out, load.expect());
      SyncBytes.write(out, load.set());
      RowFields.write(out, load.columns());
    } else if (entry instanceof WriteCheckpoint write) {
      out.writeLong(write.expectSession());
      SyncBytes.write(out, write.checkpoint());
    } else if (entry instanceof LogEntry.WriteSourceHistory write) {
      SyncBytes.write(out, write.source());
      write.history().write(out);
      out.writeLong(write.expectSession());
    } else if (entry instanceof ForgetSource forget) {
      SyncBytes.write(out, forget.source());
      out.writeLong(forget.pipeNumber());
    } else if (entry instanceof LoadDeletion load) {
      SyncBytes.write(out, load.source());
      SyncBytes.write(out, load.expect());
      SyncBytes.write(out, load.set());
      DeletionFields.write(out, load.deletion());
      writeVia(out, load.via());
    } else if (entry instanceof QuarantineSeries hold) {
      out.writeLong(hold.pipeNumber());
      out.writeLong(hold.sinceIndex());
      out.writeLong(hold.atMs());
      EntryFields.writeConflicts(out, hold.series());
    } else if (entry instanceof Rejoin rejoin) {
      out.writeLong(rejoin.pipeNumber());
    } else if (entry instanceof LogEntry.DiscardDeleted discard) {
      out.writeLong(discard.pipeNumber());
    } else if (entry instanceof LogEntry.AwaitRoom wait) {
      out.writeLong(wait.pipeNumber());
      out.writeLong(wait.sinceIndex());
      out.writeLong(wait.atMs());
      EntryFields.writeKeys(out, wait.series());
    } else if (entry instanceof LogEntry.AdmitSeries admit) {
      out.writeLong(admit.pipeNumber());
      EntryFields.writeKeys(out, admit.series());
    } else if (entry instanceof ForgetPipe forget) {
      out.writeLong(forget.pipeNumber());
    } else if (entry instanceof LogEntry.Restricted restricted) {
      EntryFields.writePatterns(out, restricted.granted());
      out.write(encode(restricted.entry()));
    } else if (entry instanceof LogEntry.SetBaseline set) {
      out.writeLong(set.pipeNumber());
      BaselineFields.write(out, set.baseline());
    } else if (entry instanceof LogEntry.SetDelivery set) {
      out.writeLong(set.pipeNumber());
      DeliveryFields.write(out, set.delivery());
    } else if (entry instanceof LogEntry.AddSelectionStep add) {
      out.writeLong(add.pipeNumber());
      out.writeInt(add.stepsBefore());
      SelectionStepFields.write(out, add.step());
    } else if (entry instanceof LogEntry.Received received) {
      out.writeLong(received.overlap().deliveredTo());
      out.writeLong(received.overlap().writtenAfter());
      out.writeByte(received.overlap().delivered().size() << 1 | (received.rescaled() ? 1 : 0));
      for (Coverage coverage : received.overlap().delivered()) {
        out.write(coverage.bytes());
      }
      out.write(encode(received.entry()));
    } else if (entry instanceof LogEntry.TrackSource track) {
      SyncBytes.write(out, track.source());
      out.writeLong(track.deliveredTo());
      EntryFields.writeRange(out, track.times());
    } else if (entry instanceof LogEntry.SettleSource settle) {
      SyncBytes.write(out, settle.source());
      out.writeLong(settle.settledTo());
    } else if (entry instanceof LogEntry.ReportHorizon report) {
      HorizonFields.write(out, report);
    } else if (entry instanceof LogEntry.RecoverTimes recover) {
      HorizonFields.write(out, recover);
    } else if (entry instanceof LogEntry.ChangeDeferrals defer) {
      out.writeLong(defer.pipeNumber());
      DeferralFields.write(out, defer.change());
    } else if (entry instanceof Compact compact) {
      out.writeLong(compact.after());
      out.writeLong(compact.last());
      out.writeBoolean(compact.applyDeletions());
    } else if (entry instanceof SendAgain again) {
      out.writeLong(again.pipeNumber());
      ResendFields.write(out, again.parts());
    } else if (entry instanceof Expire expire) {
      out.writeLong(expire.beforeMs());
      out.writeLong(expire.last());
    } else if (entry instanceof LogEntry.ExpireDevices expire) {
      out.writeLong(expire.beforeMs());
      out.writeLong(expire.last());
      EntryFields.writePatterns(out, expire.devices().stream().map(PathPattern::parse).toList());
    } else if (entry instanceof LogEntry.FreePoints free) {
      out.writeLong(free.last());
      out.writeLong(free.keptBytes());
      FreeablePointsFields.write(out, free.points());
    } else if (entry instanceof LogEntry.ExpirePoints expire) {
      out.writeLong(expire.after());
      out.writeLong(expire.last());
      out.writeLong(expire.beforeMs());
    } else if (entry instanceof LogEntry.RemoveDeleted remove) {
      out.writeLong(remove.last());
    } else if (entry instanceof LogEntry.DropUnsent unsent) {
      UnsentDropFields.write(out, unsent.drop());
    } else if (entry instanceof LogEntry.RecordRemovals removals) {
      RemovalsFields.write(out, removals.added());
    }
  }

  /** Written last, and only if there is one: earlier releases did not know it. */
  private static void writeVia(DataOutputStream out, Route via) throws IOException {
    if (!via.isHere()) {
      SyncBytes.write(out, via);
    }
  }
}
