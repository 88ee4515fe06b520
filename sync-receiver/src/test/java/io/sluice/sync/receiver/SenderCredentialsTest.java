package io.sluice.sync.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.Unpooled;
import io.sluice.common.config.UserRequirement;
import io.sluice.common.credential.Challenge;
import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.SaltedKey;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.credential.Verifier;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.DropContent;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.sync.repair.RowsPart;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeRange;
import io.sluice.sync.receiver.port.CorruptFiles;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.FakeTargetCluster;
import io.sluice.sync.receiver.port.SenderUsers;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.config.SinkCredentials;
import io.sluice.sync.sender.config.SinkTerms;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.net.ReceiverQuestions;
import io.sluice.sync.sender.port.FakeSourceRegion;
import io.sluice.sync.sender.port.FakeSourceRegions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Senders that name a user, and receivers that ask for one. */
@Tag("security")
class SenderCredentialsTest {
  private static final SyncSenderOptions FAST =
      new SyncSenderOptions(2, 5, 50, 200, 5_000, 5_000, 10_000, 4, 1, 1, 60_000);
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path folder;
  private final FakeSourceRegions regions = new FakeSourceRegions();
  private final FakeTargetCluster cluster = new FakeTargetCluster(1);
  private final FakeUsers users = new FakeUsers();
  private final List<AutoCloseable> toClose = new ArrayList<>();

  private static final class FakeUsers implements SenderUsers {
    final Map<String, Verifier> verifiers = new ConcurrentHashMap<>();
    final Set<Act> lacking = ConcurrentHashMap.newKeySet();
    final Map<Act, String> deniedDevices = new ConcurrentHashMap<>();
    volatile boolean required;
    volatile long waitMs;

    void set(String user, String password) {
      verifiers.put(user, Verifier.of(PasswordKey.of(user, password), new SecureRandom()));
    }

    @Override
    public Optional<UserRequirement> requirement() {
      return required ? Optional.of(UserRequirement.CONFIGURED) : Optional.empty();
    }

    @Override
    public Optional<Verifier> verifier(String user) {
      return Optional.ofNullable(verifiers.get(user));
    }

    @Override
    public boolean holds(String user, Verifier verifier) {
      return verifier.equals(verifiers.get(user));
    }

    @Override
    public Optional<String> lacks(String user, String database, Act act) {
      return lacking.contains(act) ? Optional.of(act + " on " + database) : Optional.empty();
    }

    @Override
    public Optional<String> lacks(String user, DeviceSeries series, Act act) {
      return series.device().equals(deniedDevices.get(act))
          ? Optional.of(act + " on " + series.device())
          : Optional.empty();
    }

    @Override
    public long waitMs(String user, String address) {
      return waitMs;
    }

    @Override
    public void proved(String user, String address, boolean right) {
      // the brake has tests of its own
    }
  }

  @AfterEach
  void closeAll() throws Exception {
    for (int i = toClose.size() - 1; i >= 0; i--) {
      toClose.get(i).close();
    }
  }

  private ReceiverServer receiver() throws Exception {
    ReceiverServer server =
        new ReceiverServer(
            ReceiverServer.OPTIONS, "127.0.0.1", folder.resolve("staging"), cluster, users);
    toClose.add(server);
    return server;
  }

  private static PipeSpec pipe(ReceiverServer server, String user, String password) {
    SinkCredentials credentials =
        user == null ? null : new SinkCredentials(user, PasswordKey.of(user, password));
    return new PipeSpec(
        "p",
        1,
        "127.0.0.1",
        server.port(),
        1_000,
        PipeScope.from(0),
        false,
        new SinkTerms(credentials, Compression.NONE, 0));
  }

  private SyncSender started(ReceiverServer server, String user, String password) {
    SyncSender sender = new SyncSender(FAST, regions, MonotonicClock.SYSTEM);
    toClose.add(sender);
    sender.start(pipe(server, user, password));
    return sender;
  }

  private void fill() {
    FakeSourceRegion region = regions.add("root.a", folder);
    region.write("root.a.d", 1, "v");
    region.seal();
  }

  private void awaitError(SyncSender sender, String... parts) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> {
              assertThat(sender.health(1).level()).isEqualTo(Health.Level.ERROR);
              assertThat(sender.health(1).cause()).contains(parts);
            });
    assertThat(cluster.points()).isEmpty();
  }

  private void awaitArrived(SyncSender sender) {
    await().atMost(PATIENCE).until(() -> cluster.points().size() == 1);
    await().atMost(PATIENCE).until(() -> sender.health(1).equals(Health.NORMAL));
  }

  private static StoredSeries stored(String device) {
    return new StoredSeries(
        device, "s", false, TSDataType.INT32, TSEncoding.PLAIN, CompressionType.LZ4);
  }

  @Test
  void historyIsServedOnlyToAUserAndWithinItsGrant() throws Exception {
    users.set("edge", "secret");
    users.deniedDevices.put(SenderUsers.Act.COMPARE, "root.a.hidden");
    for (int i = 0; i < 2_000; i++) {
      cluster.storedSeries.add(stored("root.a.d" + i));
    }
    cluster.storedSeries.add(stored("root.a.hidden"));
    ReceiverServer server = receiver();
    var list = new Frame.SeriesWanted("root.a", "");
    try (ReceiverQuestions anonymous = started(server, null, null).compare(1, List::of)) {
      assertThatThrownBy(() -> anonymous.ask(list, Frame.Series.class))
          .hasMessageContaining("only a sender with a user");
    }
    try (ReceiverQuestions edge = started(server, "edge", "secret").compare(1, List::of)) {
      Frame.Series page = edge.ask(list, Frame.Series.class);
      assertThat(page.complete()).isFalse();
      List<StoredSeries> listed = new ArrayList<>(page.series());
      while (!page.complete()) {
        String last = listed.get(listed.size() - 1).path();
        page = edge.ask(new Frame.SeriesWanted("root.a", last), Frame.Series.class);
        listed.addAll(page.series());
      }
      assertThat(listed)
          .hasSize(2_000)
          .doesNotHaveDuplicates()
          .doesNotContain(stored("root.a.hidden"));
      var allowed = new Frame.PointsWanted(stored("root.a.d1"), TimeRange.ALL);
      assertThat(edge.ask(allowed, Frame.Points.class).points().remaining()).isEqualTo(3);
      var denied = new Frame.PointsWanted(stored("root.a.hidden"), TimeRange.ALL);
      assertThatThrownBy(() -> edge.ask(denied, Frame.Points.class))
          .hasMessageContaining("COMPARE on root.a.hidden");
    }
  }

  @Test
  void whoKnowsThePasswordIsLetIn() throws Exception {
    users.set("edge", "secret");
    users.required = true;
    fill();
    awaitArrived(started(receiver(), "edge", "secret"));
  }

  @Test
  void aWrongPasswordIsAnErrorWithItsCauseUntilItIsRepaired() throws Exception {
    users.set("edge", "secret");
    fill();
    SyncSender sender = started(receiver(), "edge", "guess");
    awaitError(sender, "user 'edge'", "127.0.0.1", "wrong user name or password");
    users.set("edge", "guess");
    awaitArrived(sender);
  }

  /** ALTER PIPESINK, without STOP and START. */
  @Test
  void aSinkThatIsGivenTheRightPasswordGoesOnByItself() throws Exception {
    users.set("edge", "secret");
    fill();
    ReceiverServer server = receiver();
    SyncSender sender = started(server, "edge", "guess");
    awaitError(sender, "wrong user name or password");
    sender.start(pipe(server, "edge", "secret"));
    awaitArrived(sender);
  }

  @Test
  void aDroppedUserAndARequirementSendLivingSendersAway() throws Exception {
    users.set("edge", "secret");
    users.set("other", "secret");
    FakeSourceRegion region = regions.add("root.a", folder);
    ReceiverServer server = receiver();
    SyncSender named = started(server, "edge", "secret");
    await().atMost(PATIENCE).until(() -> !cluster.checkpoints().isEmpty());
    users.verifiers.remove("edge");
    awaitError(named, "user 'edge'", "127.0.0.1");
    named.start(pipe(server, null, null));
    await().atMost(PATIENCE).until(() -> named.health(1).equals(Health.NORMAL));
    users.required = true;
    awaitError(named, "sync_require_credentials=true");
    named.start(pipe(server, "other", "secret"));
    region.write("root.a.d", 1, "v");
    region.seal();
    awaitArrived(named);
  }

  /** Bug put back and seen: only who has yet to say HELLO is looked at. */
  @Test
  void aUserSendsToWhatItMayWriteAsLongAsItMay() throws Exception {
    users.set("edge", "secret");
    users.lacking.add(SenderUsers.Act.WRITE);
    fill();
    SyncSender sender = started(receiver(), "edge", "secret");
    awaitError(sender, "user 'edge'", "WRITE on root.a");
    users.lacking.clear();
    users.lacking.add(SenderUsers.Act.DELETE);
    awaitArrived(sender);
    users.lacking.add(SenderUsers.Act.WRITE);
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(sender.health(1).cause()).contains("WRITE on root.a"));
  }

  @Test
  void anUnknownUserIsRefusedInTheSameWords() throws Exception {
    fill();
    SyncSender sender = started(receiver(), "nobody", "x");
    awaitError(sender, "user 'nobody'", "wrong user name or password");
  }

  @Test
  void withoutAUserTheWhiteListIsEnoughUnlessOneIsRequired() throws Exception {
    users.required = true;
    fill();
    SyncSender sender = started(receiver(), null, null);
    awaitError(sender, "127.0.0.1", "sync_require_credentials=true");
    users.required = false;
    awaitArrived(sender);
  }

  @Test
  void afterTooManyWrongProofsNoMoreAreLookedAt() throws Exception {
    users.set("edge", "secret");
    users.waitMs = 5_000;
    fill();
    SyncSender sender = started(receiver(), "edge", "secret");
    awaitError(sender, "too many wrong proofs");
    users.waitMs = 0;
    awaitArrived(sender);
  }

  private static Frame.Hello hello() {
    return new Frame.Hello(
        new Source(UUID.randomUUID(), UUID.randomUUID()),
        "p",
        3,
        5,
        "root.a",
        0,
        false,
        1,
        EpochHistory.EMPTY.with(1, 77),
        100);
  }

  private static void assertRefused(RawSender sender, String part) throws Exception {
    assertThat(sender.hear())
        .isInstanceOfSatisfying(
            Frame.Refused.class,
            refused -> {
              assertThat(refused.code()).isEqualTo(Refusal.CREDENTIALS);
              assertThat(refused.text()).contains(part);
            });
    sender.close();
  }

  /** Connects as user edge and proves its password. */
  private RawSender authenticated(ReceiverServer server) throws Exception {
    return authenticated(server, "edge");
  }

  private RawSender authenticated(ReceiverServer server, String user) throws Exception {
    RawSender sender = new RawSender(server.port()).opening(Opening.OURS);
    sender.hear();
    SecretBytes nonce = SecretBytes.of(new byte[Challenge.NONCE_BYTES]);
    Frame.ProofWanted wanted =
        (Frame.ProofWanted) sender.say(new Frame.Identify(user, nonce)).hear();
    Challenge challenge =
        new Challenge(
            cluster.clusterId(), user, nonce, wanted.nonce(), wanted.salt(), wanted.iterations());
    SaltedKey key =
        SaltedKey.of(PasswordKey.of(user, "secret"), wanted.salt(), wanted.iterations());
    sender.say(new Frame.Proof(SecretBytes.of(challenge.senderProof(key))));
    assertThat(sender.hear()).isInstanceOf(Frame.Believed.class);
    return sender;
  }

  /** Claims the source of {@code real} with a later pipe and another log. */
  private static Frame.Hello forged(Frame.Hello real, String database) {
    EpochHistory epochs = EpochHistory.EMPTY.with(1, 88);
    return new Frame.Hello(real.source(), "p", 9, 6, database, 0, false, 1, epochs, 100);
  }

  @Test
  void anotherUserCannotFeedDropOrRepairASourceUntilItsUserIsDropped() throws Exception {
    users.set("edge", "secret");
    users.set("other", "secret");
    cluster.answerCorrupt(new UnrepairableFiles(folder.resolve("rows")));
    ReceiverServer server = receiver();
    Frame.Hello hello = hello();
    try (RawSender edge = authenticated(server)) {
      assertThat(edge.say(hello).hear()).isInstanceOf(Frame.Welcome.class);

      assertRefused(authenticated(server, "other").say(forged(hello, "root.a")), "another user");
      Frame.Repair nothing =
          new Frame.Repair(
              new Frame.Asker(hello.source(), 3, "root.a"),
              new CorruptFile(UUID.randomUUID(), 5, 100, 1, TimeRange.ALL),
              new RowsPart(0, 0, 0, 0, ByteBuffer.allocate(0)));
      assertRefused(authenticated(server, "other").say(nothing), "another user");
      try (RawSender other = authenticated(server, "other")) {
        other.say(new Frame.Notice(hello.source(), 3, "root.a", Frame.Notice.What.DROP));
        assertThat(other.hear()).isInstanceOf(Frame.NoticeDone.class);
        assertThat(cluster.checkpoints()).hasSize(1);
        assertThat(other.say(forged(hello, "root.b")).hear()).isInstanceOf(Frame.Welcome.class);
      }

      assertThat(edge.say(new Frame.Passed(0, 9, 77)).hear()).isEqualTo(new Frame.Applied(9));
    }
    await().atMost(PATIENCE).until(() -> server.connections() == 0);
    users.verifiers.remove("edge");
    try (RawSender other = authenticated(server, "other").say(forged(hello, "root.a"))) {
      assertThat(other.hear()).isInstanceOf(Frame.Welcome.class);
    }
  }

  @Test
  void aSenderKeepsItsSourceWithANewPasswordOrAnotherUser() throws Exception {
    ReceiverServer server = receiver();
    Frame.Hello hello = hello();
    for (String user : List.of("edge", "edge", "renamed")) {
      users.set(user, "secret");
      try (RawSender sender = authenticated(server, user)) {
        assertThat(sender.say(hello).hear()).isInstanceOf(Frame.Welcome.class);
      }
    }
    assertRefused(authenticated(server).say(forged(hello, "root.a")), "another user");
  }

  @Test
  void aDeletionNeedsItsPrivilegeThoughTheHelloAnnouncedNone() throws Exception {
    users.set("edge", "secret");
    users.lacking.add(SenderUsers.Act.DELETE);
    RawSender sender = authenticated(receiver());
    assertThat(sender.say(hello()).hear()).isInstanceOf(Frame.Welcome.class);
    sender.say(new Frame.FileBegin(0, 9, 77, 40, 3, Frame.Content.DELETION));
    assertRefused(sender, "DELETE on root.a");
  }

  @Test
  void aFileWithOneForbiddenSeriesIsAppliedOnlyAfterTheGrant() throws Exception {
    users.set("edge", "secret");
    users.deniedDevices.put(SenderUsers.Act.WRITE, "root.a.e");
    FakeSourceRegion region = regions.add("root.a", folder);
    region.write("root.a.d", 1, "v");
    region.write("root.a.e", 1, "v");
    region.seal();
    SyncSender sender = started(receiver(), "edge", "secret");
    awaitError(sender, "user 'edge'", "WRITE on root.a.e");

    users.deniedDevices.clear();
    await().atMost(PATIENCE).until(() -> sender.health(1).equals(Health.NORMAL));
    assertThat(cluster.points()).hasSize(2);
  }

  @Test
  void aDeletionNeedsThePrivilegeOnEachSeries() throws Exception {
    users.set("edge", "secret");
    users.deniedDevices.put(SenderUsers.Act.DELETE, "root.a.e");
    byte[] deletion = "root.a.d\nroot.a.e".getBytes(StandardCharsets.UTF_8);
    RawSender sender = authenticated(receiver());
    assertThat(sender.say(hello()).hear()).isInstanceOf(Frame.Welcome.class);

    sender.say(
        new Frame.FileBegin(0, 9, 77, deletion.length, crc(deletion), Frame.Content.DELETION));
    assertThat(sender.hear()).isInstanceOf(Frame.FileAccept.class);
    sender
        .say(new Frame.Chunk(9, 0, deletion.length, crc(deletion)))
        .raw(Unpooled.wrappedBuffer(deletion));

    assertRefused(sender, "DELETE on root.a.e");
  }

  @Test
  void questionsAndRepairsNeedThePrivilegeOnEachSeries() throws Exception {
    users.set("edge", "secret");
    users.deniedDevices.put(SenderUsers.Act.COMPARE, "root.a.e");
    users.deniedDevices.put(SenderUsers.Act.WRITE, "root.a.e");
    ReceiverServer server = receiver();
    Frame.Hello hello = hello();
    try (RawSender feeding = authenticated(server)) {
      assertThat(feeding.say(hello).hear()).isInstanceOf(Frame.Welcome.class);
    }
    Frame.Asker asker = new Frame.Asker(hello.source(), 3, "root.a");
    DigestPart allowed = new DigestPart("root.a.d", List.of("s"));
    DigestPart denied = new DigestPart("root.a.e", List.of("s"));
    List<TimeRange> all = List.of(TimeRange.ALL);

    List<DigestSpans> parts = List.of(new DigestSpans(allowed, all), new DigestSpans(denied, all));
    assertRefused(
        authenticated(server).say(new Frame.DigestsWanted(asker, parts)), "COMPARE on root.a.e");
    assertRefused(
        authenticated(server).say(new Frame.RowsWanted(asker, denied, TimeRange.ALL)),
        "COMPARE on root.a.e");

    cluster.answerCorrupt(new UnrepairableFiles(folder.resolve("rows")));
    byte[] rows = "root.a.d 1 v\nroot.a.e 1 v".getBytes(StandardCharsets.UTF_8);
    CorruptFile file = new CorruptFile(UUID.randomUUID(), 5, 100, 1, TimeRange.ALL);
    RowsPart part = new RowsPart(rows.length, crc(rows), 0, 0, ByteBuffer.wrap(rows));
    assertRefused(
        authenticated(server).say(new Frame.Repair(asker, file, part)), "WRITE on root.a.e");
    assertThat(folder.resolve("rows")).doesNotExist();
  }

  private record UnrepairableFiles(Path scratch) implements CorruptFiles {
    @Override
    public List<CorruptFile> of(UUID origin, String database) {
      return List.of();
    }

    @Override
    public List<String> possibleSeries(UUID origin, String database, CorruptFile file) {
      return List.of();
    }

    @Override
    public Repaired repair(
        String database,
        CorruptFile file,
        Source from,
        Path rows,
        long sentFromMs,
        boolean force,
        boolean again) {
      return Repaired.not("the rows were accepted");
    }
  }

  private static int crc(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  @Test
  void aNoticeNeedsThePrivilegeToWriteToItsDatabase() throws Exception {
    users.set("edge", "secret");
    users.lacking.add(SenderUsers.Act.WRITE);
    Frame.Notice notice = new Frame.Notice(hello().source(), 3, "root.a", Frame.Notice.What.DROP);
    assertRefused(authenticated(receiver()).say(notice), "WRITE on root.a");
  }

  @Test
  void aConnectionEndsWhenItsUserIsRecreatedWithTheSamePassword() throws Exception {
    users.set("edge", "secret");
    RawSender sender = authenticated(receiver());
    users.set("edge", "secret");
    assertRefused(sender.say(hello()), "the user was dropped");
  }

  /** Naming a user and not proving it is not the same as naming none. */
  @Test
  void aHelloBetweenChallengeAndProofIsRefused() throws Exception {
    users.set("edge", "secret");
    RawSender sender = new RawSender(receiver().port()).opening(Opening.OURS);
    sender.hear();
    sender.say(new Frame.Identify("edge", SecretBytes.of(new byte[24])));
    assertThat(sender.hear())
        .isInstanceOfSatisfying(
            Frame.ProofWanted.class,
            wanted -> assertThat(wanted.salt()).isEqualTo(users.verifiers.get("edge").salt()));
    assertRefused(sender.say(hello()), "needs a user and password");
  }

  /** Dropping a pipe's traces is not for everybody either. */
  @Test
  void aNoticeNeedsAUserTooWhereOneIsRequired() throws Exception {
    users.required = true;
    RawSender sender = new RawSender(receiver().port()).opening(Opening.OURS);
    sender.hear();
    Frame.Notice notice =
        new Frame.Notice(
            new Source(UUID.randomUUID(), UUID.randomUUID()), 3, "root.a", Frame.Notice.What.DROP);
    assertRefused(sender.say(notice), "needs a user and password");
  }

  @Test
  void namesThatAreNotKnownLookLikeOthers() throws Exception {
    ReceiverServer server = receiver();
    List<Frame> challenges = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      try (RawSender sender = new RawSender(server.port()).opening(Opening.OURS)) {
        sender.hear();
        sender.say(new Frame.Identify("nobody", SecretBytes.of(new byte[24])));
        challenges.add(sender.hear());
      }
    }
    assertThat(challenges)
        .extracting(frame -> ((Frame.ProofWanted) frame).salt())
        .satisfies(salts -> assertThat(salts.get(0)).isEqualTo(salts.get(1)));
  }

  /** Sends one point, and returns a frame that repeats the drop of its region. */
  private Frame.RepeatDrop dropAfterOnePoint(SyncSender sender) {
    fill();
    awaitArrived(sender);
    SourceCheckpoint fed = cluster.checkpoints().get(0);
    ByteBuffer content =
        new DropContent(fed.epochs(), Map.of("root.a.d", List.of("s"))).encode().orElseThrow();
    return new Frame.RepeatDrop(
        fed.source().clusterId(),
        1,
        new Frame.DropId(fed.source().regionId(), "root.a", 99),
        List.of(),
        content);
  }

  private static Frame.DropsMissing ask(SyncSender sender, Frame.FromSender frame)
      throws IOException {
    try (ReceiverQuestions questions = sender.compare(1, List::of)) {
      return questions.ask(frame, Frame.DropsMissing.class);
    }
  }

  @Test
  void repeatedDropNeedsThePrivilegeOnlyWhileItIsMissing() throws Exception {
    users.set("edge", "secret");
    SyncSender sender = started(receiver(), "edge", "secret");
    Frame.RepeatDrop drop = dropAfterOnePoint(sender);
    var list = new Frame.Drops(drop.clusterId(), 1, List.of(drop.drop()));
    assertThat(ask(sender, list).regions()).containsExactly(drop.drop().region());

    users.deniedDevices.put(SenderUsers.Act.DELETE, "root.a.d");
    assertThatThrownBy(() -> ask(sender, drop)).hasMessageContaining("DELETE on root.a.d");
    users.lacking.add(SenderUsers.Act.DELETE);
    assertThatThrownBy(() -> ask(sender, list)).hasMessageContaining("DELETE on root.a");
    assertThat(cluster.points()).hasSize(1);

    users.deniedDevices.clear();
    assertThat(ask(sender, drop).failure()).isEmpty();
    assertThat(cluster.points()).isEmpty();
    assertThat(ask(sender, list).regions()).isEmpty();
  }
}
