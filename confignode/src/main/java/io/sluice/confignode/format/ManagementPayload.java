package io.sluice.confignode.format;

import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderHistory;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The fields of the records about the management of senders: types 110 to 113. */
final class ManagementPayload {
  private static final int DIRECTIVE_SET = 110;
  private static final int DIRECTIVE_GONE = 111;
  private static final int SENDER_HISTORY_SET = 112;
  private static final int SETTING_RECEIVED = 113;

  private ManagementPayload() {}

  static int type(MetadataRecord.OfManagement record) {
    if (record instanceof MetadataRecord.DirectiveSet) {
      return DIRECTIVE_SET;
    } else if (record instanceof MetadataRecord.SettingReceived) {
      return SETTING_RECEIVED;
    }
    return record instanceof MetadataRecord.DirectiveGone ? DIRECTIVE_GONE : SENDER_HISTORY_SET;
  }

  static void write(DataOutput out, MetadataRecord.OfManagement record) throws IOException {
    if (record instanceof MetadataRecord.DirectiveSet set) {
      FieldBytes.writeText(out, set.stored().scope().senders());
      FieldBytes.writeText(out, set.stored().scope().pipe());
      ManagementBytes.write(out, set.stored().directive());
    } else if (record instanceof MetadataRecord.DirectiveGone gone) {
      FieldBytes.writeText(out, gone.key());
    } else if (record instanceof MetadataRecord.SenderHistorySet set) {
      FieldBytes.writeText(out, set.sender());
      write(out, set.history());
    } else if (record instanceof MetadataRecord.SettingReceived set) {
      set.received().write(out);
    }
  }

  private static void write(DataOutput out, SenderHistory history) throws IOException {
    out.writeBoolean(history.status().isPresent());
    if (history.status().isPresent()) {
      ManagementBytes.write(out, history.status().get());
    }
    out.writeInt(history.outages().size());
    for (SenderHistory.Outage outage : history.outages()) {
      out.writeByte(outage.state().code());
      FieldBytes.writeText(out, outage.cause());
      out.writeLong(outage.beganMs());
      out.writeLong(outage.endedMs());
    }
  }

  /** Returns null if the type is none of these. */
  static MetadataRecord readOrNull(DataInput in, int type) throws IOException {
    return switch (type) {
      case DIRECTIVE_SET ->
          new MetadataRecord.DirectiveSet(
              new StoredDirective(
                  new SenderScope(FieldBytes.readText(in), FieldBytes.readText(in)),
                  ManagementBytes.readDirective(in)));
      case DIRECTIVE_GONE -> new MetadataRecord.DirectiveGone(FieldBytes.readText(in));
      case SENDER_HISTORY_SET ->
          new MetadataRecord.SenderHistorySet(FieldBytes.readText(in), readHistory(in));
      case SETTING_RECEIVED -> new MetadataRecord.SettingReceived(ReceivedSetting.read(in));
      default -> null;
    };
  }

  private static SenderHistory readHistory(DataInput in) throws IOException {
    Optional<SenderStatus> status =
        in.readBoolean() ? Optional.of(ManagementBytes.readStatus(in)) : Optional.empty();
    List<SenderHistory.Outage> outages = new ArrayList<>();
    for (int left = FieldBytes.readCount(in, FieldBytes.LIST_ENTRIES_MAX); left > 0; left--) {
      outages.add(
          new SenderHistory.Outage(
              FieldBytes.readCode(in, Sender.State.values(), Sender.State::code),
              FieldBytes.readText(in),
              in.readLong(),
              in.readLong()));
    }
    return new SenderHistory(status, outages);
  }
}
