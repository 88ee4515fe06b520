package io.sluice.confignode.format;

import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderHistory;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsVersion;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The fields of the records about the management of senders: types 110 to 118. */
final class ManagementPayload {
  private static final int DIRECTIVE_SET = 110;
  private static final int DIRECTIVE_GONE = 111;
  private static final int SENDER_HISTORY_SET = 112;
  private static final int SETTING_RECEIVED = 113;
  private static final int RANKED_DIRECTIVE_SET = 114;
  private static final int VERSION_ADDED = 115;
  private static final int VERSIONS_GONE = 116;
  private static final int SETTING_ENDED = 117;
  private static final int SETTING_RESUMED = 118;

  private ManagementPayload() {}

  static int type(MetadataRecord.OfManagement record) {
    if (record instanceof MetadataRecord.DirectiveSet set) {
      return set.stored().rank() == 0 && !set.stored().scope().excludesLaterSenders()
          ? DIRECTIVE_SET
          : RANKED_DIRECTIVE_SET;
    } else if (record instanceof MetadataRecord.SettingReceived) {
      return SETTING_RECEIVED;
    } else if (record instanceof MetadataRecord.VersionAdded) {
      return VERSION_ADDED;
    } else if (record instanceof MetadataRecord.VersionsGone) {
      return VERSIONS_GONE;
    } else if (record instanceof MetadataRecord.SettingEnded) {
      return SETTING_ENDED;
    } else if (record instanceof MetadataRecord.SettingResumed) {
      return SETTING_RESUMED;
    }
    return record instanceof MetadataRecord.DirectiveGone ? DIRECTIVE_GONE : SENDER_HISTORY_SET;
  }

  static void write(DataOutput out, MetadataRecord.OfManagement record) throws IOException {
    if (record instanceof MetadataRecord.DirectiveSet set) {
      write(out, set.stored().scope());
      ManagementBytes.write(out, set.stored().directive());
      if (type(set) == RANKED_DIRECTIVE_SET) {
        out.writeLong(set.stored().rank());
        out.writeLong(set.stored().scope().knownAtMs());
      }
    } else if (record instanceof MetadataRecord.VersionAdded added) {
      write(out, added.version());
    } else if (record instanceof MetadataRecord.VersionsGone gone) {
      out.writeLong(gone.last());
    } else if (record instanceof MetadataRecord.SettingEnded ended) {
      FieldBytes.writeText(out, ended.key());
      out.writeLong(ended.version());
    } else if (record instanceof MetadataRecord.SettingResumed resumed) {
      FieldBytes.writeText(out, resumed.key());
    } else if (record instanceof MetadataRecord.DirectiveGone gone) {
      FieldBytes.writeText(out, gone.key());
    } else if (record instanceof MetadataRecord.SenderHistorySet set) {
      FieldBytes.writeText(out, set.sender());
      write(out, set.history());
    } else if (record instanceof MetadataRecord.SettingReceived set) {
      set.received().write(out);
    }
  }

  private static void write(DataOutput out, SenderScope scope) throws IOException {
    FieldBytes.writeText(out, scope.senders());
    FieldBytes.writeText(out, scope.pipe());
  }

  private static void write(DataOutput out, SettingsVersion version) throws IOException {
    out.writeLong(version.number());
    out.writeLong(version.id());
    FieldBytes.writeText(out, version.user());
    out.writeByte(version.action().code());
    write(out, version.scope());
    FieldBytes.writeTexts(out, version.attributes());
    out.writeLong(version.target());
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
      case DIRECTIVE_SET, RANKED_DIRECTIVE_SET ->
          new MetadataRecord.DirectiveSet(readDirective(in, type));
      case VERSION_ADDED -> new MetadataRecord.VersionAdded(readVersion(in));
      case VERSIONS_GONE -> new MetadataRecord.VersionsGone(in.readLong());
      case SETTING_ENDED -> new MetadataRecord.SettingEnded(FieldBytes.readText(in), in.readLong());
      case SETTING_RESUMED -> new MetadataRecord.SettingResumed(FieldBytes.readText(in));
      case DIRECTIVE_GONE -> new MetadataRecord.DirectiveGone(FieldBytes.readText(in));
      case SENDER_HISTORY_SET ->
          new MetadataRecord.SenderHistorySet(FieldBytes.readText(in), readHistory(in));
      case SETTING_RECEIVED -> new MetadataRecord.SettingReceived(ReceivedSetting.read(in));
      default -> null;
    };
  }

  private static StoredDirective readDirective(DataInput in, int type) throws IOException {
    SenderScope scope = readScope(in);
    Directive directive = ManagementBytes.readDirective(in);
    if (type == DIRECTIVE_SET) {
      return new StoredDirective(scope, directive);
    }
    long rank = in.readLong();
    return new StoredDirective(scope.knownAt(in.readLong()), directive, rank);
  }

  private static SenderScope readScope(DataInput in) throws IOException {
    return new SenderScope(FieldBytes.readText(in), FieldBytes.readText(in));
  }

  private static SettingsVersion readVersion(DataInput in) throws IOException {
    return new SettingsVersion(
        in.readLong(),
        in.readLong(),
        FieldBytes.readText(in),
        FieldBytes.readCode(in, SettingsVersion.Action.values(), SettingsVersion.Action::code),
        readScope(in),
        FieldBytes.readTexts(in),
        in.readLong());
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
