package io.sluice.datanode.join;

import io.sluice.common.authority.Pem;
import io.sluice.common.path.PatternList;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.common.sync.LinkPolicy;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.join.RequestFile.State;
import io.sluice.datanode.join.RequestWorker.Report;
import io.sluice.datanode.pipe.PipeConverter;
import io.sluice.datanode.statement.pipe.ManagedSettings;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.report.Reception;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Executes {@code sluice join} in the node of the box. Only the steps up to the enrolment can
 * reject the join, and they change nothing. The later steps are repeated until they succeed.
 */
record JoinJob(OwnCluster cluster, ManagedCertificates managed, MonotonicClock clock)
    implements RequestWorker.Job {
  static final String KIND = "join";
  private static final long CONNECT_MS_MAX = 15_000;
  private static final long POLL_MS = 200;

  @Override
  public Report run(Map<String, String> fields)
      throws IOException, StatusException, RejectedException {
    JoinRequest request = JoinRequest.of(fields);
    var sensors = new SensorUser(cluster, request.sensorPassword());
    if (request.unattended()) {
      // The sensors must not wait for the cloud.
      sensors.create();
    }
    var check = new JoinCheck(cluster, managed, request);
    check.ofBox();
    var call =
        new CloudCall(
            request.cloud(), LinkPolicy.ofValidated(request.linkOf(cluster.sink())).proxy());
    CloudFacts cloud = verifiedFacts(call, request);
    check.against(cloud);

    KeyFile keyFile = managed.joinKey(cluster.id());
    KeyFile.Content key = keyFile.read();
    BoxLogin login = BoxLogin.of(request.name(), key, cluster, managed);
    JoinMessage answer =
        call.certificate(
            CallTls.trusting(cloud.authorities().get(0), cloud, keyFile.keyManager()),
            message(request, login));
    managed.trust(
        Stream.concat(
                Stream.of(Pem.parse(answer.field(1))),
                cloud.authorities().stream()
                    .filter(each -> request.token().pins(each.getPublicKey())))
            .toList());
    managed.replaceBox(key.key(), answer);
    try {
      var joined = new JoinedPipe(cluster, request, answer.options());
      PipeInfo pipe = joined.start(login, managed.sinkTrustStore());
      sensors.create();
      List<String> warnings = new ArrayList<>(joined.warnings());
      if (cloud.builtIn().isEmpty() && ManagedSettings.allowed(pipe).isPresent()) {
        warnings.add(
            "The cloud runs version 0.4.0, so its stored settings apply only after the first rows.");
      }
      return report(request, pipe, warnings);
    } catch (StatusException e) {
      throw new IOException(
          "The cloud has enrolled this edge, but its pipe is not set up yet: " + e.getMessage(), e);
    }
  }

  private static CloudFacts verifiedFacts(CloudCall call, JoinRequest request)
      throws IOException, RejectedException {
    CloudFacts claimed = call.unverifiedFacts();
    for (X509Certificate authority : claimed.authorities()) {
      if (request.token().pins(authority.getPublicKey())) {
        return call.facts(CallTls.trusting(authority, claimed, null));
      }
    }
    String problem =
        "The server at %s is not the cloud that made this token: it has another authority. The token was not sent. Check the address and the token. If the cloud has changed its own certificate, create a new token."
            .formatted(request.cloud());
    // Anybody may have answered, and nobody would repeat an unattended join.
    if (request.unattended()) {
      throw new IOException(problem);
    }
    throw new RejectedException(problem);
  }

  private JoinMessage message(JoinRequest request, BoxLogin login) throws StatusException {
    return JoinAnswers.request(
            JoinMessage.Type.JOIN, request.token(), request.name(), cluster.id(), login.verifier())
        .with(
            cluster.pipe().filter(PipeInfo::isSyncDeletions).isPresent()
                ? Map.of(JoinAnswers.DELETES, "true")
                : Map.of());
  }

  /** Waits for the cloud to accept the pipe. */
  private Report report(JoinRequest request, PipeInfo pipe, List<String> warnings)
      throws IOException {
    SyncSender sender = cluster.service().sender();
    long number = pipe.getNumber();
    sender.reconnect(number);
    Backoff backoff = Backoff.within(clock, CONNECT_MS_MAX, POLL_MS);
    boolean accepted;
    do {
      backoff.pause(e -> new IOException("The node is stopping.", e));
      accepted =
          sender.reception(number) == Reception.ACCEPTED
              && sender.health(number).level() != Health.Level.ERROR;
    } while (!backoff.expired()
        && !(accepted
            && sender.reports().stream()
                .allMatch(feed -> feed.pipeNumber() != number || feed.connected())));
    String cause = sender.health(number).cause();
    var text =
        new StringBuilder(
            "This edge has joined %s as %s. ".formatted(request.cloud(), request.name()));
    if (accepted) {
      String patterns = PatternList.join(PipeScopeConverter.of(pipe).selection().patterns());
      text.append(
          "The pipe %s sends %s to %s."
              .formatted(
                  BoxName.PIPE,
                  patterns.equals("root.**") ? "its data" : patterns,
                  BoxName.prefix(request.name())));
      if (PipeConverter.freesDelivered(pipe)) {
        text.append(" When the disk fills up, the edge frees its oldest delivered data.");
      }
    } else {
      text.append(
          "The pipe %1$s does not send yet, and keeps trying. See SHOW PIPE %1$s DETAILS."
              .formatted(BoxName.PIPE));
    }
    Stream.concat(Stream.of(cause), warnings.stream())
        .filter(warning -> !warning.isEmpty())
        .forEach(warning -> text.append("\nWarning: ").append(warning));
    return new Report(accepted ? State.DONE : State.UNCONFIRMED, text.toString());
  }

  @Override
  public boolean isPasswordSet(Map<String, String> fields) {
    return new SensorUser(cluster, fields.get(JoinRequest.SENSOR_PASSWORD)).hasPassword();
  }
}
