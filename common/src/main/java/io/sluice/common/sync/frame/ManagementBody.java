package io.sluice.common.sync.frame;

import io.sluice.common.problem.Finding;
import io.sluice.common.sync.BackupRounds;
import io.sluice.common.sync.SyncBytes;
import io.sluice.common.sync.manage.AnswerTable;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.value.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Types and bodies of the frames by which a receiver manages a sender. */
final class ManagementBody {
  static final int DEVICES = 0x6B;
  static final int DEVICE_LIST = 0x6C;
  static final int RETENTION_TAG = 0x47;
  static final int STATUS = 0x78;
  static final int DIRECTIVES = 0x79;
  static final int PROBLEMS = 0x7D;
  static final int INSPECTED = 0x7E;
  static final int BACKUPS = 0x7F;

  private ManagementBody() {}

  static int type(Frame.OfManagement frame) {
    if (frame instanceof Frame.Problems) {
      return PROBLEMS;
    } else if (frame instanceof Frame.Inspected) {
      return INSPECTED;
    } else if (frame instanceof Frame.Backups) {
      return BACKUPS;
    } else if (frame instanceof Frame.RetentionTag) {
      return RETENTION_TAG;
    } else if (frame instanceof Frame.Devices) {
      return DEVICES;
    } else if (frame instanceof Frame.DeviceList) {
      return DEVICE_LIST;
    }
    return frame instanceof Frame.Status ? STATUS : DIRECTIVES;
  }

  static void write(Frame.OfManagement frame, DataOutput out) throws IOException {
    if (frame instanceof Frame.Status report) {
      ManagementBytes.write(out, report.status());
    } else if (frame instanceof Frame.Directives directives) {
      ManagementBytes.write(out, directives.open());
    } else if (frame instanceof Frame.Inspected answer) {
      byte[] table = Fields.bytesOf(answer.table());
      out.writeLong(answer.requestId());
      out.writeShort(table.length);
      out.write(table);
    } else if (frame instanceof Frame.Devices devices) {
      devices.report().write(out);
    } else if (frame instanceof Frame.DeviceList list) {
      list.known().write(out);
    } else if (frame instanceof Frame.Backups backups) {
      SyncBytes.write(out, backups.rounds().history());
      out.writeLong(backups.rounds().begun());
      out.writeLong(backups.rounds().completed());
    } else if (frame instanceof Frame.RetentionTag retention) {
      out.writeLong(retention.tag());
    } else if (frame instanceof Frame.Problems problems) {
      out.writeLong(problems.clockMs());
      out.writeInt(problems.summarySeconds());
      out.writeByte(problems.findings().size());
      for (Finding finding : problems.findings()) {
        out.writeUTF(finding.code().name());
        out.writeUTF(finding.text());
      }
    }
  }

  static Frame read(int type, DataInput in) throws IOException {
    return type == STATUS
        ? new Frame.Status(ManagementBytes.readStatus(in))
        : new Frame.Directives(ManagementBytes.readDirectives(in));
  }

  static Frame readProblems(DataInput in) throws IOException {
    long clockMs = in.readLong();
    int summarySeconds = in.readInt();
    List<Finding> findings = new ArrayList<>();
    for (int left = in.readUnsignedByte(); left > 0; left--) {
      findings.add(Finding.received(in.readUTF(), in.readUTF()));
    }
    return new Frame.Problems(clockMs, summarySeconds, findings);
  }

  static Frame readInspected(DataInput in) throws IOException {
    long requestId = in.readLong();
    byte[] table = new byte[in.readUnsignedShort()];
    if (table.length > AnswerTable.BYTES_MAX) {
      throw new IOException("an answer has more than " + AnswerTable.BYTES_MAX + " bytes");
    }
    in.readFully(table);
    return new Frame.Inspected(requestId, ByteBuffer.wrap(table));
  }

  static Frame readBackups(DataInput in) throws IOException {
    return new Frame.Backups(
        new BackupRounds(SyncBytes.readUuid(in), in.readLong(), in.readLong()));
  }
}
