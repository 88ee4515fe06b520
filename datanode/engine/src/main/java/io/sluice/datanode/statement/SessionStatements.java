package io.sluice.datanode.statement;

import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.SessionStatement;
import org.apache.tsfile.enums.TSDataType;

/** Executes SHOW CURRENT_USER and the other statements about a session. */
final class SessionStatements {
  private SessionStatements() {}

  static StatementResult execute(SessionStatement statement, String user, long now) {
    if (!(statement instanceof SessionStatement.Show show)) {
      return new StatementResult.Done();
    }
    ResultTable table = new ResultTable();
    ResultTable filled =
        switch (show.what()) {
          case USER -> table.columns(TSDataType.STRING, "CurrentUser").row(user);
          case SQL_DIALECT -> table.columns(TSDataType.STRING, "CurrentSqlDialect").row("TREE");
          case TIMESTAMP -> table.columns(TSDataType.TIMESTAMP, "CurrentTimestamp").row(now);
          // Only a session of the table model can have a current database.
          case DATABASE -> table.columns(TSDataType.STRING, "CurrentDatabase").row((Object) null);
        };
    return filled.result();
  }
}
