package io.sluice.confignode.format;

import io.sluice.common.time.TimePrecision;
import io.sluice.confignode.core.metadata.Identity;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.SpaceQuota;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** The fields of each record type, in order. Big-endian. A type's number is never used twice. */
final class RecordPayload {
  /** Version all types are written with. */
  static final int VERSION = 1;

  private static final int CLUSTER_FOUNDED = 1;
  private static final int CLUSTER_FOUNDED_WITH_PRECISION = 86;
  private static final int CONFIG_NODE_SET = 2;
  private static final int DATA_NODE_SET = 3;
  private static final int DATABASE_SET = 4;
  private static final int DATABASE_GONE = 5;
  private static final int REGION_SET = 6;
  private static final int REGION_GONE = 7;
  static final int PIPE_SINK_SET = 8;
  private static final int PIPE_SINK_GONE = 9;
  private static final int PIPE_GONE = 11;
  private static final int PROCEDURE_SET = 12;
  private static final int PROCEDURE_GONE = 13;
  private static final int COUNTERS_SET = 14;
  private static final int DATABASE_TTL_SET = 15;
  private static final int TTL_RULE_SET = 70;
  private static final int TTL_RULE_GONE = 71;
  private static final int DATABASE_TTL_SET_WITH_SOURCE = 72;
  private static final int REGION_IN_SHARED_LOG_SET = 27;
  private static final int FUNCTION_SET = 47;
  private static final int FUNCTION_GONE = 48;
  private static final int SPACE_QUOTA_SET = 80;

  private RecordPayload() {}

  static int typeOf(MetadataRecord record) {
    if (record instanceof MetadataRecord.ClusterFounded founded) {
      return founded.identity().precision() == TimePrecision.MILLISECOND
          ? CLUSTER_FOUNDED
          : CLUSTER_FOUNDED_WITH_PRECISION;
    } else if (record instanceof MetadataRecord.FeatureLevelSet set) {
      return FeatureLevelPayload.type(set);
    } else if (record instanceof MetadataRecord.ConfigNodeSet) {
      return CONFIG_NODE_SET;
    } else if (record instanceof MetadataRecord.DataNodeSet) {
      return DATA_NODE_SET;
    } else if (record instanceof MetadataRecord.DatabaseSet) {
      return DATABASE_SET;
    } else if (record instanceof MetadataRecord.DatabaseTtlSet set) {
      return set.source().isEmpty() ? DATABASE_TTL_SET : DATABASE_TTL_SET_WITH_SOURCE;
    } else if (record instanceof MetadataRecord.TtlRuleSet) {
      return TTL_RULE_SET;
    } else if (record instanceof MetadataRecord.TtlRuleGone) {
      return TTL_RULE_GONE;
    } else if (record instanceof MetadataRecord.DatabaseGone) {
      return DATABASE_GONE;
    } else if (record instanceof MetadataRecord.RegionSet set) {
      return set.region().log() == Region.OWN_LOG ? REGION_SET : REGION_IN_SHARED_LOG_SET;
    } else if (record instanceof MetadataRecord.RegionGone) {
      return REGION_GONE;
    } else if (record instanceof MetadataRecord.PipeSinkSet set) {
      if (!set.sink().options().link().isEmpty()) {
        return LinkSinkPayload.PIPE_SINK_WITH_LINK_SET;
      }
      return set.sink().receiverCluster().isPresent()
          ? MovedSinkPayload.MOVED_PIPE_SINK_SET
          : SinkPayload.type(set.sink());
    } else if (record instanceof MetadataRecord.PipeSinkGone) {
      return PIPE_SINK_GONE;
    } else if (record instanceof MetadataRecord.PipeSet set) {
      return PipePayload.type(set.pipe());
    } else if (record instanceof MetadataRecord.PipeGone) {
      return PIPE_GONE;
    } else if (record instanceof MetadataRecord.ProcedureSet) {
      return PROCEDURE_SET;
    } else if (record instanceof MetadataRecord.ProcedureGone) {
      return PROCEDURE_GONE;
    } else if (record instanceof MetadataRecord.CountersSet) {
      return COUNTERS_SET;
    } else if (record instanceof MetadataRecord.RegionChangeSet) {
      return MembershipPayload.REGION_CHANGE_SET;
    } else if (record instanceof MetadataRecord.RegionChangeGone) {
      return MembershipPayload.REGION_CHANGE_GONE;
    } else if (record instanceof MetadataRecord.StaleReplicaSet) {
      return MembershipPayload.STALE_REPLICA_SET;
    } else if (record instanceof MetadataRecord.StaleReplicaGone) {
      return MembershipPayload.STALE_REPLICA_GONE;
    } else if (record instanceof MetadataRecord.NodeRemoving) {
      return MembershipPayload.NODE_REMOVING;
    } else if (record instanceof MetadataRecord.NodeGone) {
      return MembershipPayload.NODE_GONE;
    } else if (record instanceof MetadataRecord.NodesSilent) {
      return MembershipPayload.NODES_SILENT;
    } else if (record instanceof MetadataRecord.RegionPendingDropSet) {
      return PendingDropPayload.REGION_PARTING_SET;
    } else if (record instanceof MetadataRecord.RegionPendingDropGone) {
      return PendingDropPayload.REGION_PARTING_GONE;
    } else if (record instanceof MetadataRecord.DropDelivered) {
      return PendingDropPayload.DROP_DELIVERED;
    } else if (record instanceof MetadataRecord.UserSet) {
      return UserPayload.USER_SET;
    } else if (record instanceof MetadataRecord.UserGone) {
      return UserPayload.USER_GONE;
    } else if (record instanceof MetadataRecord.TemplateSet) {
      return TemplatePayload.TEMPLATE_SET;
    } else if (record instanceof MetadataRecord.TemplateGone) {
      return TemplatePayload.TEMPLATE_GONE;
    } else if (record instanceof MetadataRecord.TemplatePathSet) {
      return TemplatePayload.TEMPLATE_PATH_SET;
    } else if (record instanceof MetadataRecord.TemplatePathGone) {
      return TemplatePayload.TEMPLATE_PATH_GONE;
    } else if (record instanceof MetadataRecord.ContinuousQuerySet) {
      return ContinuousQueryPayload.CONTINUOUS_QUERY_SET;
    } else if (record instanceof MetadataRecord.ContinuousQueryGone) {
      return ContinuousQueryPayload.CONTINUOUS_QUERY_GONE;
    } else if (record instanceof MetadataRecord.ContinuousQueryDue) {
      return ContinuousQueryPayload.CONTINUOUS_QUERY_DUE;
    } else if (record instanceof MetadataRecord.ContinuousQueryProgressSet set) {
      return set.progress().hasResultState()
          ? ContinuousQueryPayload.CONTINUOUS_QUERY_STATE_SET
          : ContinuousQueryPayload.CONTINUOUS_QUERY_PROGRESS_SET;
    } else if (record instanceof MetadataRecord.FunctionSet) {
      return FUNCTION_SET;
    } else if (record instanceof MetadataRecord.FunctionGone) {
      return FUNCTION_GONE;
    } else if (record instanceof MetadataRecord.SpaceQuotaSet) {
      return SPACE_QUOTA_SET;
    } else if (record instanceof MetadataRecord.SenderSet) {
      return SenderPayload.SENDER_SET;
    } else if (record instanceof MetadataRecord.SenderGone) {
      return SenderPayload.SENDER_GONE;
    } else if (record instanceof MetadataRecord.RevocationSet) {
      return SenderPayload.REVOCATION_SET;
    } else if (record instanceof MetadataRecord.ReceiptsAdded) {
      return ReceiptsPayload.RECEIPTS_ADDED;
    } else if (record instanceof MetadataRecord.ReceiptsGone) {
      return ReceiptsPayload.RECEIPTS_GONE;
    } else if (record instanceof MetadataRecord.UserRightsSet) {
      return UserPayload.USER_RIGHTS_SET;
    } else if (record instanceof MetadataRecord.RoleSet) {
      return UserPayload.ROLE_SET;
    } else if (record instanceof MetadataRecord.RoleGone) {
      return UserPayload.ROLE_GONE;
    } else if (record instanceof MetadataRecord.OfJoins joins) {
      return JoinPayload.type(joins);
    } else if (record instanceof MetadataRecord.OfManagement management) {
      return ManagementPayload.type(management);
    } else if (record instanceof MetadataRecord.OfProblems problems) {
      return ProblemPayload.type(problems);
    } else if (record instanceof MetadataRecord.OfSavedViews views) {
      return SavedViewPayload.type(views);
    } else if (record instanceof MetadataRecord.OfBalance balance) {
      return BalancePayload.type(balance);
    } else if (record instanceof MetadataRecord.BackupsSet set) {
      return BackupsPayload.type(set.backups());
    }
    throw new IllegalStateException("no type number for " + record.getClass().getName());
  }

  static void write(DataOutput out, MetadataRecord record) throws IOException {
    if (record instanceof MetadataRecord.ClusterFounded founded) {
      Identity identity = founded.identity();
      FieldBytes.writeUuid(out, identity.clusterId());
      FieldBytes.writeText(out, identity.clusterName());
      out.writeInt(identity.seriesSlotNum());
      out.writeLong(identity.foundedAtMs());
      if (typeOf(record) == CLUSTER_FOUNDED_WITH_PRECISION) {
        out.writeByte(identity.precision().code());
      }
    } else if (record instanceof MetadataRecord.FeatureLevelSet set) {
      FeatureLevelPayload.write(out, set);
    } else if (record instanceof MetadataRecord.ConfigNodeSet set) {
      FieldBytes.write(out, set.node());
    } else if (record instanceof MetadataRecord.DataNodeSet set) {
      FieldBytes.write(out, set.node());
    } else if (record instanceof MetadataRecord.DatabaseSet set) {
      FieldBytes.write(out, set.database());
    } else if (record instanceof MetadataRecord.DatabaseTtlSet set) {
      FieldBytes.writeText(out, set.database());
      out.writeLong(set.ttlMs());
      if (!set.source().isEmpty()) {
        FieldBytes.writeText(out, set.source());
      }
    } else if (record instanceof MetadataRecord.TtlRuleSet set) {
      FieldBytes.writeText(out, set.path());
      out.writeLong(set.ttlMs());
    } else if (record instanceof MetadataRecord.TtlRuleGone gone) {
      FieldBytes.writeText(out, gone.path());
    } else if (record instanceof MetadataRecord.DatabaseGone gone) {
      FieldBytes.writeText(out, gone.name());
    } else if (record instanceof MetadataRecord.RegionSet set) {
      FieldBytes.write(out, set.region());
    } else if (record instanceof MetadataRecord.RegionGone gone) {
      out.writeInt(gone.regionId());
    } else if (record instanceof MetadataRecord.PipeSinkSet set
        && !set.sink().options().link().isEmpty()) {
      LinkSinkPayload.write(out, set.sink());
    } else if (record instanceof MetadataRecord.PipeSinkSet set
        && set.sink().receiverCluster().isPresent()) {
      MovedSinkPayload.write(out, set.sink());
    } else if (record instanceof MetadataRecord.PipeSinkSet set) {
      SinkPayload.write(out, set.sink());
    } else if (record instanceof MetadataRecord.PipeSinkGone gone) {
      FieldBytes.writeText(out, gone.name());
    } else if (record instanceof MetadataRecord.PipeSet set) {
      PipePayload.write(out, set.pipe());
    } else if (record instanceof MetadataRecord.PipeGone gone) {
      out.writeLong(gone.number());
      out.writeLong(gone.atVersion());
    } else if (record instanceof MetadataRecord.ProcedureSet set) {
      FieldBytes.write(out, set.procedure());
    } else if (record instanceof MetadataRecord.ProcedureGone gone) {
      out.writeLong(gone.id());
    } else if (record instanceof MetadataRecord.CountersSet counters) {
      write(out, counters);
    } else if (record instanceof MetadataRecord.RegionChangeSet set) {
      MembershipPayload.write(out, set.change());
    } else if (record instanceof MetadataRecord.RegionChangeGone gone) {
      out.writeInt(gone.regionId());
    } else if (record instanceof MetadataRecord.StaleReplicaSet set) {
      MembershipPayload.write(out, set.stale());
    } else if (record instanceof MetadataRecord.StaleReplicaGone gone) {
      MembershipPayload.write(out, gone.stale());
    } else if (record instanceof MetadataRecord.NodeRemoving removing) {
      out.writeInt(removing.id());
    } else if (record instanceof MetadataRecord.NodeGone gone) {
      out.writeInt(gone.id());
    } else if (record instanceof MetadataRecord.NodesSilent silent) {
      FieldBytes.writeInts(out, silent.ids());
    } else if (record instanceof MetadataRecord.RegionPendingDropSet set) {
      PendingDropPayload.write(out, set.pendingDrop());
    } else if (record instanceof MetadataRecord.DropDelivered delivered) {
      PendingDropPayload.write(out, delivered.drop());
    } else if (record instanceof MetadataRecord.RegionPendingDropGone gone) {
      out.writeInt(gone.regionId());
    } else if (record instanceof MetadataRecord.UserSet set) {
      UserPayload.write(out, set.user());
    } else if (record instanceof MetadataRecord.UserGone gone) {
      FieldBytes.writeText(out, gone.name());
    } else if (record instanceof MetadataRecord.ContinuousQuerySet set) {
      ContinuousQueryPayload.write(out, set.query());
    } else if (record instanceof MetadataRecord.ContinuousQueryGone gone) {
      FieldBytes.writeText(out, gone.name());
    } else if (record instanceof MetadataRecord.ContinuousQueryDue due) {
      FieldBytes.writeText(out, due.name());
      out.writeLong(due.atMs());
    } else if (record instanceof MetadataRecord.ContinuousQueryProgressSet set) {
      FieldBytes.writeText(out, set.name());
      out.write(set.progress().toBytes());
    } else if (record instanceof MetadataRecord.FunctionSet set) {
      FieldBytes.writeText(out, set.name());
      FieldBytes.writeText(out, set.className());
    } else if (record instanceof MetadataRecord.FunctionGone gone) {
      FieldBytes.writeText(out, gone.name());
    } else if (record instanceof MetadataRecord.SpaceQuotaSet set) {
      FieldBytes.writeText(out, set.database());
      out.writeLong(set.quota().devices());
      out.writeLong(set.quota().series());
      out.writeLong(set.quota().diskBytes());
    } else if (record instanceof MetadataRecord.RevocationSet set) {
      SenderPayload.write(out, set.revocation());
    } else if (record instanceof MetadataRecord.SenderSet set) {
      SenderPayload.write(out, set.sender());
    } else if (record instanceof MetadataRecord.SenderGone gone) {
      FieldBytes.writeText(out, gone.key());
    } else if (record instanceof MetadataRecord.ReceiptsAdded added) {
      ReceiptsPayload.write(out, added);
    } else if (record instanceof MetadataRecord.ReceiptsGone gone) {
      FieldBytes.writeText(out, gone.stream());
    } else if (record instanceof MetadataRecord.TemplateSet set) {
      TemplatePayload.write(out, set.template());
    } else if (record instanceof MetadataRecord.TemplateGone gone) {
      FieldBytes.writeText(out, gone.name());
    } else if (record instanceof MetadataRecord.TemplatePathSet set) {
      TemplatePayload.write(out, set.path());
    } else if (record instanceof MetadataRecord.TemplatePathGone gone) {
      FieldBytes.writeText(out, gone.path());
    } else if (record instanceof MetadataRecord.UserRightsSet set) {
      FieldBytes.writeText(out, set.user());
      UserPayload.write(out, set.rights());
    } else if (record instanceof MetadataRecord.RoleSet set) {
      FieldBytes.writeText(out, set.name());
      UserPayload.write(out, set.grants());
    } else if (record instanceof MetadataRecord.OfJoins joins) {
      JoinPayload.write(out, joins);
    } else if (record instanceof MetadataRecord.OfManagement management) {
      ManagementPayload.write(out, management);
    } else if (record instanceof MetadataRecord.OfProblems problems) {
      ProblemPayload.write(out, problems);
    } else if (record instanceof MetadataRecord.OfSavedViews views) {
      SavedViewPayload.write(out, views);
    } else if (record instanceof MetadataRecord.OfBalance balance) {
      BalancePayload.write(out, balance);
    } else if (record instanceof MetadataRecord.BackupsSet set) {
      BackupsPayload.write(out, set.backups());
    } else if (record instanceof MetadataRecord.RoleGone gone) {
      FieldBytes.writeText(out, gone.name());
    } else {
      throw new IllegalStateException("no payload for " + record.getClass().getName());
    }
  }

  private static void write(DataOutput out, MetadataRecord.CountersSet counters)
      throws IOException {
    out.writeInt(counters.nextNodeId());
    out.writeInt(counters.nextRegionId());
    out.writeLong(counters.nextGeneration());
    out.writeLong(counters.nextPipeNumber());
    out.writeLong(counters.nextProcedureId());
    out.writeLong(counters.pipeTableVersion());
    out.writeLong(counters.catalogVersion());
    out.writeLong(counters.revision());
  }

  static MetadataRecord read(DataInput in, int type) throws IOException {
    return switch (type) {
      case CLUSTER_FOUNDED, CLUSTER_FOUNDED_WITH_PRECISION ->
          new MetadataRecord.ClusterFounded(
              new Identity(
                  FieldBytes.readUuid(in),
                  FieldBytes.readText(in),
                  in.readInt(),
                  in.readLong(),
                  type == CLUSTER_FOUNDED ? TimePrecision.MILLISECOND : readPrecision(in)));
      case FeatureLevelPayload.FEATURE_LEVEL_SET -> FeatureLevelPayload.read(in);
      case UserPayload.USER_RIGHTS_SET ->
          FeatureLevelPayload.levelOr(UserPayload.readOrNull(in, type));
      case CONFIG_NODE_SET -> new MetadataRecord.ConfigNodeSet(FieldBytes.readConfigNode(in));
      case DATA_NODE_SET -> new MetadataRecord.DataNodeSet(FieldBytes.readDataNode(in));
      case DATABASE_SET -> new MetadataRecord.DatabaseSet(FieldBytes.readDatabase(in));
      case TTL_RULE_SET -> new MetadataRecord.TtlRuleSet(FieldBytes.readText(in), in.readLong());
      case TTL_RULE_GONE -> new MetadataRecord.TtlRuleGone(FieldBytes.readText(in));
      case DATABASE_TTL_SET ->
          new MetadataRecord.DatabaseTtlSet(FieldBytes.readText(in), in.readLong(), "");
      case DATABASE_TTL_SET_WITH_SOURCE ->
          new MetadataRecord.DatabaseTtlSet(
              FieldBytes.readText(in), in.readLong(), FieldBytes.readText(in));
      case FUNCTION_SET ->
          new MetadataRecord.FunctionSet(FieldBytes.readText(in), FieldBytes.readText(in));
      case FUNCTION_GONE -> new MetadataRecord.FunctionGone(FieldBytes.readText(in));
      case SPACE_QUOTA_SET ->
          new MetadataRecord.SpaceQuotaSet(
              FieldBytes.readText(in), new SpaceQuota(in.readLong(), in.readLong(), in.readLong()));
      case ReceiptsPayload.RECEIPTS_ADDED -> ReceiptsPayload.read(in);
      case ReceiptsPayload.RECEIPTS_GONE ->
          new MetadataRecord.ReceiptsGone(FieldBytes.readText(in));
      case SenderPayload.SENDER_SET -> new MetadataRecord.SenderSet(SenderPayload.read(in));
      case SenderPayload.REVOCATION_SET ->
          new MetadataRecord.RevocationSet(SenderPayload.readRevocation(in));
      case SenderPayload.SENDER_GONE -> new MetadataRecord.SenderGone(FieldBytes.readText(in));
      case DATABASE_GONE -> new MetadataRecord.DatabaseGone(FieldBytes.readText(in));
      case REGION_SET -> new MetadataRecord.RegionSet(FieldBytes.readRegion(in, false));
      case REGION_IN_SHARED_LOG_SET ->
          new MetadataRecord.RegionSet(FieldBytes.readRegion(in, true));
      case REGION_GONE -> new MetadataRecord.RegionGone(in.readInt());
      case PIPE_SINK_SET,
          SinkPayload.PIPE_SINK_WITH_OPTIONS_SET,
          SinkPayload.PIPE_SINK_WITH_TLS_SET,
          SinkPayload.PIPE_SINK_WITH_LINGER_SET,
          SinkPayload.PIPE_SINK_WITH_PASSWORD_SET,
          SinkPayload.PIPE_SINK_WITH_HEARTBEAT_SET ->
          new MetadataRecord.PipeSinkSet(SinkPayload.read(in, type));
      case LinkSinkPayload.PIPE_SINK_WITH_LINK_SET ->
          new MetadataRecord.PipeSinkSet(LinkSinkPayload.read(in));
      case MovedSinkPayload.MOVED_PIPE_SINK_SET ->
          new MetadataRecord.PipeSinkSet(MovedSinkPayload.read(in));
      case PIPE_SINK_GONE -> new MetadataRecord.PipeSinkGone(FieldBytes.readText(in));
      case PipePayload.PIPE_SET, PipePayload.PIPE_WITH_SCOPE_SET, PipePayload.PIPE_WITH_GAPS_SET ->
          new MetadataRecord.PipeSet(PipePayload.read(in, type));
      case PIPE_GONE -> new MetadataRecord.PipeGone(in.readLong(), in.readLong());
      case PROCEDURE_SET -> new MetadataRecord.ProcedureSet(FieldBytes.readProcedure(in));
      case PROCEDURE_GONE -> new MetadataRecord.ProcedureGone(in.readLong());
      case COUNTERS_SET ->
          new MetadataRecord.CountersSet(
              in.readInt(),
              in.readInt(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readLong());
      case BackupsPayload.BACKUPS_SET, BackupsPayload.BACKUPS_WITH_COST_SET ->
          new MetadataRecord.BackupsSet(BackupsPayload.read(type, in));
      default -> {
        MetadataRecord record = MembershipPayload.readOrNull(in, type);
        record = record == null ? PendingDropPayload.readOrNull(in, type) : record;
        record = record == null ? UserPayload.readOrNull(in, type) : record;
        record = record == null ? JoinPayload.readOrNull(in, type) : record;
        record = record == null ? ManagementPayload.readOrNull(in, type) : record;
        record = record == null ? ProblemPayload.readOrNull(in, type) : record;
        record = record == null ? SavedViewPayload.readOrNull(in, type) : record;
        record = record == null ? BalancePayload.readOrNull(in, type) : record;
        record = record == null ? TemplatePayload.readOrNull(in, type) : record;
        record = record == null ? ContinuousQueryPayload.readOrNull(in, type) : record;
        if (record == null) {
          throw new NewerFormatException("record type " + type + " is of a newer release");
        }
        yield record;
      }
    };
  }

  private static TimePrecision readPrecision(DataInput in) throws IOException {
    int code = in.readUnsignedByte();
    return TimePrecision.ofCode(code)
        .orElseThrow(() -> new IOException("unknown timestamp precision " + code));
  }
}
