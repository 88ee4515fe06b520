package io.sluice.datanode.join;

import io.sluice.common.config.UserRequirement;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.SenderState;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.datanode.access.RootPassword;
import io.sluice.datanode.authority.EdgeHosts;
import io.sluice.datanode.join.RequestFile.State;
import io.sluice.datanode.join.RequestWorker.Report;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.JoinStatement;
import io.sluice.sql.statement.Secret;
import io.sluice.sql.statement.UserStatement;
import io.sluice.sync.receiver.port.SenderUsers;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Executes {@code sluice authority} in the node. */
record AuthorityJob(OwnCluster cluster, CloudAuthority authority, SenderUsers senders)
    implements RequestWorker.Job {
  static final String KIND = "authority";
  static final String HOSTS = "hosts";

  /** Empty unless the command has SLUICE_ROOT_PASSWORD. */
  static final String ROOT_PASSWORD = "root_password";

  private static final int NAMES_MAX = 5;

  @Override
  public Report run(Map<String, String> request)
      throws IOException, StatusException, RejectedException {
    cluster.catalog().refresh();
    String password = request.get(ROOT_PASSWORD);
    RootPassword root = cluster.rootPassword();
    if (root.isReplacedBy(password)) {
      cluster.execute(new UserStatement.SetPassword("root", new Secret(password)));
    } else if (!root.isChosen() && root.isWellKnown()) {
      throw new RejectedException(
          "root keeps the password root until all nodes are upgraded. Finish the upgrade, or set SLUICE_ROOT_PASSWORD.");
    }
    // These are listed as refused soon after the authority exists.
    List<String> withoutUser = sendersWithoutUser();
    cluster.execute(
        new JoinStatement.CreateAuthority(List.of(new Attribute("hosts", request.get(HOSTS)))));
    String issuer = authority.authority().getSubjectX500Principal().getName();
    return new Report(
        State.DONE,
        "Edges can join at %s, port %d. They will trust %s."
                .formatted(
                    String.join(", ", EdgeHosts.of(cluster.catalog().catalog())),
                    authority.port(),
                    issuer)
            + refusalOf(withoutUser));
  }

  private List<String> sendersWithoutUser() throws StatusException {
    return cluster.senders().stream()
        .filter(row -> !row.isRetired() && row.getStatus() != PipeStatus.DROP)
        .filter(row -> row.getState() != SenderState.REFUSED)
        .filter(row -> row.getState() != SenderState.REVOKED)
        .filter(row -> row.getPeer().getUser().isEmpty())
        .filter(row -> !BoxName.isSubject(row.getPeer().getCertificate()))
        .map(
            row ->
                "%s (pipe %s)".formatted(row.getPipe().getClusterName(), row.getPipe().getName()))
        .toList();
  }

  private String refusalOf(List<String> names) {
    Optional<UserRequirement> requirement = senders.requirement();
    if (names.isEmpty() || requirement.isEmpty()) {
      return "";
    }
    return " These senders have no user and are now refused: %s%s. Give their sinks a user and password. %s"
        .formatted(
            String.join(", ", names.subList(0, Math.min(NAMES_MAX, names.size()))),
            names.size() > NAMES_MAX ? " and others" : "",
            requirement.get().explanation());
  }

  @Override
  public boolean isPasswordSet(Map<String, String> request) {
    String password = request.get(ROOT_PASSWORD);
    return !password.isEmpty() && cluster.hasPassword("root", password);
  }
}
