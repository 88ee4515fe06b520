package io.sluice.datanode.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.common.sync.manage.Outcomes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgendaTest {
  private static final UUID CLOUD = new UUID(1, 1);
  private static final Directive.Setting LINGER = setting(10, "linger_ms", "5");
  private static final Directive.Setting HOST = setting(8, "host", "b");
  private static final Directive.Setting PORT = setting(9, "port", "1");
  private static final Directive.Request VERIFY = request(7);

  private final Agenda agenda = new Agenda(CLOUD, List.of(), Outcomes.NONE);

  private static Directive.Setting setting(long id, String attribute, String value) {
    return new Directive.Setting(id, "ann", attribute, value);
  }

  private static Directive.Request request(long id) {
    return new Directive.Request(id, "ann", Directive.Kind.VERIFY, PipeSelection.ALL);
  }

  private void done(Directive directive) {
    agenda.record(Outcome.of(directive, Outcome.State.DONE, ""));
  }

  @Test
  void theAddressChangesLastAndAsAWholeAndRequestsFollow() {
    agenda.replace(CLOUD, List.of(VERIFY, HOST, PORT, LINGER));
    assertThat(agenda.nextSettings(0)).containsExactly(LINGER);
    done(LINGER);
    assertThat(agenda.nextSettings(0)).containsExactly(HOST, PORT);
    assertThat(agenda.nextRequest(0)).isEmpty();
    done(HOST);
    done(PORT);
    assertThat(agenda.nextRequest(0)).contains(VERIFY);
  }

  @Test
  void aRepeatedOrOlderDirectiveIsIgnored() {
    done(LINGER);
    done(VERIFY);
    agenda.replace(CLOUD, List.of(VERIFY, LINGER, setting(9, "linger_ms", "4")));
    assertThat(agenda.nextSettings(0)).isEmpty();
    assertThat(agenda.nextRequest(0)).isEmpty();

    agenda.replace(new UUID(2, 2), List.of(LINGER));
    assertThat(agenda.nextSettings(0)).containsExactly(LINGER);
  }

  @Test
  void aRequestWhoseOutcomeWasDisplacedDoesNotRunAgain() {
    done(VERIFY);
    LongStream.range(20, 20 + Outcomes.REQUESTS_MAX).forEach(id -> done(request(id)));
    assertThat(agenda.outcomes().of(VERIFY)).isEmpty();
    agenda.replace(CLOUD, List.of(VERIFY));
    assertThat(agenda.nextRequest(0)).isEmpty();
  }

  @Test
  void aFailedSettingIsRetriedWithGrowingPausesUntilItIsWithdrawn() {
    agenda.replace(CLOUD, List.of(HOST, VERIFY));
    agenda.failed(HOST, "no answer", false, 0);
    assertThat(agenda.nextSettings(Agenda.RETRY.firstMs() - 1)).isEmpty();
    assertThat(agenda.nextRequest(0)).contains(VERIFY);
    assertThat(agenda.nextSettings(Agenda.RETRY.firstMs())).containsExactly(HOST);
    for (int failure = 0; failure < 100; failure++) {
      agenda.failed(HOST, "no answer", false, 0);
    }
    assertThat(agenda.nextSettings(Agenda.RETRY.maxMs() - 1)).isEmpty();
    assertThat(agenda.nextSettings(Agenda.RETRY.maxMs())).containsExactly(HOST);
    agenda.replace(CLOUD, List.of());
    assertThat(agenda.nextSettings(Agenda.RETRY.maxMs())).isEmpty();
  }

  @Test
  void aRequestIsRetriedOnlyAfterALostLinkAndOnlyAFewTimes() {
    agenda.replace(CLOUD, List.of(VERIFY, request(8)));
    for (int attempt = 0; attempt < Agenda.REQUEST_ATTEMPTS_MAX; attempt++) {
      assertThat(agenda.nextRequest(Agenda.RETRY.maxMs())).contains(VERIFY);
      agenda.failed(VERIFY, "lost", true, 0);
    }
    assertThat(agenda.nextRequest(Agenda.RETRY.maxMs())).contains(request(8));
    agenda.failed(request(8), "stopped", false, 0);
    assertThat(agenda.nextRequest(Agenda.RETRY.maxMs())).isEmpty();
  }

  @Test
  void aRestartKeepsOutcomesAndAnAnnouncedAddress(@TempDir Path directory) throws IOException {
    agenda.replace(CLOUD, List.of(VERIFY, HOST, LINGER));
    done(LINGER);
    var file = new AgendasFile(directory.resolve("agendas"));
    file.write(AgendasFile.text(Map.of(3L, agenda)));
    Agenda read = file.read().get(3L);
    assertThat(read.nextSettings(0)).containsExactly(HOST);
    assertThat(read.outcomes()).isEqualTo(agenda.outcomes());

    Files.writeString(file.file(), Files.readString(file.file()).replace("\n3 ", "\n4 "));
    assertThat(file.read()).isEmpty();
  }

  @Test
  void aStatementWithADocumentIsAppliedAsAWholeAndAgainAfterItsRemoval() {
    Directive.Setting ttl = setting(LINGER.id(), "ttl", "root.** 1d");
    agenda.replace(CLOUD, List.of(LINGER, ttl));
    assertThat(agenda.nextSettings(0)).containsExactly(LINGER, ttl);
    agenda.record(Outcome.of(LINGER, Outcome.State.DONE, ""));
    agenda.record(Outcome.of(ttl, Outcome.State.DONE, ""));
    agenda.notInForce(ManagedKind.TTL);
    assertThat(agenda.nextSettings(0)).containsExactly(ttl);
  }

  @Test
  void inspectionsDisplaceNoOtherResultAndAreRepeatedAfterARestart() {
    agenda.record(Outcome.of(VERIFY, Outcome.State.DIFFERENT, ""));
    Directive inspection =
        new Directive.Request(100, "ann", Directive.Kind.SERIES, PipeSelection.ALL);
    for (long id = 80; id <= inspection.id(); id++) {
      agenda.record(Outcome.of(inspection.withId(id), Outcome.State.DONE, ""));
    }
    assertThat(agenda.outcomes().of(VERIFY)).isPresent();
    assertThat(agenda.outcomes().isOpen(request(8))).isTrue();
    assertThat(agenda.outcomes().isOpen(inspection.withId(80))).isFalse();
    assertThat(agenda.outcomes().isOpen(inspection)).isFalse();
    assertThat(agenda.outcomes().durable().isOpen(inspection)).isTrue();
  }
}
