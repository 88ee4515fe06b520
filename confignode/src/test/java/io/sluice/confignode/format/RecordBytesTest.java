package io.sluice.confignode.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.backup.cost.BackupCost;
import io.sluice.common.backup.cost.BackupUsage;
import io.sluice.common.config.HostPort;
import io.sluice.common.continuous.LogPosition;
import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.continuous.ResultState;
import io.sluice.common.continuous.SkippedWindows;
import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.credential.Verifier;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.path.PathPattern;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.problem.WebhookFormat;
import io.sluice.common.rights.Grants;
import io.sluice.common.rights.Privilege;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.DeliveredDrop;
import io.sluice.common.sync.DropBytes;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.Linger;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.NamePattern;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.common.time.WeeklyHours;
import io.sluice.confignode.core.command.Images;
import io.sluice.confignode.core.metadata.Authority;
import io.sluice.confignode.core.metadata.BackupsImage;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.ContinuousQuery;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.Enrolment;
import io.sluice.confignode.core.metadata.Identity;
import io.sluice.confignode.core.metadata.JoinToken;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.PendingDrop;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.PipeProcedure;
import io.sluice.confignode.core.metadata.PipeSink;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.metadata.Revocation;
import io.sluice.confignode.core.metadata.SavedView;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderHistory;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsVersion;
import io.sluice.confignode.core.metadata.Silence;
import io.sluice.confignode.core.metadata.SinkOptions;
import io.sluice.confignode.core.metadata.SpaceQuota;
import io.sluice.confignode.core.metadata.StaleReplica;
import io.sluice.confignode.core.metadata.StoredDirective;
import io.sluice.confignode.core.metadata.Subject;
import io.sluice.confignode.core.metadata.Template;
import io.sluice.confignode.core.metadata.TemplatePath;
import io.sluice.confignode.core.metadata.User;
import io.sluice.confignode.core.metadata.UserRights;
import io.sluice.confignode.core.metadata.Webhook;
import io.sluice.confignode.core.metadata.WorkingHours;
import io.sluice.confignode.core.problem.DeviceProblems;
import io.sluice.confignode.core.problem.DeviceRoster;
import io.sluice.confignode.core.problem.Expectations;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The bytes as docs/formats/confignode-records.md describes them, held by golden files. */
class RecordBytesTest {
  private static final UUID ID = UUID.fromString("01234567-89ab-cdef-0123-456789abcdef");

  /** One of each kind. */
  private static final List<MetadataRecord> RECORDS =
      List.of(
          new MetadataRecord.ClusterFounded(
              new Identity(ID, "edge", 10_000, 1_700_000_000_000L, TimePrecision.MILLISECOND)),
          new MetadataRecord.ConfigNodeSet(
              new ConfigNodeMember(0, new HostPort("127.0.0.1", 10710), new HostPort("cn", 10720))),
          new MetadataRecord.DataNodeSet(
              new DataNodeMember(
                  1,
                  new HostPort("127.0.0.1", 6667),
                  new HostPort("127.0.0.1", 10730),
                  new HostPort("127.0.0.1", 10760))),
          new MetadataRecord.DatabaseSet(
              new Database("root.温度", 2, 1, List.of(0, 1), 1_700_000_000_001L)),
          new MetadataRecord.DatabaseGone("root.b"),
          new MetadataRecord.RegionSet(
              new Region(
                  1,
                  ID,
                  "root.a",
                  List.of(1),
                  1_700_000_000_002L,
                  Region.Phase.DRAINING,
                  new TreeSet<>(Set.of(1)))),
          new MetadataRecord.RegionGone(0),
          new MetadataRecord.PipeSinkSet(
              new PipeSink("demo", "IoTDB", "127.0.0.1", 6668, 1_700_000_000_003L)),
          new MetadataRecord.PipeSinkGone("old"),
          new MetadataRecord.PipeSet(
              new Pipe(
                  3,
                  "p",
                  "demo",
                  1_700_000_000_004L,
                  PipeScope.from(-5),
                  true,
                  Pipe.Status.RUNNING,
                  1L << 40)),
          new MetadataRecord.PipeGone(2, 9),
          new MetadataRecord.ProcedureSet(
              new PipeProcedure(
                  7,
                  PipeProcedure.Operation.START,
                  3,
                  "p",
                  Pipe.Status.STOP,
                  PipeProcedure.Step.UNDOING,
                  new TreeSet<>(Set.of(1, 2)),
                  new TreeSet<>(Set.of(1)),
                  1_700_000_000_005L)),
          new MetadataRecord.ProcedureGone(6),
          new MetadataRecord.CountersSet(3, 2, 3, 4, 8, 10, 20, 30));

  /** The kinds that came later: what was written before reads as it did. */
  private static final List<MetadataRecord> MEMBERSHIP =
      List.of(
          new MetadataRecord.RegionChangeSet(
              new RegionChange(
                  1,
                  RegionChange.Kind.MIGRATE,
                  2,
                  3,
                  RegionChange.Step.ADDING,
                  1_700_000_000_006L)),
          new MetadataRecord.RegionChangeSet(
              new RegionChange(
                  4,
                  RegionChange.Kind.REMOVE,
                  2,
                  RegionChange.NOBODY,
                  RegionChange.Step.REMOVING,
                  1_700_000_000_007L)),
          new MetadataRecord.RegionChangeGone(4),
          new MetadataRecord.StaleReplicaSet(new StaleReplica(ID, 5)),
          new MetadataRecord.StaleReplicaGone(new StaleReplica(ID, 6)),
          new MetadataRecord.NodeRemoving(1),
          new MetadataRecord.NodeGone(8));

  private static final List<MetadataRecord> SILENT =
      List.of(new MetadataRecord.NodesSilent(List.of(1, 7)));

  private static final List<MetadataRecord> BACKUPS =
      List.of(
          new MetadataRecord.BackupsSet(BackupsImage.EMPTY),
          new MetadataRecord.BackupsSet(
              new BackupsImage(
                  Optional.of(ID),
                  1,
                  3,
                  Optional.of(
                      new BackupsImage.Completed(
                          2, 1, 4, 5, ID, 6, 7, "damage", BackupCost.NONE, "", "")),
                  "failure")));

  /** What is kept of a password; the bytes are made up. */
  private static final Verifier VERIFIER =
      new Verifier(secret(16, 1), 60_000, secret(32, 2), secret(32, 3));

  private static final List<MetadataRecord> USERS =
      List.of(
          new MetadataRecord.UserSet(new User("root", VERIFIER)),
          new MetadataRecord.UserSet(new User("温", VERIFIER)),
          new MetadataRecord.UserGone("old"),
          new MetadataRecord.PipeSinkSet(
              new PipeSink(
                  "cloud",
                  "IoTDB",
                  "cloud.example.org",
                  6667,
                  1_700_000_000_008L,
                  new SinkOptions(
                      Optional.of(new SinkOptions.Login("edge", new PasswordKey(secret(32, 4)))),
                      1_000_000,
                      Compression.ZSTD))),
          new MetadataRecord.PipeSinkSet(
              new PipeSink(
                  "slow",
                  "IoTDB",
                  "::1",
                  6667,
                  1_700_000_000_009L,
                  new SinkOptions(Optional.empty(), 4_096, Compression.NONE))));

  private static final List<MetadataRecord> SINKS_WITH_TLS =
      List.of(
          new MetadataRecord.PipeSinkSet(
              new PipeSink(
                  "safe",
                  "IoTDB",
                  "cloud.example.org",
                  6667,
                  1_700_000_000_014L,
                  new SinkOptions(
                      Optional.empty(), 0, Compression.NONE, Optional.of("certs/cloud.pem")))),
          new MetadataRecord.PipeSinkSet(
              new PipeSink(
                  "own",
                  "IoTDB",
                  "::1",
                  6667,
                  1_700_000_000_015L,
                  new SinkOptions(Optional.empty(), 0, Compression.LZ4, Optional.of("")))));

  private static final List<MetadataRecord> RIGHTS =
      List.of(
          new MetadataRecord.UserSet(new User("ann", VERIFIER)),
          new MetadataRecord.RoleSet("reader", Grants.NONE),
          new MetadataRecord.RoleSet(
              "writer",
              Grants.NONE.with(
                  "root.温度.**", Set.of(Privilege.READ_TIMESERIES, Privilege.INSERT_TIMESERIES))),
          new MetadataRecord.UserRightsSet(
              "ann", UserRights.NONE.withRole("reader").withRole("writer")),
          new MetadataRecord.UserRightsSet(
              "old",
              new UserRights(
                  Grants.NONE
                      .with("root.**", Set.of(Privilege.LIST_USER))
                      .with("root.a", Set.of(Privilege.CREATE_DATABASE)),
                  new TreeSet<>())),
          new MetadataRecord.RoleGone("reader"));

  private static final List<MetadataRecord> TTL_RULES =
      List.of(
          new MetadataRecord.TtlRuleSet("root.a.**", 1_000),
          new MetadataRecord.TtlRuleGone("root.a.d"),
          new MetadataRecord.DatabaseTtlSet("root.a", 1_000, "root.*"));

  private static final List<MetadataRecord> TTLS =
      List.of(
          new MetadataRecord.DatabaseTtlSet("root.温度", 86_400_000, ""),
          new MetadataRecord.DatabaseTtlSet("root.gone", Database.NO_TTL, ""));

  private static final List<MetadataRecord> PARTINGS =
      List.of(
          new MetadataRecord.RegionSet(
              new Region(
                  2,
                  ID,
                  "root.c",
                  List.of(1),
                  1_700_000_000_010L,
                  Region.Phase.PENDING_DROP,
                  new TreeSet<>())),
          new MetadataRecord.RegionPendingDropSet(
              new PendingDrop(2, new TreeSet<>(Set.of(3L, 4L)), 86_400_000)),
          new MetadataRecord.RegionPendingDropSet(new PendingDrop(9, new TreeSet<>(Set.of(3L)), 0)),
          new MetadataRecord.RegionPendingDropGone(9));

  private static final List<MetadataRecord> SHARED_LOGS =
      List.of(
          new MetadataRecord.RegionSet(
              new Region(
                  5,
                  ID,
                  "",
                  List.of(2, 1),
                  1_700_000_000_011L,
                  Region.Phase.LIVE,
                  new TreeSet<>())),
          new MetadataRecord.RegionSet(
              new Region(
                  6,
                  new UUID(1, 6),
                  "root.温度",
                  List.of(2, 1),
                  1_700_000_000_012L,
                  Region.Phase.LIVE,
                  new TreeSet<>(),
                  5)));

  private static final List<MetadataRecord> TEMPLATES =
      List.of(
          new MetadataRecord.TemplateSet(
              new Template(
                  "车",
                  true,
                  List.of(
                      new Template.Measurement("speed", 4, 8, 1),
                      new Template.Measurement("`a.b`", 255, 0, 7)))),
          new MetadataRecord.TemplateSet(new Template("empty", false, List.of())),
          new MetadataRecord.TemplateGone("old"),
          new MetadataRecord.TemplatePathSet(new TemplatePath("root.温度.a", "车", 1L << 40)),
          new MetadataRecord.TemplatePathGone("root.b"));

  private static final List<MetadataRecord> CONTINUOUS_QUERIES =
      List.of(
          new MetadataRecord.ContinuousQuerySet(
              new ContinuousQuery(
                  "stündlich",
                  "CREATE CQ stündlich BEGIN SELECT s INTO root.b(s) FROM root.a END",
                  "+08:00",
                  "ann",
                  3_600_000,
                  7_200_000,
                  1_000,
                  true,
                  1L << 40,
                  1_700_000_000_013L)),
          new MetadataRecord.ContinuousQueryDue("stündlich", 1_700_003_600_013L),
          new MetadataRecord.ContinuousQueryGone("old"));

  private static final List<MetadataRecord> QUERY_PROGRESS =
      List.of(
          new MetadataRecord.ContinuousQueryProgressSet(
              "stündlich",
              new QueryProgress(
                  1_700_000_000_000L,
                  Map.of(new UUID(1, 2), new LogPosition(3, -4)),
                  List.of(new TimeRange(5, Long.MAX_VALUE)),
                  6,
                  "root.温.s",
                  ResultState.INHERITED)));

  private static final List<MetadataRecord> FUNCTIONS =
      List.of(
          new MetadataRecord.FunctionSet("SUMME", "org.example.Sum"),
          new MetadataRecord.FunctionGone("OLD"));

  private static final List<MetadataRecord> QUOTAS =
      List.of(
          new MetadataRecord.SpaceQuotaSet("root.a", new SpaceQuota(3, Long.MAX_VALUE, 1L << 40)));

  private static SecretBytes secret(int length, int value) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) value);
    return SecretBytes.of(bytes);
  }

  private static final List<MetadataRecord> SENDERS =
      List.of(
          new MetadataRecord.PipeSinkSet(
              new PipeSink(
                  "c",
                  "IoTDB",
                  "::1",
                  6667,
                  8,
                  new SinkOptions(
                      Optional.empty(),
                      0,
                      Compression.NONE,
                      Optional.of("ca.pem"),
                      new HeartbeatInterval(600),
                      Linger.NONE,
                      LinkAttributes.NONE))),
          new MetadataRecord.SenderSet(
              new Sender(
                  new Sender.Profile(new UUID(1, 2), "site17", "p", 3, 4, "root.s", 30),
                  new Sender.Peer("10.0.0.7", "edge", "CN=s", "0.3.0"),
                  Pipe.Status.STOP,
                  Sender.State.BEHIND,
                  "why",
                  new Sender.Activity(5, 6, 7, new Sender.Backlog(8, 9, 10)),
                  true)),
          new MetadataRecord.SenderGone("old/p"));

  private static final List<MetadataRecord> RECEIPTS =
      List.of(
          new MetadataRecord.ReceiptsAdded("s", 5, List.of(-1L, 2L)),
          new MetadataRecord.ReceiptsGone("t"));

  private static final List<MetadataRecord> DELIVERED_DROPS =
      List.of(
          new MetadataRecord.DropDelivered(
              new DeliveredDrop(
                  3, 4, ID, "root.a", 5, 6, new DropBytes(ByteBuffer.wrap(new byte[] {7, 8})))));

  private static final List<MetadataRecord> JOINS =
      List.of(
          new MetadataRecord.AuthoritySet(
              new Authority(Images.secret(4, 1), "pem", List.of("a", "b"))),
          new MetadataRecord.JoinTokenSet(
              new JoinToken("id", Images.secret(32, 2), "root", 5, 6, 3, 1, "site*", true)),
          new MetadataRecord.JoinTokenGone("old"),
          new MetadataRecord.EnrolmentSet(new Enrolment("site1", ID, "ab", Images.secret(32, 2))));

  private static final List<MetadataRecord> REVOCATIONS =
      List.of(new MetadataRecord.RevocationSet(new Revocation(ID, "a", "CN=a", 5)));

  private static final List<MetadataRecord> MANAGEMENT =
      List.of(
          new MetadataRecord.DirectiveSet(
              new StoredDirective(
                  new SenderScope("a*", "p"), new Directive.Setting(5, "u", "port", "1"))),
          new MetadataRecord.DirectiveGone("5/port"),
          new MetadataRecord.SenderHistorySet(
              "k",
              new SenderHistory(
                  Optional.of(
                      new SenderStatus("root.**", Map.of("port", "2"), Outcomes.NONE, 7, 8)),
                  List.of(new SenderHistory.Outage(Sender.State.SILENT, "c", 1, 2)))));

  private static final List<MetadataRecord> VERSIONS =
      List.of(
          new MetadataRecord.DirectiveSet(
              new StoredDirective(
                  new SenderScope("a", "", 8), new Directive.Setting(5, "u", "port", "1"), 3)),
          new MetadataRecord.SettingEnded("5/port/3", 2),
          new MetadataRecord.SettingResumed("5/port/3"),
          new MetadataRecord.SettingEnded("5/port/3", 4),
          new MetadataRecord.VersionAdded(
              new SettingsVersion(
                  4,
                  9,
                  "u",
                  SettingsVersion.Action.REVERT,
                  new SenderScope("a*", "p"),
                  List.of("port"),
                  1)),
          new MetadataRecord.VersionsGone(3));

  private static final List<MetadataRecord> RECEIVED =
      List.of(
          new MetadataRecord.SettingReceived(
              new ReceivedSetting(
                  "s",
                  new Directive.Setting(5, "u", "ttl", "v"),
                  List.of(PathPattern.parse("root.**")),
                  Map.of("root.**", 7L),
                  List.of("q"))));

  private static final List<MetadataRecord> BALANCE =
      List.of(
          new MetadataRecord.LogSplitSet(new LogSplit(5, new UUID(3, 4), List.of(6), false, 1_000)),
          new MetadataRecord.LogSplitSet(
              new LogSplit(7, new UUID(5, 6), List.of(8, 9), true, 2_000)),
          new MetadataRecord.LogSplitGone(7),
          new MetadataRecord.LogPinned(5, true),
          new MetadataRecord.DatabaseResizing("root.a", true));

  private static final Problem SILENT_EDGE =
      new Problem(
          new Subject(Subject.Kind.EDGE, "i", "n"), new Finding(ProblemCode.SILENT, "t"), 5);

  private static final List<MetadataRecord> PROBLEMS =
      List.of(
          new MetadataRecord.WebhookSet(
              new Webhook("w", WebhookFormat.SLACK, "u", "a", ProblemCode.Severity.WARNING, 1, 2)),
          new MetadataRecord.WebhookGone("v"),
          new MetadataRecord.SilenceSet(new Silence("s", new NamePattern("a*"), "CLOCK", 3, "u")),
          new MetadataRecord.SilenceGone("r"),
          new MetadataRecord.MemoSet(SILENT_EDGE),
          new MetadataRecord.MemoSet(new ProblemMemo.Notice("2:w", SILENT_EDGE, true, 6)),
          new MetadataRecord.MemoSet(new ProblemMemo.Flow("k", "d", 7, true, false)),
          new MetadataRecord.MemoGone("k"));

  private static final List<MetadataRecord> LIMITED_SILENCE =
      List.of(
          new MetadataRecord.SilenceSet(
              new Silence("s", new NamePattern("n"), "", 3, "u", List.of(SILENT_EDGE.id()))));

  private static final Problem STOPPED_DEVICE =
      new Problem(SILENT_EDGE.subject(), new Finding(ProblemCode.DEVICE_STOPPED, "t"), 5, "9");

  private static final ProblemMemo.Devices LISTED_DEVICES =
      new ProblemMemo.Devices(
          "k",
          List.of(new ProblemMemo.Devices.Node(2, 1, 3)),
          4,
          5,
          6,
          1,
          1,
          ByteBuffer.wrap(
              HexFormat.of()
                  .parseHex(
                      "789c6360606062e028cacf2fd14bd44b616060646640058cc52c4021461d642128cdce801d700031278c0d002dd103bd")));

  private static final List<MetadataRecord> WATCHED_DEVICES =
      List.of(
          new MetadataRecord.MemoSet(STOPPED_DEVICE),
          new MetadataRecord.MemoSet(new ProblemMemo.Notice("2:w", STOPPED_DEVICE, true, 6)),
          new MetadataRecord.MemoSet(new ProblemMemo.Ended(SILENT_EDGE, 7)),
          new MetadataRecord.MemoSet(LISTED_DEVICES),
          new MetadataRecord.WorkingHoursSet(
              new WorkingHours(
                  "h",
                  "s*",
                  List.of(PathPattern.parse("root.*.d")),
                  new WeeklyHours("mon-fri 06-22", ZoneId.of("Europe/Berlin")),
                  8,
                  9,
                  "u")),
          new MetadataRecord.WorkingHoursGone("g"));

  private static final List<MetadataRecord> SAVED_VIEWS =
      List.of(
          new MetadataRecord.SavedViewSet(
              new SavedView(
                  "Öfen",
                  "u",
                  true,
                  List.of("root.*.d.s"),
                  Map.of("range", "7d", "hold", "1h"),
                  8)),
          new MetadataRecord.SavedViewGone(new SavedView.Key("u", "old")));

  private static final Proposal PROPOSAL = new Proposal(ID, 5, 29, RECORDS);

  @Test
  void everyKindIsInTheExample() {
    Set<Class<?>> shown =
        Stream.of(
                RECORDS,
                MEMBERSHIP,
                SILENT,
                USERS,
                BACKUPS,
                RIGHTS,
                TTLS,
                TTL_RULES,
                PARTINGS,
                TEMPLATES,
                CONTINUOUS_QUERIES,
                FUNCTIONS,
                QUOTAS,
                SENDERS,
                RECEIPTS,
                DELIVERED_DROPS,
                REVOCATIONS,
                JOINS,
                MANAGEMENT,
                QUERY_PROGRESS,
                BALANCE,
                PROBLEMS,
                LIMITED_SILENCE,
                SAVED_VIEWS,
                WATCHED_DEVICES,
                RECEIVED,
                VERSIONS,
                List.of(new MetadataRecord.FeatureLevelSet(3)))
            .flatMap(List::stream)
            .map(MetadataRecord::getClass)
            .collect(Collectors.toSet());
    assertThat(
            Stream.of(MetadataRecord.class.getPermittedSubclasses())
                .flatMap(
                    kind ->
                        kind.isInterface()
                            ? Stream.of(kind.getPermittedSubclasses())
                            : Stream.<Class<?>>of(kind)))
        .allSatisfy(c -> assertThat(shown).contains(c));
  }

  @Test
  void aProposalIsTheGoldenBytes() throws IOException {
    assertThat(hex(PROPOSAL.toBytes())).isEqualTo(golden("proposal-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("proposal-v1.hex").replace("\n", ""));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(stored), "entry")).isEqualTo(PROPOSAL);
  }

  @Test
  void aSnapshotIsTheGoldenBytes() throws IOException {
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS);
    assertThat(hex(SnapshotBytes.of(image))).isEqualTo(golden("snapshot-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("snapshot-v1.hex").replace("\n", ""));
    assertThat(SnapshotBytes.read(stored, "snapshot")).isEqualTo(image);
  }

  @Test
  void recordsOfMembershipAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 30, MEMBERSHIP);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("membership-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("membership-v1.hex").replace("\n", ""));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(stored), "entry")).isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(MEMBERSHIP);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void aClusterWithAFinerPrecisionIsTheGoldenBytes() throws IOException {
    var founded =
        new MetadataRecord.ClusterFounded(
            new Identity(ID, "edge", 10, 7, TimePrecision.MICROSECOND));
    Proposal proposal = new Proposal(ID, 5, 30, List.of(founded));
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("precision-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
  }

  @Test
  void recordsOfQuotasAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 80, QUOTAS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("quotas-v1.hex"));
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(QUOTAS);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void recordsOfSilenceAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 33, SILENT);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("silent-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("silent-v1.hex").replace("\n", ""));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(stored), "entry")).isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(SILENT);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void recordsOfUsersAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 31, USERS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("users-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("users-v1.hex").replace("\n", ""));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(stored), "entry")).isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(USERS);
    // The promise to users of that release: they go on as they did.
    assertThat(image.users().rightsOf("温")).isEqualTo(UserRights.OF_EARLIER_USERS);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void sinksWithTlsAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 35, SINKS_WITH_TLS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("sinks-with-tls-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("sinks-with-tls-v1.hex").replace("\n", ""));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(stored), "entry")).isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(SINKS_WITH_TLS);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  /** Bug put back and seen: a snapshot without what users may do, who then may do all. */
  @Test
  void recordsOfRightsAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 34, RIGHTS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("rights-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("rights-v1.hex").replace("\n", ""));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(stored), "entry")).isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(RIGHTS);
    assertThat(image.users().rightsOf("ann").roles()).containsExactly("writer");
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void aMovedSinkKeepsItsReceivingCluster() throws IOException {
    PipeSink.Move move = new PipeSink.Move("new", 7, Optional.of(ID));
    List<MetadataRecord> moved =
        Stream.concat(RECORDS.stream(), SINKS_WITH_TLS.stream())
            .filter(MetadataRecord.PipeSinkSet.class::isInstance)
            .map(set -> ((MetadataRecord.PipeSinkSet) set).sink().moved(move))
            .<MetadataRecord>map(MetadataRecord.PipeSinkSet::new)
            .toList();
    Proposal proposal = new Proposal(ID, 5, 36, moved);
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
  }

  /** Bug put back and seen: a snapshot without TTLs. */
  @Test
  void recordsOfTtlsAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 32, TTLS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("ttls-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("ttls-v1.hex").replace("\n", ""));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(stored), "entry")).isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(TTLS);
    assertThat(image.databases().databases().get("root.温度").ttlMs()).isEqualTo(86_400_000);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  /** Bug put back and seen: a snapshot without what dropped databases' regions wait for. */
  @Test
  void recordsOfPartingRegionsAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 33, PARTINGS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("partings-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("partings-v1.hex").replace("\n", ""));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(stored), "entry")).isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(PARTINGS);
    assertThat(image.databases().regionsKeptFor(4)).hasSize(1);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  /** Bug put back and seen: a snapshot without the paths that templates are set on. */
  @Test
  void recordsOfTemplatesAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 34, TEMPLATES);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("templates-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("templates-v1.hex").replace("\n", ""));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(stored), "entry")).isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(TEMPLATES);
    assertThat(image.templates().paths()).hasSize(1);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  /** Bug put back and seen: a snapshot without continuous queries. */
  @Test
  void recordsOfContinuousQueriesAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 36, CONTINUOUS_QUERIES);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("continuous-queries-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("continuous-queries-v1.hex").replace("\n", ""));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(stored), "entry")).isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(CONTINUOUS_QUERIES);
    assertThat(image.continuousQueries().get("stündlich").dueAtMs()).isEqualTo(1_700_003_600_013L);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void theProgressOfAQueryIsTheGoldenBytesAndSurvivesSnapshots() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 40, QUERY_PROGRESS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("query-progress-v1.hex"));
    ClusterImage image =
        ClusterImage.EMPTY.replay(RECORDS).replay(CONTINUOUS_QUERIES).replay(QUERY_PROGRESS);
    assertThat(image.continuousQueries().get("stündlich").progress()).isPresent();
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void theResultStateOfAQueryIsTheGoldenBytesAndSurvivesSnapshots() throws IOException {
    var times = new TimeRange(5, 9);
    var state =
        new ResultState(
            ResultState.Stage.RUNNING,
            Map.of(new UUID(1, 2), new ResultState.Region("root.a", times, 3)),
            List.of(new ResultState.Departed("root.b", times, 10)),
            SkippedWindows.NONE.with(SkippedWindows.Cause.EXPIRED, "root.s.v", TimeSet.of(times)),
            List.of(PathPattern.parse("root.s.*")),
            Optional.of(new ResultState.Recomputation(times, /* force= */ true)));
    List<MetadataRecord> records =
        List.of(
            new MetadataRecord.ContinuousQueryProgressSet(
                "stündlich", QueryProgress.from(7).with(state)));
    assertThat(hex(new Proposal(ID, 5, 40, records).toBytes()))
        .isEqualTo(golden("query-state-v1.hex"));
    ClusterImage image =
        ClusterImage.EMPTY.replay(RECORDS).replay(CONTINUOUS_QUERIES).replay(records);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void versionsOfSettingsAreTheGoldenBytesAndSurviveSnapshots() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 40, VERSIONS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("setting-versions-v1.hex"));
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(VERSIONS);
    assertThat(image.management().past().former()).containsOnlyKeys("5/port/3");
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void aReceivedSettingIsTheGoldenBytesAndSurvivesSnapshots() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 40, RECEIVED);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("received-setting-v1.hex"));
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(RECEIVED);
    assertThat(image.management().received()).containsOnlyKeys("ttl");
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void recordsAboutProblemsAreTheGoldenBytesAndSurviveSnapshots() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 40, PROBLEMS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("problems-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(PROBLEMS);
    assertThat(image.problems().memos()).hasSize(3);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void aLimitedSilenceIsTheGoldenBytesAndSurvivesSnapshots() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 40, LIMITED_SILENCE);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("limited-silence-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(LIMITED_SILENCE);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void recordsOfTheBalancerAreTheGoldenBytesAndSurviveSnapshots() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 40, BALANCE);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("balance-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(SHARED_LOGS).replay(BALANCE);
    assertThat(image.balance().splits()).containsOnlyKeys(5);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void joinsAreTheGoldenBytesAndSurviveSnapshots() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 40, JOINS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("joins-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(JOINS);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void managementRecordsAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 40, MANAGEMENT);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("management-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
  }

  @Test
  void revocationsAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 40, REVOCATIONS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("revocations-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
  }

  @Test
  void deliveredDropsAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 39, DELIVERED_DROPS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("delivered-drops-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
  }

  @Test
  void receiptsAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 38, RECEIPTS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("receipts-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(RECEIPTS);
    assertThat(image.receipts()).hasSize(1);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void recordsOfSendersAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 38, SENDERS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("senders-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(SENDERS);
    assertThat(image.senders()).hasSize(1);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void sinkKeepsItsLingerAndItsOtherOptions() throws IOException {
    var options =
        new SinkOptions(
            Optional.empty(),
            0,
            Compression.NONE,
            Optional.of("ca.pem"),
            HeartbeatInterval.DEFAULT,
            new Linger(10_000),
            LinkAttributes.NONE);
    var sink = new PipeSink("s", "IoTDB", "::1", 6667, 1, options);
    Proposal proposal = new Proposal(ID, 5, 39, List.of(new MetadataRecord.PipeSinkSet(sink)));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
  }

  @Test
  void ttlRulesHaveTheDocumentedFields() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 38, TTL_RULES);
    assertThat(HexFormat.of().formatHex(proposal.toBytes()))
        .contains(
            "4601" + "00000009726f6f742e612e2a2a" + "00000000000003e8",
            "4701" + "00000008726f6f742e612e64",
            "4801" + "00000006726f6f742e61" + "00000000000003e8" + "00000006726f6f742e2a");
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
  }

  @Test
  void aSinkKeepsItsPasswordAlsoAfterAMove() throws IOException {
    var login =
        new SinkOptions.Login(
            "edge",
            new PasswordKey(SecretBytes.of(new byte[32])),
            Optional.of(SecretBytes.of(new byte[] {'p', 'w'})));
    var sink =
        new PipeSink(
            "s", "IoTDB", "::1", 6667, 1, new SinkOptions(Optional.of(login), 0, Compression.NONE));
    PipeSink moved = sink.moved(new PipeSink.Move("h", 1, Optional.of(new UUID(1, 2))));
    Proposal proposal =
        new Proposal(
            ID,
            5,
            39,
            List.of(new MetadataRecord.PipeSinkSet(sink), new MetadataRecord.PipeSinkSet(moved)));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
  }

  @Test
  void aSinkKeepsItsLinkAttributesWithAndWithoutOtherOptions() throws IOException {
    var link = new LinkAttributes(Map.of("priority", "root.a.**", "byte_budget", "5MB/day"));
    var plain = new PipeSink("s", "IoTDB", "::1", 6667, 1, SinkOptions.NONE.withLink(link));
    PipeSink moved =
        plain
            .with(new SinkOptions(Optional.empty(), 4_096, Compression.LZ4).withLink(link))
            .moved(new PipeSink.Move("h", 1, Optional.of(new UUID(1, 2))));
    Proposal proposal =
        new Proposal(
            ID,
            5,
            39,
            List.of(new MetadataRecord.PipeSinkSet(plain), new MetadataRecord.PipeSinkSet(moved)));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
  }

  @Test
  void recordsOfFunctionsAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 37, FUNCTIONS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("functions-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("functions-v1.hex").replace("\n", ""));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(stored), "entry")).isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(FUNCTIONS);
    assertThat(image.functions()).containsOnlyKeys("SUMME");
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  /** Bug put back and seen: a snapshot that gives each region a log of its own. */
  @Test
  void recordsOfSharedLogsAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 35, SHARED_LOGS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("shared-logs-v1.hex"));
    byte[] stored = HexFormat.of().parseHex(golden("shared-logs-v1.hex").replace("\n", ""));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(stored), "entry")).isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(SHARED_LOGS);
    assertThat(image.databases().regions().get(6).log()).isEqualTo(5);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void featureLevel2IsWrittenAsARecordThatVersion020Keeps() throws IOException {
    Proposal level = new Proposal(ID, 5, 35, List.of(new MetadataRecord.FeatureLevelSet(2)));
    Proposal rights =
        new Proposal(ID, 5, 35, List.of(new MetadataRecord.UserRightsSet("", UserRights.NONE)));
    assertThat(level.toBytes()).isEqualTo(rights.toBytes());
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(level.toBytes()), "entry")).isEqualTo(level);
  }

  @Test
  void featureLevelsAreTheGoldenBytesAndSurviveSnapshots() throws IOException {
    List<MetadataRecord> levels =
        List.of(new MetadataRecord.FeatureLevelSet(2), new MetadataRecord.FeatureLevelSet(3));
    assertThat(hex(new Proposal(ID, 5, 35, levels).toBytes()))
        .isEqualTo(golden("feature-levels-v1.hex"));
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS);
    for (MetadataRecord level : levels) {
      image = level.replayOn(image);
      assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
    }
    assertThat(levels.get(0).replayOn(image).featureLevel()).isEqualTo(3);
  }

  @Test
  void aFeatureLevelAboveTheSupportedOneStopsTheReader() {
    var next = new MetadataRecord.FeatureLevelSet(FeatureLevels.SUPPORTED + 1);
    byte[] bytes = new Proposal(ID, 5, 35, List.of(next)).toBytes();
    assertThatThrownBy(() -> Proposal.fromBytes(ByteBuffer.wrap(bytes), "entry"))
        .isInstanceOf(NewerFormatException.class)
        .hasMessageContaining("upgrade this ConfigNode");
  }

  @Test
  void everyChangedByteIsNoticed() {
    byte[] proposal = PROPOSAL.toBytes();
    byte[] snapshot = SnapshotBytes.of(ClusterImage.EMPTY.replay(RECORDS));
    for (int i = 0; i < proposal.length; i++) {
      byte[] corrupt = proposal.clone();
      corrupt[i] ^= 0x10;
      assertThatThrownBy(() -> Proposal.fromBytes(ByteBuffer.wrap(corrupt), "entry"))
          .as("byte %d", i)
          .isInstanceOf(IOException.class);
    }
    for (int i = 0; i < snapshot.length; i++) {
      byte[] corrupt = snapshot.clone();
      corrupt[i] ^= 0x10;
      assertThatThrownBy(() -> SnapshotBytes.read(corrupt, "snapshot"))
          .as("byte %d", i)
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void everyCutIsNoticed() {
    byte[] snapshot = SnapshotBytes.of(ClusterImage.EMPTY.replay(RECORDS));
    for (int length = 0; length < snapshot.length; length++) {
      byte[] cut = java.util.Arrays.copyOf(snapshot, length);
      assertThatThrownBy(() -> SnapshotBytes.read(cut, "raft/sm/snapshot.1_9"))
          .isInstanceOf(CorruptRecordException.class)
          .hasMessageContaining("raft/sm/snapshot.1_9");
    }
  }

  @Test
  void aNewerVersionIsAnotherErrorThanDamage() {
    byte[] snapshot = SnapshotBytes.of(ClusterImage.EMPTY);
    snapshot[4] = 2;
    ByteBuffer.wrap(snapshot).putInt(9, RecordFrame.crc32c(snapshot, 0, 9));
    assertThatThrownBy(() -> SnapshotBytes.read(snapshot, "snapshot"))
        .isInstanceOf(NewerFormatException.class);
  }

  private static String hex(byte[] bytes) {
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < bytes.length; i += 32) {
      lines.append(HexFormat.of().formatHex(bytes, i, Math.min(i + 32, bytes.length))).append('\n');
    }
    return lines.toString();
  }

  private static String golden(String name) throws IOException {
    try (InputStream in = RecordBytesTest.class.getResourceAsStream("/golden/" + name)) {
      return in == null ? "no golden file " + name : new String(in.readAllBytes());
    }
  }

  @Test
  void recordsOfBackupsAreTheGoldenBytes() throws IOException {
    assertThat(hex(new Proposal(ID, 5, 33, BACKUPS).toBytes())).isEqualTo(golden("backups-v1.hex"));
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(BACKUPS);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void theCostOfABackupIsTheGoldenBytes() throws IOException {
    var cost = new BackupCost(new BackupUsage(8, 9, 10, 11), new BackupUsage(12, 13, 14, 15), 16);
    var last = new BackupsImage.Completed(2, 1, 4, 5, ID, 6, 7, "", cost, "t", "DataNode 1");
    var set =
        new MetadataRecord.BackupsSet(
            new BackupsImage(Optional.empty(), 1, 3, Optional.of(last), "failure"));
    var proposal = new Proposal(ID, 6, 33, List.of(set));
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("backup-cost-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
  }

  @Test
  void recordsOfSavedViewsAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 33, SAVED_VIEWS);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("saved-views-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(SAVED_VIEWS);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);
  }

  @Test
  void recordsOfWatchedDevicesAreTheGoldenBytes() throws IOException {
    Proposal proposal = new Proposal(ID, 5, 34, WATCHED_DEVICES);
    assertThat(hex(proposal.toBytes())).isEqualTo(golden("watched-devices-v1.hex"));
    assertThat(Proposal.fromBytes(ByteBuffer.wrap(proposal.toBytes()), "entry"))
        .isEqualTo(proposal);
    ClusterImage image = ClusterImage.EMPTY.replay(RECORDS).replay(WATCHED_DEVICES);
    assertThat(SnapshotBytes.read(SnapshotBytes.of(image), "snapshot")).isEqualTo(image);

    var roster = new DeviceRoster("k");
    roster.restore(LISTED_DEVICES);
    assertThat(
            new DeviceProblems(roster)
                .rows(new Expectations(PathPrefix.NONE, List.of(), 4), true, 10))
        .containsExactly(
            new DeviceProblems.Row("root.a.d", "DELIVERING", 7, null, 4, Optional.empty()),
            new DeviceProblems.Row(
                "root.a.d.s", "STOPPED", 8, "only bad quality", 300_000, Optional.empty()));
  }
}
