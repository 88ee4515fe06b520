package io.sluice.datanode.statement;

import io.sluice.datanode.authority.Token;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.ClusterStatement;
import io.sluice.sql.statement.ConfigurationStatement;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.DatabaseStatement;
import io.sluice.sql.statement.DeleteData;
import io.sluice.sql.statement.JoinStatement;
import io.sluice.sql.statement.LoadFiles;
import io.sluice.sql.statement.ManagementStatement;
import io.sluice.sql.statement.PipeSinkStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.statement.ProblemStatement;
import io.sluice.sql.statement.RightsStatement;
import io.sluice.sql.statement.SenderStatement;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.sql.statement.Statement;
import io.sluice.sql.statement.TaskStatement;
import io.sluice.sql.statement.TemplateStatement;
import io.sluice.sql.statement.TtlStatement;
import io.sluice.sql.statement.UserStatement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Decides which statements go to the {@link AuditLog}, and keeps their secrets out of it. */
final class AuditedStatements {
  private static final Set<Class<?>> VERBATIM =
      Set.of(
          DeleteData.class,
          LoadFiles.class,
          ClusterStatement.LoadConfiguration.class,
          ContinuousQueryStatement.Create.class,
          SeriesStatement.Drop.class,
          DatabaseStatement.Drop.class,
          DatabaseStatement.Alter.class,
          TemplateStatement.Deactivate.class,
          TtlStatement.Set.class,
          TtlStatement.Unset.class,
          TaskStatement.RepairPipe.class,
          TaskStatement.RepairRegions.class,
          TaskStatement.Restore.class,
          ContinuousQueryStatement.Drop.class,
          ContinuousQueryStatement.Recompute.class,
          UserStatement.Drop.class,
          RightsStatement.CreateRole.class,
          RightsStatement.DropRole.class,
          RightsStatement.Grant.class,
          RightsStatement.Revoke.class,
          RightsStatement.GrantOn.class,
          RightsStatement.RevokeOn.class,
          RightsStatement.GrantRole.class,
          RightsStatement.RevokeRole.class,
          JoinStatement.CreateAuthority.class,
          JoinStatement.CreateToken.class,
          SenderStatement.Drop.class,
          SenderStatement.Revoke.class,
          ManagementStatement.Reset.class,
          ManagementStatement.Revert.class,
          ManagementStatement.Start.class,
          ManagementStatement.Retry.class,
          ManagementStatement.Recompute.class,
          ManagementStatement.Compare.class,
          ManagementStatement.Fetch.class,
          ManagementStatement.Inspect.class,
          PipeSinkStatement.Drop.class,
          PipeSinkStatement.DropIfPresent.class,
          PipeStatement.Alter.class,
          PipeStatement.Start.class,
          PipeStatement.Stop.class,
          PipeStatement.RetryQuarantine.class,
          PipeStatement.Drop.class,
          PipeStatement.DropIfPresent.class,
          ProblemStatement.DropWebhook.class,
          ProblemStatement.CreateSilence.class,
          ProblemStatement.DropSilence.class,
          ProblemStatement.RetireDevices.class,
          ProblemStatement.CreateWorkingHours.class,
          ProblemStatement.DropWorkingHours.class,
          ClusterStatement.CreateFunction.class,
          ClusterStatement.RemoveRegions.class,
          ClusterStatement.RemoveDataNodes.class,
          ClusterStatement.RemoveConfigNode.class);

  /** The text of these statements can contain a secret. */
  private static final Map<Class<?>, Function<Statement, String>> SUMMARIZED =
      Map.ofEntries(
          summary(UserStatement.Create.class, it -> "CREATE USER " + it.name()),
          summary(
              UserStatement.SetPassword.class, it -> "ALTER USER " + it.name() + " SET PASSWORD"),
          summary(
              JoinStatement.DropToken.class, it -> "DROP JOIN TOKEN " + tokenId(it.id().text())),
          summary(ProblemStatement.CreateWebhook.class, it -> "CREATE WEBHOOK " + it.name()),
          summary(PipeSinkStatement.Create.class, it -> "CREATE PIPESINK " + it.name()),
          summary(
              PipeSinkStatement.CreateIfAbsent.class,
              it -> "CREATE PIPESINK " + it.create().name()),
          summary(
              PipeSinkStatement.Alter.class,
              it -> "ALTER PIPESINK " + it.name() + " " + names(it.attributes())),
          summary(PipeStatement.Create.class, it -> "CREATE PIPE " + it.name()),
          summary(PipeStatement.CreateIfAbsent.class, it -> "CREATE PIPE " + it.create().name()),
          summary(PipeStatement.CreateFromClauses.class, it -> "CREATE PIPE " + it.name()),
          summary(PipeStatement.AlterClauses.class, it -> "ALTER PIPE " + it.name()),
          summary(
              ManagementStatement.Set.class,
              it -> "ALTER SENDERS " + it.senders() + " SET " + names(it.attributes())),
          summary(
              ConfigurationStatement.Set.class,
              it ->
                  "SET CONFIGURATION "
                      + Stream.concat(it.values().keySet().stream(), it.resets().stream())
                          .toList()));

  private AuditedStatements() {}

  /** Returns the text for the log, if the statement is audited. */
  static Optional<String> describe(Statement statement, String sql) {
    return VERBATIM.contains(statement.getClass())
        ? Optional.of(sql)
        : Optional.ofNullable(SUMMARIZED.get(statement.getClass()))
            .map(summary -> summary.apply(statement));
  }

  private static <S extends Statement> Map.Entry<Class<?>, Function<Statement, String>> summary(
      Class<S> type, Function<S, String> text) {
    return Map.entry(type, text.compose(type::cast));
  }

  private static List<String> names(List<Attribute> attributes) {
    return attributes.stream().map(Attribute::name).toList();
  }

  /** A mistyped token is still most of a secret. */
  private static String tokenId(String text) {
    return Token.parse(text).map(Token::id).orElse(text.matches("\\w{1,16}") ? text : "***");
  }
}
