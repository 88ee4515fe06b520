package io.sluice.confignode.senders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.sluice.common.continuous.QueryDialect;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderPeer;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.rpc.SenderState;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.WaitingCopy;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Fields;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.ManagementCommand;
import io.sluice.confignode.core.command.SaveSenders;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Enrolment;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsVersion;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SenderDirectivesTest {
  private static final long DAY_MS = 86_400_000;

  private long nowMs = 1_000 * DAY_MS;
  private String version = "0.5.0";
  private ClusterImage image = ClusterImage.EMPTY;
  private final SenderTable table = new SenderTable(List.of(), 100, 0);
  private final SenderHistories histories = new SenderHistories(Map.of());
  private final SenderDirectives directives = new SenderDirectives(() -> image, table, histories);

  private static SenderScope scope(String senders) {
    return new SenderScope(senders, "");
  }

  private void decide(Command command) throws StatusException {
    image = image.replay(command.decide(image, nowMs));
  }

  private Directive direct(String senders, Directive request) throws StatusException {
    ManagementCommand.Ask command = directives.ask(scope(senders), request, nowMs);
    decide(command);
    nowMs += 10;
    return command.request();
  }

  /** Runs SET, or RESET if there are no values, and returns the ID. */
  private long alter(String senders, List<String> attributes, String... values)
      throws StatusException {
    var action = values.length == 0 ? SettingsVersion.Action.RESET : SettingsVersion.Action.SET;
    ManagementCommand.Alter command =
        directives.alter(
            new SettingsVersion(0, 0, "ann", action, scope(senders), attributes, 0),
            List.of(values),
            nowMs);
    decide(command);
    nowMs += 10;
    return command.statement().id();
  }

  private Directive set(String senders, String linger) throws StatusException {
    return new Directive.Setting(
        alter(senders, List.of("linger_ms"), linger), "ann", "linger_ms", linger);
  }

  private Directive repair(String senders) throws StatusException {
    return direct(
        senders, new Directive.Request(0, "ann", Directive.Kind.REPAIR, PipeSelection.ALL));
  }

  private static UUID clusterOf(String name) {
    return new UUID(0xAL << 60, name.hashCode());
  }

  /** Sends a heartbeat, and returns the answer. */
  private List<Directive> heartbeat(String name, Directive... done) {
    return heartbeat(name, Outcome.State.DONE, done);
  }

  private List<Directive> heartbeat(String name, Outcome.State state, Directive... reported) {
    var outcomes =
        new Outcomes(Stream.of(reported).map(one -> Outcome.of(one, state, "")).toList());
    return heartbeat(name, "p", 1, new SenderStatus("root.**", Map.of(), outcomes, nowMs, 0));
  }

  private List<Directive> heartbeatOf(WaitingCopy copy) {
    return heartbeat(
        "site1",
        copy.name(),
        copy.pipeNumber(),
        new SenderStatus("root.**", Map.of("managed_kinds", "start_pipe"), Outcomes.NONE, 0, 0));
  }

  private List<Directive> heartbeat(String name, String pipe, long number, SenderStatus status) {
    SenderContact contact =
        new SenderContact(
                name,
                new SenderPipe(clusterOf(name).toString(), name, pipe, number, 1, "", 30),
                new SenderPeer("", name, "", version),
                PipeStatus.RUNNING,
                true)
            .setHeardAtMs(0)
            .setState(SenderState.ONLINE)
            .setCause("")
            .setReport(Fields.encode(out -> ManagementBytes.write(out, status)));
    var report = new SendersReport(0, List.of(contact), List.of(), List.of());
    table.report(report, new ClockReading(nowMs, nowMs));
    return Fields.decode(
        directives.answer(report, nowMs).get(name).array(), ManagementBytes::readDirectives);
  }

  @Test
  void theNewestMatchingSettingWinsAlsoForALaterSender() throws StatusException {
    Directive forAll = set("site*", "1");
    Directive forOne = set("site1", "2");
    assertThat(heartbeat("site1")).containsExactly(forOne);
    assertThat(heartbeat("site2")).containsExactly(forAll);
    assertThat(heartbeat("lab")).isEmpty();
    assertThat(heartbeat("site1", forOne)).isEmpty();

    Directive again = set("s*", "3");
    assertThat(image.management().directives()).hasSize(1);
    assertThat(heartbeat("site1", forOne)).containsExactly(again);
    alter("*", List.of("linger_ms"));
    assertThat(heartbeat("site1", forOne)).isEmpty();
  }

  @Test
  void aStatementWithQueriesInTheNewDialectWaitsForTheUpgradeOfTheSender() throws StatusException {
    var status =
        new SenderStatus(
            "root.**", Map.of("managed_kinds", "continuous_queries"), Outcomes.NONE, 0, 0);
    List<String> attributes = List.of("continuous_queries", "linger_ms");
    version = "0.6.0";
    alter("*", attributes, "CREATE CQ", "1");
    assertThat(heartbeat("site1", "p", 1, status)).hasSize(2);
    alter("*", attributes, QueryDialect.marked("CREATE CQ"), "2");
    assertThat(heartbeat("site1", "p", 1, status)).isEmpty();
    version = "0.7.0";
    assertThat(heartbeat("site1", "p", 1, status)).hasSize(2);
  }

  @Test
  void aWaitingCopyGetsOnlyTheRequestsThatNameIt() throws StatusException {
    version = "0.7.0";
    var copy = new WaitingCopy(1, "");
    var other = new WaitingCopy(-1, "");
    var start = new Directive.Request(0, "ann", Directive.Kind.START, PipeSelection.ALL);
    heartbeatOf(copy);
    heartbeatOf(other);
    heartbeat(
        "site1",
        "p",
        1,
        new SenderStatus("root.**", Map.of("managed_kinds", "start_pipe"), Outcomes.NONE, 0, 0));

    set("*", "1");
    direct("*", start);
    direct("site1", start);
    assertThat(heartbeatOf(copy)).isEmpty();

    ManagementCommand.Ask named =
        directives.ask(new SenderScope("site1", copy.name()), start, nowMs);
    decide(named);
    assertThat(heartbeatOf(copy)).containsExactly(named.request());
    assertThat(heartbeatOf(other)).isEmpty();
  }

  @Test
  void onlyTheOriginalStaysListedWhenItAndItsCopyAreSilent() {
    heartbeat("site1");
    heartbeatOf(new WaitingCopy(1, ""));
    table.advance(nowMs);
    assertThat(table.snapshot().values()).hasSize(2).noneMatch(row -> row.retired());

    table.advance(nowMs + DAY_MS);
    assertThat(table.snapshot().values())
        .filteredOn(row -> !row.retired())
        .extracting(row -> row.profile().pipe())
        .containsExactly("p");
  }

  @Test
  void aPatternNeverMatchesAClusterId() throws StatusException {
    Directive byId = set(clusterOf("site1").toString().toUpperCase(Locale.ROOT), "1");
    set("a*", "2");
    assertThat(heartbeat("site1")).containsExactly(byId);
  }

  @Test
  void idsAscendWhenTheClockGoesBack() throws StatusException {
    Directive first = set("*", "1");
    nowMs -= DAY_MS;
    Directive second = set("*", "2");
    assertThat(heartbeat("site1", first)).containsExactly(second);
  }

  @Test
  void aRequestIsRepeatedNeitherForARestoredNorForALaterSender() throws StatusException {
    heartbeat("site1");
    Directive repair = repair("*");
    assertThat(heartbeat("site1")).containsExactly(repair);
    assertThat(heartbeat("site1", repair)).isEmpty();
    assertThat(heartbeat("site1")).isEmpty();
    assertThat(heartbeat("site1", Outcome.State.RUNNING, repair)).isEmpty();
    assertThat(heartbeat("site2")).isEmpty();
  }

  @Test
  void outcomesOfRequestsThatWereNeverMadeAreNotRemembered() throws StatusException {
    heartbeat(
        "site1",
        LongStream.rangeClosed(1, Outcomes.REQUESTS_MAX)
            .mapToObj(
                day ->
                    new Directive.Request(
                        nowMs + day * DAY_MS, "ann", Directive.Kind.VERIFY, PipeSelection.ALL))
            .toArray(Directive[]::new));
    Directive repair = repair("site1");

    assertThat(heartbeat("site1")).containsExactly(repair);
  }

  @Test
  void aBoxThatHasOnlyJoinedGetsRequestsAndCanBeRevoked() throws StatusException {
    var box = new Enrolment("site1", clusterOf("site1"), "key", SecretBytes.of(new byte[32]));
    table.expect(List.of(box), new ClockReading(nowMs, nowMs));
    repair("*");
    nowMs += DAY_MS;
    table.advance(nowMs);

    assertThat(directives.count(scope("*"), List.of()).getUnreachable()).isOne();
    assertThat(directives.requests(scope("*"), 0, nowMs))
        .extracting(SenderEvent::getState)
        .containsExactly("PENDING");
    decide(table.revocation("site1", Set.of()));
    assertThat(image.revocations()).containsOnlyKeys(box.clusterId());
  }

  @Test
  void aRequestEndsWhenItIsStoppedOrExpires() throws StatusException {
    heartbeat("site1");
    Directive stopped = repair("site1");
    Directive expiring = repair("site1");
    decide(new ManagementCommand.Stop(stopped.id()));
    assertThat(heartbeat("site1")).containsExactly(expiring);
    nowMs += 31 * DAY_MS;
    assertThat(heartbeat("site1")).isEmpty();
    assertThat(directives.requests(scope("*"), 0, nowMs))
        .extracting(SenderEvent::getState)
        .containsExactly("FAILED");
    List<SenderInfo> rows = table.unsorted();
    directives.addColumns(rows, nowMs);
    assertThat(rows.get(0).getManagement().getFailures()).contains("REPAIR", "30 days");
  }

  @Test
  void anOutageBeginsWithTheLastContactAndOnlyChangesAreStored() throws StatusException {
    heartbeat("site1");
    long lastContactMs = nowMs;
    nowMs += DAY_MS;
    table.advance(nowMs);
    histories.observe(table.snapshot(), nowMs);
    nowMs += DAY_MS;
    heartbeat("site1");
    histories.observe(table.snapshot(), nowMs);
    assertThat(directives.outages(scope("*"), nowMs))
        .extracting(SenderEvent::getBeganMs, SenderEvent::getEndedMs)
        .containsExactly(tuple(lastContactMs, nowMs));

    decide(new SaveSenders(List.copyOf(table.snapshot().values()), List.of()));
    for (Command command : histories.toSave(image.management().histories())) {
      decide(command);
    }
    assertThat(ClusterImage.EMPTY.replay(image.asRecords())).isEqualTo(image);
    nowMs++;
    heartbeat("site1");
    assertThat(histories.toSave(image.management().histories())).isEmpty();

    decide(new SaveSenders(List.of(), List.copyOf(table.snapshot().keySet())));
    assertThat(image.management().histories()).isEmpty();
  }

  @Test
  void aReleasedSenderGetsNothingOfAStatementThatItCannotRead() throws StatusException {
    heartbeat("site1");
    long id = alter("*", List.of("linger_ms", "ttl"), "1", "root.** 1d");
    decide(
        new ManagementCommand.Ask(
            scope("*"),
            new Directive.Request(nowMs, "ann", Directive.Kind.NODE_LOG, PipeSelection.ALL)));
    direct("*", new Directive.Request(0, "ann", Directive.Kind.SETTINGS, PipeSelection.ALL));
    assertThat(heartbeat("site1")).isEmpty();

    alter("site1", List.of("ttl"), "");
    assertThat(heartbeat("site1"))
        .containsExactly(new Directive.Setting(id, "ann", "linger_ms", "1"));
  }

  @Test
  void aRepairOfATimeRangeWaitsUntilTheSenderCanLimitIt() throws StatusException {
    heartbeat("site1");
    Directive ranged =
        direct(
            "site1",
            new Directive.Request(
                0,
                "ann",
                Directive.Kind.REPAIR,
                new PipeSelection(PipeSelection.ALL.patterns(), TimeRange.after(7))));
    Directive whole = repair("site1");
    assertThat(heartbeat("site1")).containsExactly(whole);
    version = "0.6.0";
    assertThat(heartbeat("site1")).containsExactly(ranged, whole);
  }
}
