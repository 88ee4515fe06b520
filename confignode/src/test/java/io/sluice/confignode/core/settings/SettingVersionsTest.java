package io.sluice.confignode.core.settings;

import static io.sluice.confignode.core.settings.SimulatedFleet.LINGER;
import static io.sluice.confignode.core.settings.SimulatedFleet.RULES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.StoredDirective;
import io.sluice.confignode.core.settings.SimulatedFleet.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SettingVersionsTest {
  private static final String TTL = "ttl";

  private final SimulatedFleet fleet = new SimulatedFleet();
  private final Site site1 = fleet.join("site1");
  private final Site site2 = fleet.join("site2");
  private final Site site3 = fleet.join("site3");

  @Test
  void theFirstChangeIsUndoneToWhatEachSenderHad() throws StatusException {
    site2.values.put(LINGER, "7");
    fleet.set("site*", LINGER, "0", RULES, "new");
    assertThat(fleet.note).contains("site2 (linger_ms)").doesNotContain("site1", "site3");

    fleet.revert("site*", 0);
    assertThat(fleet.values(LINGER)).containsExactly("1400", "7", "1400");
    assertThat(fleet.values(RULES)).containsOnly("");
    assertThat(fleet.image.management().replacedExceptions()).isEmpty();

    fleet.revert("*", 1);
    assertThat(fleet.values(LINGER)).containsOnly("0");
    assertThat(fleet.values(RULES)).containsOnly("new");
  }

  @Test
  void aRevertGivesNoSenderTheOwnValueOfOthers() throws StatusException {
    fleet.sites.values().forEach(site -> site.values.put(LINGER, "7"));
    fleet.set("site*", LINGER, "0", RULES, "new");
    fleet.join("site4");
    fleet.revert("site*", 0);
    assertThat(fleet.note)
        .isEqualTo("No earlier value is known for site4 (linger_ms), so the present one stays.");
    fleet.join("site5");
    assertThat(fleet.values(LINGER)).containsExactly("7", "7", "7", "0", "1400");
    assertThat(fleet.values(RULES)).containsOnly("");

    fleet.set("site*", LINGER, "1");
    fleet.revert("site*", 2);
    assertThat(fleet.values(LINGER)).containsExactly("7", "7", "7", "0", "1400");
  }

  @Test
  void replacedExceptionsAreNamedAndCanBeBroughtBack() throws StatusException {
    fleet.set("site*", RULES, "usual");
    fleet.set("site1", RULES, "press");
    assertThat(fleet.note).isEmpty();
    fleet.set(site2.profile.clusterId().toString(), RULES, "oven");
    fleet.set("site9", RULES, "planned");
    fleet.set("site*", RULES, "debug", LINGER, "5");
    assertThat(fleet.note)
        .isEqualTo(
            "This replaces the exceptions for site1 (mqtt_rules), site2 (mqtt_rules), site9 (mqtt_rules). REVERT TO VERSION 4 brings them back.");

    fleet.revert("site1", 4, RULES);
    assertThat(fleet.values(RULES)).containsExactly("press", "debug", "debug");
    assertThat(fleet.values(LINGER)).containsOnly("5");

    fleet.revert("site*", 4);
    fleet.join("site4");
    fleet.join("site9");
    assertThat(fleet.values(RULES)).containsExactly("press", "oven", "usual", "usual", "planned");
  }

  @Test
  void anExceptionForAClusterIdIsReplacedAndReturnsLikeOneForAName() throws StatusException {
    String id = site2.profile.clusterId().toString();
    fleet.set("site*", RULES, "usual");
    fleet.set(id, RULES, "oven");
    fleet.set("other*", RULES, "unrelated");
    assertThat(fleet.image.management().replacedExceptions()).isEmpty();

    fleet.set("site*", RULES, "debug");
    assertThat(scopes(fleet.image.management().settings())).containsExactly("other*", "site*");
    assertThat(scopes(fleet.image.management().replacedExceptions())).containsExactly(id);

    fleet.revert("site*", 3);
    assertThat(scopes(fleet.image.management().settings())).containsExactly("other*", "site*", id);
    assertThat(fleet.image.management().replacedExceptions()).isEmpty();
    assertThat(fleet.values(RULES)).containsExactly("usual", "oven", "usual");

    fleet.revert("site*", 0);
    assertThat(fleet.values(RULES)).containsOnly("");
  }

  @Test
  void withdrawingAFailedChangeBringsBackTheExceptionOfAClusterId() throws StatusException {
    site2.online = false;
    fleet.set(site2.profile.clusterId().toString(), RULES, "oven");
    fleet.sites.values().forEach(site -> site.rejected.add("bad"));
    fleet.set("site*", RULES, "bad");

    fleet.reset("site*", RULES);
    site2.online = true;
    fleet.settle();

    assertThat(fleet.values(RULES)).containsExactly("", "oven", "");
  }

  @Test
  void aPatternWithdrawsTheExceptionOfAClusterIdLikeOneForAName() throws StatusException {
    fleet.set(site2.profile.clusterId().toString(), RULES, "oven");
    fleet.reset("site*", RULES);
    assertThat(fleet.image.management().settings()).isEmpty();
  }

  @Test
  void aListOfNamesIsNotStoredAsOneName() {
    assertThatThrownBy(() -> fleet.set("site1, site2", LINGER, "1"))
        .hasMessageContaining("A list is not supported");
  }

  private static List<String> scopes(List<StoredDirective> settings) {
    return settings.stream().map(one -> one.scope().senders()).toList();
  }

  @Test
  void aRevertLeavesSendersAloneThatNoLaterVersionHasChanged() throws StatusException {
    fleet.set("site*", LINGER, "1");
    site2.values.put(LINGER, "7");
    fleet.set("site1", LINGER, "2");

    fleet.revert("*", 1);
    assertThat(fleet.values(LINGER)).containsExactly("1", "7", "1");
    assertThatThrownBy(() -> fleet.revert("site3", 1))
        .hasMessageContaining("has changed since version 1");
  }

  @Test
  void withdrawingAFailedChangeBringsBackTheWorkingOneAlsoForSendersThatMissedIt()
      throws StatusException {
    site3.online = false;
    fleet.set("site*", RULES, "working", TTL, "7d");
    fleet.sites.values().forEach(site -> site.rejected.add("bad"));
    fleet.set("site*", RULES, "working", TTL, "bad");
    fleet.set("site*", RULES, "other", TTL, "bad");
    site3.online = true;
    fleet.settle();
    assertThat(site1.settings().state(TTL)).isEqualTo(EdgeSettings.State.FAILED);
    assertThat(site1.settings().value(TTL)).contains("7d");

    fleet.reset("site*", RULES, TTL);
    assertThat(fleet.note).contains("stored again for site* (mqtt_rules, ttl)");
    fleet.join("site4");
    assertThat(fleet.values(RULES)).containsOnly("working");
    assertThat(fleet.values(TTL)).containsOnly("7d");
    assertThat(site3.settings().state(TTL)).isEqualTo(EdgeSettings.State.CURRENT);

    fleet.reset("site*", RULES, TTL);
    assertThat(fleet.image.management().settings()).isEmpty();
  }

  @Test
  void withdrawingAFailedChangeKeepsAValueOfTheSender() throws StatusException {
    fleet.set("site*", LINGER, "1");
    site1.values.put(LINGER, "7");
    site1.rejected.add("2");
    fleet.set("site1", LINGER, "2");

    fleet.reset("site1", LINGER);
    assertThat(fleet.values(LINGER)).containsExactly("7", "1", "1");
  }

  @Test
  void aDeadSenderDoesNotBringBackAValueThatOthersHaveLeft() throws StatusException {
    fleet.set("site*", TTL, "1h");
    site3.online = false;
    fleet.set("site*", TTL, "365d");

    fleet.reset("site*", TTL);
    assertThat(fleet.image.management().settings()).isEmpty();
  }

  @Test
  void withdrawingAFailedChangeBringsBackExceptionsThatHadNotArrived() throws StatusException {
    fleet.set("site*", RULES, "usual");
    site2.online = false;
    fleet.set("site2", RULES, "press");
    fleet.set("site9", RULES, "planned");
    fleet.sites.values().forEach(site -> site.rejected.add("bad"));
    fleet.set("site*", RULES, "bad");

    fleet.reset("site*", RULES);
    site2.online = true;
    fleet.join("site9");
    fleet.settle();
    assertThat(fleet.values(RULES)).containsExactly("usual", "press", "usual", "planned");
  }

  @Test
  void aListedExceptionThatWasReplacedCanBeWithdrawn() throws StatusException {
    fleet.set("site1", LINGER, "1");
    fleet.set("site*", LINGER, "2");
    assertThat(fleet.image.management().replacedExceptions()).hasSize(1);

    fleet.reset("site1", LINGER);
    assertThat(fleet.image.management().replacedExceptions()).isEmpty();
    assertThat(fleet.values(LINGER)).containsOnly("2");
  }

  @Test
  void anOwnValueUnderAFailedSettingIsNamedAndRecorded() throws StatusException {
    fleet.set("*", LINGER, "1");
    site2.outcomes = Outcomes.NONE;
    site2.values.put(LINGER, "7");
    site2.rejected.add("1");
    fleet.settle();
    fleet.set("*", LINGER, "2");
    assertThat(fleet.note).contains("site2 (linger_ms)");

    fleet.revert("*", 1);
    assertThat(fleet.values(LINGER)).containsExactly("1", "7", "1");
  }

  @Test
  void exceptionsThatAreTooLargeForOneRevertReturnOneByOne() throws StatusException {
    String text = "x".repeat(18_000);
    for (int site = 0; site < 300; site++) {
      fleet.set("site" + site, RULES, text + site);
    }
    fleet.set("site*", RULES, "all");
    assertThatThrownBy(() -> fleet.revert("site*", 300)).hasMessageContaining("Name fewer senders");

    fleet.revert("site1", 300);
    fleet.revert("site2", 300);
    assertThat(fleet.values(RULES)).containsExactly(text + 1, text + 2, "all");
  }

  @Test
  void withdrawingAnAppliedChangeChangesNoSenderAndIsNoticedAtAReplacement()
      throws StatusException {
    fleet.set("site*", RULES, "usual");
    fleet.set("site1", RULES, "press");
    fleet.reset("site1", RULES);
    assertThat(fleet.note).contains("keep a value that differs", "site1");
    assertThat(site1.settings().state(RULES)).isEqualTo(EdgeSettings.State.KEPT);
    assertThat(site1.settings().value(RULES)).contains("press");

    assertThat(fleet.join("site2").settings().missing(site2.edge())).isEmpty();
    Site replacement = fleet.join("site1");
    assertThat(replacement.settings().missing(site1.edge()))
        .containsExactly("mqtt_rules of version 2");
    fleet.set("site1", RULES, "");
    assertThat(replacement.settings().missing(site1.edge())).isEmpty();
  }

  @Test
  void aRevertSucceedsAtASenderThatHasTheValueButWouldNotAcceptIt() throws StatusException {
    site1.rejected.addAll(List.of("root.**", "root.secret.**"));
    fleet.set("site1", RULES, "first");
    fleet.set("site1", RULES, "second");
    fleet.set("site1", "selection", "root.secret.**");

    fleet.revert("site1", 1);
    fleet.settle();
    assertThat(site1.value(RULES)).isEqualTo("first");
    assertThat(site1.settings().state("selection")).isEqualTo(EdgeSettings.State.CURRENT);
  }

  @Test
  void aTextThatARestoredReceiverHasLostIsNeitherReplacedNorRemoved() throws StatusException {
    ClusterImage backup = fleet.image;
    fleet.set("site1", RULES, "lost");
    fleet.image = backup;
    assertThat(site1.settings().state(RULES)).isEqualTo(EdgeSettings.State.UNKNOWN);

    site1.rejected.add("bad");
    fleet.set("site*", RULES, "bad");
    fleet.revert("site*", 0);
    assertThat(fleet.note).contains("No earlier value is known for site1 (mqtt_rules)");
    assertThat(fleet.values(RULES)).containsExactly("lost", "", "");
  }

  @Test
  void aRestoredReceiverDoesNotUndoAChangeAtASenderWhoseLaterOneHasFailed() throws StatusException {
    fleet.set("site*", RULES, "old");
    ClusterImage backup = fleet.image;
    fleet.set("site*", RULES, "");
    site1.rejected.add("new");
    fleet.set("site*", RULES, "new");

    fleet.image = backup;
    fleet.settle();
    assertThat(fleet.values(RULES)).containsExactly("", "new", "new");
  }

  @Test
  void theHistoryIsBoundedAndItsOldestVersionCanStillBeReached() throws StatusException {
    String text = "x".repeat(Directive.DOCUMENT_CHARS_MAX - 10);
    for (int version = 1; version <= 1_300; version++) {
      fleet.set("*", RULES, text + version);
    }
    long oldest = fleet.image.management().past().oldest();
    assertThat(oldest).isBetween(45L, 55L);
    assertThatThrownBy(() -> fleet.revert("*", oldest - 1)).hasMessageContaining("is not stored");

    fleet.revert("*", oldest);
    assertThat(fleet.values(RULES)).containsOnly(text + oldest);
  }

  @Test
  void aRevertGivesEachNamedSenderWhatItRanAtThatVersion() throws StatusException {
    int reverts = 0;
    for (int seed = 0; seed < 300; seed++) {
      reverts += new RandomHistory(seed).run();
    }
    assertThat(reverts).isGreaterThan(500);
  }

  /** Statements with overlapping scopes, for senders that have their own values at first. */
  private static final class RandomHistory {
    private final SimulatedFleet fleet = new SimulatedFleet();
    private final List<String> scopes =
        new ArrayList<>(List.of("*", "a*", "b*", "*1", "a1", "a2", "b1"));
    private final List<Map<String, List<String>>> ran = new ArrayList<>();
    private final Random random;
    private final int seed;

    RandomHistory(int seed) {
      this.seed = seed;
      this.random = new Random(seed);
      for (String name : List.of("a1", "a2", "b1", "b2")) {
        Site site = fleet.join(name);
        site.values.put(LINGER, String.valueOf(random.nextInt(3)));
        scopes.add(site.profile.clusterId().toString());
      }
    }

    int run() throws StatusException {
      int reverts = 0;
      while (ran.size() < 20) {
        if (ran.size() == fleet.version()) {
          ran.add(state());
        }
        String senders = scopes.get(random.nextInt(scopes.size()));
        String attribute = random.nextBoolean() ? RULES : LINGER;
        int choice = random.nextInt(5);
        try {
          if (choice < 3) {
            fleet.set(senders, attribute, String.valueOf(random.nextInt(6)));
          } else if (choice == 3) {
            fleet.reset(senders, attribute);
          } else {
            revert(senders);
            reverts++;
          }
        } catch (StatusException e) {
          assertThat(e.getMessage())
              .containsAnyOf("No such setting", "present one", "has also set");
        }
        assertThat(ClusterImage.EMPTY.replay(fleet.image.asRecords())).isEqualTo(fleet.image);
      }
      return reverts;
    }

    private void revert(String senders) throws StatusException {
      int target = random.nextInt(ran.size());
      Map<String, List<String>> expected = state();
      fleet.sites.forEach(
          (name, site) -> {
            if (new SenderScope(senders, "").includes(site.profile)) {
              expected.put(name, ran.get(target).get(name));
            }
          });
      fleet.revert(senders, target);
      assertThat(state()).as("seed %d, version %d", seed, fleet.version()).isEqualTo(expected);
    }

    private Map<String, List<String>> state() {
      Map<String, List<String>> state = new TreeMap<>();
      fleet.sites.forEach(
          (name, site) -> state.put(name, List.of(site.value(RULES), site.value(LINGER))));
      return state;
    }
  }
}
