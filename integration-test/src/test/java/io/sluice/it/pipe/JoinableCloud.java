package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Sql;
import io.sluice.tools.local.LocalNode;
import java.time.Duration;
import java.util.List;

/** A running DataNode whose cluster has an authority. */
record JoinableCloud(LocalNode node) {
  private static final String PASSWORD = "cloud-password";

  static JoinableCloud create(LocalNode node, String hosts) throws Exception {
    NodeStatements.run(
        node,
        "ALTER USER root SET PASSWORD '" + PASSWORD + "'",
        "CREATE AUTHORITY WITH hosts='" + hosts + "'");
    return new JoinableCloud(node);
  }

  int port() {
    return node.port("dn_rpc_port");
  }

  String address() {
    return "127.0.0.1:" + port();
  }

  String token(String attributes) throws Exception {
    return column("CREATE JOIN TOKEN WITH " + attributes, "Token").get(0);
  }

  void run(String... statements) throws Exception {
    try (Sql sql = Sql.as("root", PASSWORD, node)) {
      sql.run(statements);
    }
  }

  List<String> column(String query, String column) throws Exception {
    try (Sql sql = Sql.as("root", PASSWORD, node)) {
      return NodeStatements.column(sql, query, column);
    }
  }

  void awaitColumn(String query, String column, String... values) {
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(() -> assertThat(column(query, column)).containsExactly(values));
  }
}
