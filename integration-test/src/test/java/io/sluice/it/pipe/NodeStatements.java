package io.sluice.it.pipe;

import static io.sluice.common.Patience.await;

import io.sluice.it.Sql;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;

/**
 * Runs statements as root, each call in a session of its own, so that nodes can restart in between.
 */
final class NodeStatements {
  private NodeStatements() {}

  static List<String> column(LocalNode node, String query, String column) throws Exception {
    try (Sql sql = Sql.at(node)) {
      return column(sql, query, column);
    }
  }

  static List<String> column(Sql sql, String query, String column) throws Exception {
    Sql.Table table = sql.table(query);
    return table.rows().stream().map(row -> String.valueOf(table.value(row, column))).toList();
  }

  static void run(LocalNode node, String... statements) throws Exception {
    try (Sql sql = Sql.at(node)) {
      sql.run(statements);
    }
  }

  static void eventually(ThrowingRunnable check) {
    await().untilAsserted(check);
  }
}
