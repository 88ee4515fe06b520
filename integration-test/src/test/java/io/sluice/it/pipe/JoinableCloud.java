package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Sql;
import io.sluice.tools.local.LocalNode;
import java.time.Duration;
import java.util.List;

/** A running DataNode whose cluster has an authority. */
public record JoinableCloud(LocalNode node) {
  private static final String PASSWORD = "cloud-password";

  public static JoinableCloud create(LocalNode node, String hosts) throws Exception {
    NodeStatements.run(
        node,
        "ALTER USER root SET PASSWORD '" + PASSWORD + "'",
        "CREATE AUTHORITY WITH hosts='" + hosts + "'");
    return new JoinableCloud(node);
  }

  int port() {
    return node.port("dn_rpc_port");
  }

  public String address() {
    return "127.0.0.1:" + port();
  }

  public String token(String attributes) throws Exception {
    return column("CREATE JOIN TOKEN WITH " + attributes, "Token").get(0);
  }

  public void run(String... statements) throws Exception {
    try (Sql sql = Sql.as("root", PASSWORD, node)) {
      sql.run(statements);
    }
  }

  public List<String> column(String query, String column) throws Exception {
    try (Sql sql = Sql.as("root", PASSWORD, node)) {
      return NodeStatements.column(sql, query, column);
    }
  }

  public Sql.Table table(String query) throws Exception {
    try (Sql sql = Sql.as("root", PASSWORD, node)) {
      return sql.table(query);
    }
  }

  void awaitColumn(String query, String column, String... values) {
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(() -> assertThat(column(query, column)).containsExactly(values));
  }
}
