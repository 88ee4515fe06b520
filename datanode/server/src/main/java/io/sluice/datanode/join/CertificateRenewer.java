package io.sluice.datanode.join;

import io.sluice.common.config.HostPort;
import io.sluice.common.config.Settings;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.RetryDelay;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.datanode.authority.Token;
import io.sluice.datanode.problem.RenewalWatch;
import io.sluice.datanode.statement.pipe.SinkTargets;
import io.sluice.sync.sender.config.SinkTarget;
import io.sluice.sync.sender.report.Reception;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the certificate of a box at any node of its cloud: after each start, daily, and when the
 * cloud begins to refuse its pipe. The expiry is not consulted, because the clock of a box can be
 * wrong. Used by one thread.
 */
final class CertificateRenewer {
  /** The request that has the token of SLUICE_JOIN. */
  static final String RETURN_KIND = "return";

  private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewer.class);
  private static final RetryDelay RETRY = new RetryDelay(1_000, TimeUnit.MINUTES.toMillis(5));
  private static final long REJECTED_PAUSE_MS = TimeUnit.HOURS.toMillis(1);

  private static final long RENEWED_PAUSE_MS = TimeUnit.DAYS.toMillis(1);

  private final Settings settings;
  private final OwnCluster cluster;
  private final ManagedCertificates managed;
  private final MonotonicClock clock;
  private final RenewalWatch watch;
  private long dueAtMs;
  private long retryMs = RETRY.firstMs();
  private String failure = "";
  private boolean refused;

  /** The certificate that the last poll has left. Only a join replaces it between two polls. */
  private Optional<TlsIdentity> known;

  /** With this token, the box returns to a cloud whose backup was older than the join. */
  private Optional<Token> token = Optional.empty();

  CertificateRenewer(
      Settings settings,
      OwnCluster cluster,
      ManagedCertificates managed,
      NodeProblems problems,
      MonotonicClock clock) {
    this.watch = new RenewalWatch(problems);
    this.settings = settings;
    this.cluster = cluster;
    this.managed = managed;
    this.clock = clock;
    this.known = managed.box();
    this.dueAtMs = clock.nowMs();
    try {
      takeToken();
    } catch (IOException e) {
      warn(e);
    }
  }

  void poll() {
    Optional<TlsIdentity> box = managed.box();
    if (!box.equals(known)) {
      known = box;
      failure = "";
      watch.succeeded();
      dueAtMs = clock.nowMs() + RENEWED_PAUSE_MS;
    }
    if (box.isEmpty() || (!isNewlyRefused() && clock.nowMs() < dueAtMs)) {
      return;
    }
    long pauseMs;
    try {
      pauseMs = renew(box.get()) ? RENEWED_PAUSE_MS : RETRY.maxMs();
      watch.succeeded();
    } catch (IOException | StatusException e) {
      pauseMs = retryMs;
      retryMs = RETRY.following(retryMs);
      warn(e);
      watch.failed(failure, cluster.service().sender().answeredHeartbeats().orElse(0));
    } catch (RejectedException e) {
      pauseMs = REJECTED_PAUSE_MS;
      warn(e);
      if (!refused) {
        watch.rejected(failure);
      }
    }
    known = managed.box();
    dueAtMs = clock.nowMs() + pauseMs;
  }

  private boolean isNewlyRefused() {
    boolean before = refused;
    refused =
        cluster
            .localPipe()
            .filter(
                pipe -> cluster.service().sender().reception(pipe.getNumber()) == Reception.REFUSED)
            .isPresent();
    return refused && !before;
  }

  private boolean renew(TlsIdentity box) throws IOException, StatusException, RejectedException {
    Optional<PipeSinkInfo> sink = cluster.sinks().stream().filter(managed::isUsedBy).findFirst();
    if (sink.isEmpty() || managed.hasJoinedAsOtherThan(cluster.id())) {
      return false;
    }
    SinkTarget target = SinkTargets.of(sink.get());
    List<IOException> failures = new ArrayList<>();
    for (HostPort node : cluster.service().sender().addresses(target.address())) {
      try {
        renewAt(new CloudCall(node, target.link().proxy()), box);
        return true;
      } catch (IOException e) {
        failures.add(e);
      }
    }
    throw failures.get(0);
  }

  private void renewAt(CloudCall call, TlsIdentity box)
      throws IOException, StatusException, RejectedException {
    KeyFile.Content key = ManagedCertificates.boxKey(settings).read();
    JoinMessage answer;
    try {
      answer = call.certificate(CallTls.of(box), JoinMessage.of(JoinMessage.Type.RENEW));
    } catch (RejectedException notEnrolled) {
      answer = enrolAgain(call, box, key).orElseThrow(() -> notEnrolled);
    }
    managed.replaceBox(key.key(), answer);
    failure = "";
    retryMs = RETRY.firstMs();
    LOG.info(
        "Renewed the certificate of this box until {}", managed.box().orElseThrow().expiresAt());
  }

  private Optional<JoinMessage> enrolAgain(CloudCall call, TlsIdentity box, KeyFile.Content key)
      throws IOException, StatusException {
    Optional<PipeInfo> running =
        cluster.localPipe().filter(pipe -> pipe.getStatus() == PipeStatus.RUNNING);
    if (token.isEmpty() || running.isEmpty()) {
      return Optional.empty();
    }
    String name = managed.boxName().orElseThrow();
    JoinMessage request =
        JoinAnswers.request(
            JoinMessage.Type.RETURN,
            token.get(),
            name,
            cluster.id(),
            BoxLogin.of(name, key, cluster, managed).verifier());
    try {
      JoinMessage answer = call.certificate(CallTls.of(box), request);
      cluster.service().sender().reconnect(running.get().getNumber());
      return Optional.of(answer);
    } catch (IOException | RejectedException e) {
      // A cloud of version 0.4.0 closes the connection.
      if (e instanceof IOException temporary && !(e.getCause() instanceof EOFException)) {
        throw temporary;
      }
      LOG.warn(
          "The cloud does not admit this edge again with the token in SLUICE_JOIN: {}",
          e.getMessage());
      return Optional.empty();
    }
  }

  /** Keeps the token only in memory, so that it is gone when the operator removes the variable. */
  private void takeToken() throws IOException {
    RequestFile file = RequestFile.of(settings, RETURN_KIND);
    file.pending().ifPresent(fields -> token = Token.parse(fields.get(JoinRequest.TOKEN)));
    Files.deleteIfExists(file.request());
  }

  private void warn(Exception cause) {
    String text = FileTrouble.textOf(cause);
    if (!text.equals(failure)) {
      LOG.warn("Cannot renew the certificate of this box yet: {}", text);
    }
    failure = text;
  }
}
