package io.sluice.datanode.join;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.join.RequestFile.State;
import io.sluice.datanode.join.RequestWorker.Report;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.JoinStatement;
import io.sluice.sql.statement.Secret;
import io.sluice.sql.statement.UserStatement;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Executes {@code sluice authority} in the node. */
record AuthorityJob(OwnCluster cluster, CloudAuthority authority) implements RequestWorker.Job {
  static final String KIND = "authority";
  static final String HOSTS = "hosts";
  static final String ROOT_PASSWORD = "root_password";

  @Override
  public Report run(Map<String, String> request) throws IOException, StatusException {
    cluster.catalog().refresh();
    if (cluster.hasPassword("root", "root")) {
      cluster.execute(
          new UserStatement.SetPassword("root", new Secret(request.get(ROOT_PASSWORD))));
    }
    cluster.execute(
        new JoinStatement.CreateAuthority(List.of(new Attribute("hosts", request.get(HOSTS)))));
    String issuer = authority.authority().getSubjectX500Principal().getName();
    return new Report(
        State.DONE,
        "Edges can join at %s, port %d. They will trust %s."
            .formatted(
                String.join(", ", cluster.catalog().catalog().getJoins().getAuthority().getHosts()),
                authority.port(),
                issuer));
  }

  @Override
  public boolean isPasswordSet(Map<String, String> request) {
    return cluster.hasPassword("root", request.get(ROOT_PASSWORD));
  }
}
