package io.sluice.confignode.senders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.credential.SecretBytes;
import io.sluice.common.rpc.DeviceOverwrite;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.RefusedPeer;
import io.sluice.common.rpc.SenderBacklog;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderPeer;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.rpc.SenderState;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.command.SaveSenders;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Enrolment;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Histories of senders on a simulated clock. All of them are behind one address. */
class SenderTableTest {
  private static final int ROWS_MAX = 1_000;
  private static final String ADDRESS = "10.0.0.1";

  private long nowMs = 1_000_000;
  private ClusterImage image = ClusterImage.EMPTY;
  private SenderTable table = new SenderTable(List.of(), ROWS_MAX, nowMs);
  private SavePlan plan = new SavePlan(nowMs);
  private int savedRows;

  private static String id(int cluster) {
    return new UUID(0, cluster).toString();
  }

  private static SenderContact heartbeat(int cluster, String name) {
    return new SenderContact(
            "channel" + cluster,
            new SenderPipe(id(cluster), name, "p", 1, 5, "", 30),
            new SenderPeer(ADDRESS, "edge", "CN=" + name, "0.3.0"),
            PipeStatus.RUNNING,
            true)
        .setState(SenderState.ONLINE)
        .setCause("")
        .setBacklog(new SenderBacklog(0, 0, 0));
  }

  private static SenderContact oldSender(int cluster) {
    return new SenderContact(
        "region",
        new SenderPipe(id(cluster), "", "p", 1, 5, "", 0),
        new SenderPeer(ADDRESS, "", "", "0.2.0"),
        PipeStatus.RUNNING,
        false);
  }

  private Map<String, DeviceOverwrite> hear(SenderContact... contacts) {
    List<SenderContact> heard =
        List.of(contacts).stream().map(one -> one.deepCopy().setHeardAtMs(nowMs)).toList();
    return report(heard, List.of(), List.of());
  }

  private void close(SenderContact contact) {
    report(List.of(contact.deepCopy().setOpen(false)), List.of(), List.of());
  }

  private void refuse(String user, String certificate, SenderPipe claimed) {
    var peer = new SenderPeer(ADDRESS, user, certificate, "");
    report(
        List.of(),
        List.of(new RefusedPeer(peer, "no", nowMs, false).setClaimed(claimed)),
        List.of());
  }

  private Map<String, DeviceOverwrite> report(
      List<SenderContact> contacts, List<RefusedPeer> refused, List<DeviceOverwrite> overwrites) {
    return table.report(
        new SendersReport(nowMs, contacts, refused, overwrites), new ClockReading(nowMs, nowMs));
  }

  /** Lets time pass in steps of ten seconds, while some senders stay in contact. */
  private void pass(int seconds, SenderContact... alive) {
    for (int passed = 0; passed < seconds; passed += 10) {
      nowMs += 10_000;
      hear(alive);
      table.advance(nowMs);
      for (SaveSenders command : plan.next(table.snapshot(), image.senders(), nowMs)) {
        savedRows += command.senders().size();
        image = image.replay(command.decide(image, nowMs));
      }
    }
  }

  private void restartAfter(int seconds) {
    nowMs += seconds * 1_000L;
    table = new SenderTable(image.senders().values(), ROWS_MAX, nowMs);
    plan = new SavePlan(nowMs);
    table.advance(nowMs);
  }

  private List<SenderInfo> rows() {
    return table.unsorted().stream()
        .sorted(SenderTable.PROBLEMS_FIRST)
        .filter(row -> !row.isRetired())
        .toList();
  }

  private List<String> states() {
    return rows().stream()
        .map(row -> row.getPipe().getClusterName() + " " + row.getState())
        .toList();
  }

  @Test
  void aDeadSenderIsSilentWithinTwoMinutesAndListedFirst() {
    SenderContact idle = heartbeat(1, "a");
    hear(idle, heartbeat(2, "b"));
    pass(90, idle);
    assertThat(states()).containsExactly("a ONLINE", "b ONLINE");
    pass(20, idle);
    assertThat(states()).containsExactly("b SILENT", "a ONLINE");
    hear(heartbeat(2, "b"));
    assertThat(states()).containsExactly("a ONLINE", "b ONLINE");
  }

  @Test
  void aRefusalIsListedOnlyIfItsPeerHasNotBeenAcceptedSince() {
    SenderContact contact = heartbeat(1, "a");
    var earlier =
        new RefusedPeer(contact.getPeer(), "no", nowMs - 100, false).setClaimed(contact.getPipe());
    report(List.of(contact.deepCopy().setHeardAtMs(nowMs)), List.of(earlier), List.of());
    assertThat(states()).containsExactly("a ONLINE");

    pass(10, contact);
    refuse("edge", "CN=a", contact.getPipe());
    pass(30, contact);
    assertThat(states()).containsExactly("a REFUSED", "a ONLINE");
  }

  @Test
  void aRestartNeitherRevivesTheDeadNorAccusesTheLiving() {
    SenderContact alive = heartbeat(1, "a");
    SenderContact diesMeanwhile = heartbeat(3, "c");
    long diedAtMs = nowMs;
    hear(alive, heartbeat(2, "b"));
    pass(200, alive, diesMeanwhile);

    restartAfter(3_600);
    assertThat(states()).containsExactly("b SILENT", "a ONLINE", "c ONLINE");
    assertThat(rows().get(0).getLastContactMs()).isEqualTo(diedAtMs);
    assertThat(rows().get(2).getCause()).contains("not heard yet");
    pass(110, alive);
    assertThat(states()).containsExactly("b SILENT", "c SILENT", "a ONLINE");
  }

  @Test
  void pointsThatPrecedeTheFirstHeartbeatDoNotConfirmAStoredBacklog() {
    SenderContact edge = heartbeat(1, "a").setBacklog(new SenderBacklog(0, 0, 0));
    pass(10, edge);
    restartAfter(60);
    SenderContact data = edge.deepCopy().setChannel("region");
    data.getPipe().setHeartbeatIntervalSeconds(0);
    data.getPeer().setVersion("");
    hear(data);
    assertThat(rows().get(0).getCause()).contains("not heard yet");
    assertThat(rows().get(0).getBacklog()).isNull();
    hear(edge);
    assertThat(rows().get(0).getBacklog()).isNotNull();
  }

  @Test
  void silenceDoesNotCountWhileNoDataNodeListens() {
    hear(heartbeat(1, "a"));
    nowMs += 600_000;
    table.notListening(nowMs);
    pass(90);
    assertThat(states()).containsExactly("a ONLINE");
  }

  @Test
  void anIdleSenderWithoutHeartbeatsHasElevenMinutesAndAStoppedOneIsNeverSilent() {
    SenderContact stop = oldSender(2).setStatus(PipeStatus.STOP);
    stop.getPipe().setName("");
    hear(oldSender(1), oldSender(2), stop);
    pass(700);
    assertThat(states()).containsExactly(" BEHIND", " ONLINE");
    pass(300);
    assertThat(states()).containsExactly(" SILENT", " BEHIND");
  }

  @Test
  void aRefusedRegionOfAnOldSenderIsNotHiddenByItsOtherRegions() {
    hear(oldSender(1).setRefusal("lacks a privilege"), oldSender(1).setChannel("other"));
    assertThat(rows()).extracting(SenderInfo::getCause).containsExactly("lacks a privilege");
    hear(oldSender(1));
    assertThat(states()).containsExactly(" ONLINE");
  }

  @Test
  void theDataNodesOfOneSenderShareARow() {
    SenderContact first = heartbeat(1, "a").setBacklog(new SenderBacklog(10, 1, 7));
    SenderContact second =
        first.deepCopy().setChannel("second").setState(SenderState.BEHIND).setCause("slow");
    hear(second, first);
    assertThat(states()).containsExactly("a BEHIND");
    assertThat(rows().get(0).getBacklog()).isEqualTo(new SenderBacklog(20, 2, 7).setLiveSeconds(7));
    pass(40, first);
    assertThat(states()).containsExactly("a ONLINE");
  }

  @Test
  void aNewClusterTakesOverTheRowOfADeadOneWithTheSameName() {
    hear(heartbeat(1, "a"));
    SenderContact successor = heartbeat(2, "a");
    for (int seconds = 0; seconds < 200; seconds += 10) {
      pass(10, successor);
      assertThat(states()).containsOnly("a ONLINE");
    }
    restartAfter(10);
    assertThat(rows()).extracting(row -> row.getPipe().getClusterId()).containsExactly(id(2));
  }

  @Test
  void twoLiveClustersWithOneNameStayVisibleAlsoWhenOneDiesLater() {
    SenderContact first = heartbeat(1, "a");
    SenderContact second = heartbeat(2, "a");
    hear(first);
    close(first);
    pass(10, second);
    assertThat(states()).hasSize(1);
    pass(10, first, second);
    assertThat(states()).containsExactly("a ONLINE", "a ONLINE");
    pass(200, second);
    assertThat(states()).containsExactly("a SILENT", "a ONLINE");
  }

  @Test
  void aCloneThatHasKeptTheNameDoesNotHideItsDeadOriginal() {
    hear(heartbeat(1, "a"));
    SenderContact clone = heartbeat(2, "a").setStatus(PipeStatus.STOP);
    pass(200, clone);
    assertThat(states()).containsExactly("a SILENT", "a BEHIND");
    clone.setStatus(PipeStatus.RUNNING).getPipe().setPrefix("root.b");
    pass(10, clone);
    assertThat(states()).containsExactly("a SILENT", "a ONLINE");
  }

  @Test
  void aLaterPipeReplacesASilentOneWhoseDropWasNeverReported() {
    hear(heartbeat(1, "a"));
    SenderContact next = heartbeat(1, "a").setChannel("next");
    next.getPipe().setName("q").setNumber(2);
    pass(200, next);
    assertThat(rows()).extracting(row -> row.getPipe().getName()).containsExactly("q");

    hear(heartbeat(1, "a"));
    pass(200, next);
    assertThat(states()).containsExactly("a SILENT", "a ONLINE");
  }

  @Test
  void theDefaultNameReplacesNobody() {
    hear(heartbeat(1, "defaultCluster"));
    pass(200, heartbeat(2, "defaultCluster"));
    assertThat(states()).containsExactly("defaultCluster SILENT", "defaultCluster ONLINE");
  }

  @Test
  void aDroppedPipeIsShownUntilItsClusterHasAnotherOne() {
    SenderContact drop = heartbeat(1, "a").setStatus(PipeStatus.DROP);
    hear(heartbeat(1, "a"), drop);
    pass(10);
    assertThat(rows())
        .extracting(SenderInfo::getCause)
        .containsExactly("the pipe was dropped at the sender");
    SenderContact next = heartbeat(1, "a");
    next.getPipe().setName("q").setNumber(2);
    pass(10, next, drop);
    assertThat(rows()).extracting(row -> row.getPipe().getName()).containsExactly("q");
  }

  @Test
  void unauthenticatedPeersAreLimitedAndNeverStoredOrMergedIntoALiveRow() {
    SenderContact live = heartbeat(1, "a");
    pass(10, live);
    SenderInfo before = rows().get(0);
    for (int i = 0; i < 500; i++) {
      refuse("user" + i, "", null);
    }
    refuse("edge", "CN=a", live.getPipe());
    assertThat(rows()).hasSize(RefusedPeers.PEERS_MAX + 1).endsWith(before);
    pass(10, live);
    assertThat(image.senders()).hasSize(1);
    pass(1_210, live);
    assertThat(states()).containsExactly("a ONLINE");
  }

  @Test
  void aRevokedSenderIsRefusedForAsLongAsItKeepsTrying() {
    hear(heartbeat(1, "a"), heartbeat(2, "b"));
    hear(heartbeat(1, "a").setRefusal("revoked"));
    for (int i = 0; i < 10; i++) {
      pass(600);
      refuse("", "CN=a", null);
    }
    assertThat(states()).containsExactly("a REFUSED", "b SILENT");
    pass(1_210);
    assertThat(states()).containsExactly("a SILENT", "b SILENT");
  }

  @Test
  void aSharedUserNameDoesNotExplainTheSilenceOfASender() {
    SenderContact dead = heartbeat(1, "a");
    dead.getPeer().setCertificate("");
    hear(dead);
    pass(200);
    refuse("edge", "", null);
    assertThat(states()).containsExactly(" REFUSED", "a SILENT");
  }

  @Test
  void dropSenderNeedsAnUnambiguousNameAndSurvivesARestart() throws StatusException {
    hear(heartbeat(1, "a"), heartbeat(2, "a"), heartbeat(3, "b"));
    assertThatThrownBy(() -> table.drop("a", "", Set.of())).hasMessageContainingAll(id(1), id(2));
    assertThatThrownBy(() -> table.drop("b", "q", Set.of())).hasMessageContaining("does not exist");
    table.drop("b", "p", Set.of());
    table.drop(id(1), "", Set.of());
    pass(10);
    restartAfter(10);
    assertThat(rows()).extracting(row -> row.getPipe().getClusterId()).containsExactly(id(2));
    hear(heartbeat(3, "b"));
    assertThat(states()).containsExactly("a ONLINE", "b ONLINE");
  }

  @Test
  void anOverwrittenSenderIsToldOnceWithItsNextHeartbeat() {
    hear(heartbeat(1, "a"), heartbeat(2, "b"));
    var overwrite = new DeviceOverwrite(id(1), "root.d", id(2));
    report(List.of(), List.of(), List.of(overwrite));
    pass(3_600);
    assertThat(hear(heartbeat(1, "a"), heartbeat(2, "b"))).isEqualTo(Map.of("channel1", overwrite));
    assertThat(hear(heartbeat(1, "a"))).isEmpty();
  }

  @Test
  void aReplacementIsWarnedOnlyIfTheOldSenderReturns() {
    hear(heartbeat(1, "a"));
    pass(1);
    hear(heartbeat(2, "a"));
    var overwrite = new DeviceOverwrite(id(1), "root.d", id(2));
    assertThat(report(List.of(), List.of(), List.of(overwrite))).isEmpty();
    assertThat(hear(heartbeat(2, "a"))).isEmpty();

    var warning = new DeviceOverwrite(id(2), "root.d", id(1));
    assertThat(hear(heartbeat(1, "a"), heartbeat(2, "a")))
        .isEqualTo(Map.of("channel1", overwrite, "channel2", warning));
    assertThat(hear(heartbeat(1, "a"), heartbeat(2, "a"))).isEmpty();
    assertThat(report(List.of(), List.of(), List.of(overwrite))).isEqualTo(Map.of(id(2), warning));
  }

  @Test
  void aSenderWithAnotherNameIsNoReplacement() {
    hear(heartbeat(1, "a"));
    pass(1);
    hear(heartbeat(2, "b"));
    var overwrite = new DeviceOverwrite(id(1), "root.d", id(2));
    assertThat(report(List.of(), List.of(), List.of(overwrite))).containsOnlyKeys(id(2));
  }

  @Test
  void theTableAndItsWritesAreLimited() throws StatusException {
    SenderContact[] fleet =
        IntStream.rangeClosed(0, ROWS_MAX)
            .mapToObj(i -> heartbeat(i, "s" + i))
            .toArray(SenderContact[]::new);
    pass(10, fleet);
    assertThat(image.senders()).hasSize(ROWS_MAX);
    savedRows = 0;
    pass(120, fleet);
    assertThat(savedRows).isEqualTo(2 * SavePlan.REFRESHED_ROWS_MAX);

    table.drop("s0", "", Set.of());
    pass(20, fleet[ROWS_MAX]);
    assertThat(image.senders()).hasSize(ROWS_MAX).containsKey(id(ROWS_MAX) + "/p");
  }

  @Test
  void anotherUserCannotTakeOverOrDropTheRowOfAConnectedSender() {
    SenderContact own = heartbeat(1, "site1");
    SenderContact stranger = heartbeat(1, "site2").setChannel("other");
    stranger.getPeer().setUser("site2");
    stranger.getPipe().setCreatedAtMs(6);
    hear(own, stranger, stranger.deepCopy().setStatus(PipeStatus.DROP));
    assertThat(table.unsorted())
        .singleElement()
        .matches(row -> row.getPeer().getUser().equals("edge"))
        .matches(row -> row.getState() == SenderState.ONLINE);

    own.getPeer().setUser("renamed");
    hear(own);
    assertThat(table.unsorted().get(0).getPeer().getUser()).isEqualTo("renamed");
  }

  /** IoTDB does not tell when its pipe was created. */
  @Test
  void anotherUserCannotTakeOverTheRowOfAnIotdbSenderEither() {
    SenderContact own = heartbeat(1, "site1");
    own.getPipe().setCreatedAtMs(0);
    SenderContact stranger = own.deepCopy().setChannel("other");
    stranger.getPeer().setUser("site2");
    hear(own, stranger);
    assertThat(table.unsorted())
        .singleElement()
        .matches(row -> row.getPeer().getUser().equals("edge"))
        .matches(row -> row.getPipe().getCreatedAtMs() != 0);
  }

  @Test
  void aReplacedBoxThatReturnsMakesItsNameAmbiguous() throws Exception {
    SenderContact old = heartbeat(1, "a");
    hear(old);
    close(old);
    pass(200, heartbeat(2, "a"));
    refuse("", "CN=a", old.getPipe());
    assertThat(states()).containsExactly("a REFUSED", "a ONLINE");
    assertThatThrownBy(() -> table.revocation("a", Set.of())).hasMessageContainingAll(id(1), id(2));
    assertThatThrownBy(() -> table.drop("a", "", Set.of())).hasMessageContainingAll(id(1), id(2));
    assertThat(table.revocation("a", Set.of(new UUID(0, 1))).own().get(0).profile().clusterId())
        .hasToString(id(2));
    table.drop(id(1), "", Set.of());
    assertThat(states()).containsExactly("a ONLINE");
  }

  @Test
  void aNamesakeDoesNotReplaceAnEnrolledBox() {
    SenderContact box = heartbeat(1, "a");
    hear(box);
    table.expect(
        List.of(new Enrolment("a", new UUID(0, 1), "key", SecretBytes.of(new byte[32]))),
        new ClockReading(nowMs, nowMs));
    close(box);
    pass(200, heartbeat(2, "a"));
    assertThat(states()).containsExactly("a SILENT", "a ONLINE");
  }
}
