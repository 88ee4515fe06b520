package io.sluice.datanode.join;

import io.sluice.common.config.Settings;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.receiver.port.SenderUsers;

/** Runs the requests of a node's commands and the renewal of its certificates. */
public final class JoinTasks implements AutoCloseable {
  private static final long INTERVAL_MS = 1_000;

  /** Calls to the cloud can block, so they must not delay the work as a cloud. */
  private final Lane asBox = Lane.serial("join");

  private final Lane asCloud = Lane.serial("authority");

  /** Starts the tasks. */
  public JoinTasks(
      Settings settings,
      OwnCluster cluster,
      ManagedCertificates managed,
      CloudAuthority authority,
      ClientAuthority forClients,
      SenderUsers senders,
      NodeProblems problems,
      MonotonicClock clock) {
    var authorities =
        new RequestWorker(
            RequestFile.of(settings, AuthorityJob.KIND),
            new AuthorityJob(cluster, authority, senders),
            clock);
    var joins =
        new RequestWorker(
            RequestFile.of(settings, JoinJob.KIND), new JoinJob(cluster, managed, clock), clock);
    var renewer = new CertificateRenewer(settings, cluster, managed, problems, clock);
    asCloud.repeat(
        0,
        INTERVAL_MS,
        () -> {
          authorities.poll();
          forClients.maintain();
          authority.maintain();
        });
    if (!settings.isRehearsal()) {
      asBox.repeat(
          0,
          INTERVAL_MS,
          () -> {
            joins.poll();
            renewer.poll();
          });
    }
  }

  @Override
  public void close() {
    asBox.shutdownNow();
    asCloud.shutdownNow();
  }
}
