package io.sluice.sql.builder;

import io.sluice.common.time.TimeRange;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.DatabaseStatement;
import io.sluice.sql.statement.DeleteData;
import io.sluice.sql.statement.Explain;
import io.sluice.sql.statement.JoinStatement;
import io.sluice.sql.statement.PipeSinkStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.statement.QueryStatement;
import io.sluice.sql.statement.Secret;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SenderStatement;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.sql.statement.Statement;
import io.sluice.sql.statement.TaskStatement;
import io.sluice.sql.statement.TtlStatement;
import io.sluice.sql.statement.UserStatement;
import io.sluice.sql.time.TimeContext;
import java.util.List;
import org.antlr.v4.runtime.tree.Trees;

/** The record for a statement's tree: one method per alternative of rule {@code statement}. */
public final class StatementBuilder extends ClusterBuilder {
  private final TimeContext moment;
  private final InsertRows rows;

  /**
   * @param rows what was taken out of the tree while it was read; null if it was no INSERT
   */
  public StatementBuilder(TimeContext moment, InsertRows rows) {
    this.moment = moment;
    this.rows = rows;
  }

  @Override
  public Statement visitSingleStatement(SqlGrammar.SingleStatementContext context) {
    return visit(context.statement());
  }

  // ---- databases

  @Override
  public Statement visitCreateDatabase(SqlGrammar.CreateDatabaseContext context) {
    return new DatabaseStatement.Create(
        Words.exact(context.path()), TtlText.resolved(Words.attributes(context.attribute())));
  }

  @Override
  public Statement visitSetStorageGroup(SqlGrammar.SetStorageGroupContext context) {
    return new DatabaseStatement.Create(
        Words.exact(context.path()), TtlText.resolved(Words.attributes(context.attribute())));
  }

  @Override
  public Statement visitAlterDatabase(SqlGrammar.AlterDatabaseContext context) {
    return new DatabaseStatement.Alter(
        Words.pattern(context.path()), TtlText.resolved(Words.attributes(context.attribute())));
  }

  @Override
  public Statement visitDropDatabases(SqlGrammar.DropDatabasesContext context) {
    return new DatabaseStatement.Drop(Words.patterns(context.path()), context.force != null);
  }

  @Override
  public Statement visitSetSpaceQuota(SqlGrammar.SetSpaceQuotaContext context) {
    return QuotaBuilder.set(context);
  }

  @Override
  public Statement visitShowSpaceQuota(SqlGrammar.ShowSpaceQuotaContext context) {
    return QuotaBuilder.show(context);
  }

  @Override
  public Statement visitShowDatabases(SqlGrammar.ShowDatabasesContext context) {
    return new DatabaseStatement.Show(
        Words.patternOrEverything(context.path()),
        context.DETAILS() != null,
        Limits.slice(context.limits()));
  }

  @Override
  public Statement visitCountDatabases(SqlGrammar.CountDatabasesContext context) {
    return new DatabaseStatement.Count(Words.patternOrEverything(context.path()));
  }

  @Override
  public Statement visitSetTtl(SqlGrammar.SetTtlContext context) {
    if (context.INF() != null) {
      return new TtlStatement.Set(Words.pattern(context.path()), Long.MAX_VALUE);
    }
    String length = (context.INT() != null ? context.INT() : context.DURATION()).getText();
    return new TtlStatement.Set(Words.pattern(context.path()), TtlText.milliseconds(length));
  }

  @Override
  public Statement visitUnsetTtl(SqlGrammar.UnsetTtlContext context) {
    return new TtlStatement.Unset(Words.pattern(context.path()));
  }

  @Override
  public Statement visitShowTtl(SqlGrammar.ShowTtlContext context) {
    return new TtlStatement.Show(
        context.ALL() != null ? List.of(Words.EVERYTHING) : Words.patterns(context.path()));
  }

  // ---- time series

  @Override
  public Statement visitCreateTimeseries(SqlGrammar.CreateTimeseriesContext context) {
    return SeriesBuilder.create(context);
  }

  @Override
  public Statement visitCreateAlignedTimeseries(SqlGrammar.CreateAlignedTimeseriesContext context) {
    return SeriesBuilder.createAligned(context);
  }

  @Override
  public Statement visitDropTimeseries(SqlGrammar.DropTimeseriesContext context) {
    return new SeriesStatement.Drop(Words.patterns(context.path()));
  }

  @Override
  public Statement visitShowTimeseries(SqlGrammar.ShowTimeseriesContext context) {
    return SeriesBuilder.show(
        context, Limits.limit(context.limits()), Limits.offset(context.limits()), moment);
  }

  @Override
  public Statement visitShowSampling(SqlGrammar.ShowSamplingContext context) {
    return new SeriesStatement.ShowSampling(
        Words.patternOrEverything(context.path()),
        Limits.limit(context.limits()),
        Limits.offset(context.limits()));
  }

  @Override
  public Statement visitAlterTimeseries(SqlGrammar.AlterTimeseriesContext context) {
    return AlterationBuilder.alter(context);
  }

  @Override
  public Statement visitCountTimeseries(SqlGrammar.CountTimeseriesContext context) {
    return SeriesBuilder.count(context, moment);
  }

  @Override
  public Statement visitCountNodes(SqlGrammar.CountNodesContext context) {
    return new SeriesStatement.CountNodes(
        Words.pattern(context.path()), NodeNumbers.one(context.INT().getSymbol()));
  }

  @Override
  public Statement visitShowChildren(SqlGrammar.ShowChildrenContext context) {
    return new SeriesStatement.ShowChildren(
        context.path() == null ? List.of("root") : Words.pattern(context.path()),
        context.PATHS() != null);
  }

  @Override
  public Statement visitShowDevices(SqlGrammar.ShowDevicesContext context) {
    return new SeriesStatement.ShowDevices(
        Words.patternOrEverything(context.path()),
        context.WITH() != null,
        SeriesBuilder.deviceFilter(context.deviceFilter(), context.condition(), moment),
        Limits.limit(context.limits()),
        Limits.offset(context.limits()));
  }

  @Override
  public Statement visitCountDevices(SqlGrammar.CountDevicesContext context) {
    return new SeriesStatement.CountDevices(
        Words.patternOrEverything(context.path()),
        SeriesBuilder.deviceFilter(context.deviceFilter(), context.condition(), moment));
  }

  @Override
  public Statement visitAboutTemplates(SqlGrammar.AboutTemplatesContext context) {
    return new TemplateBuilder().visit(context.templateStatement());
  }

  // ---- points

  @Override
  public Statement visitDeleteData(SqlGrammar.DeleteDataContext context) {
    Where where =
        Where.of(
            context.condition() == null
                ? null
                : new ExpressionBuilder(moment).of(context.condition()));
    if (where.rows() != null) {
      throw ParseRefusal.semantic(
          Where.hasSeries(where.rows())
              ? "For delete statement, where clause can only contain time expressions,"
                  + " value filter is not currently supported."
              : "Only one range of time can stand in the WHERE of a DELETE: "
                  + ParseRefusal.textOf(context.condition()));
    }
    return new DeleteData(
        Words.patterns(context.path()),
        where.times(),
        !Trees.findAllTokenNodes(context, SqlGrammar.INT).isEmpty());
  }

  @Override
  public Statement visitInsert(SqlGrammar.InsertContext context) {
    return rows.insert(Words.exact(context.path()), context.ALIGNED() != null);
  }

  @Override
  public Statement visitSelectStatement(SqlGrammar.SelectStatementContext context) {
    Select query = new SelectBuilder(moment).select(context.select());
    return context.select().intoClause() == null
        ? query
        : IntoBuilder.into(query, context.select().intoClause());
  }

  /** An INTO is ignored: EXPLAIN only describes the query. */
  @Override
  public Statement visitExplain(SqlGrammar.ExplainContext context) {
    boolean analyze = context.ANALYZE() != null;
    if (analyze && context.select().intoClause() != null) {
      throw ParseRefusal.semantic("EXPLAIN ANALYZE does not write data. Remove the INTO clause.");
    }
    return new Explain(
        new SelectBuilder(moment).select(context.select()), analyze, context.VERBOSE() != null);
  }

  @Override
  public Statement visitLoadFiles(SqlGrammar.LoadFilesContext context) {
    return LoadBuilder.load(context);
  }

  // ---- continuous queries

  @Override
  public Statement visitCreateContinuousQuery(SqlGrammar.CreateContinuousQueryContext context) {
    return new ContinuousQueryBuilder(moment).create(context);
  }

  @Override
  public Statement visitDropContinuousQuery(SqlGrammar.DropContinuousQueryContext context) {
    return new ContinuousQueryStatement.Drop(Words.name(context.identifier()));
  }

  @Override
  public Statement visitRecomputeContinuousQuery(
      SqlGrammar.RecomputeContinuousQueryContext context) {
    TimeRange times =
        new SelectionBuilder(moment).recomputed(context.condition(), "RECOMPUTE CONTINUOUS QUERY");
    return new ContinuousQueryStatement.Recompute(
        Words.name(context.identifier()), times, context.force != null);
  }

  @Override
  public Statement visitShowContinuousQueries(SqlGrammar.ShowContinuousQueriesContext context) {
    return new ContinuousQueryStatement.Show();
  }

  // ---- open queries

  @Override
  public Statement visitShowQueries(SqlGrammar.ShowQueriesContext context) {
    return new QueryStatement.Show(Limits.limit(context.limits()), Limits.offset(context.limits()));
  }

  @Override
  public Statement visitKillQuery(SqlGrammar.KillQueryContext context) {
    return new QueryStatement.Kill(Words.word(context.queryId()));
  }

  @Override
  public Statement visitKillAllQueries(SqlGrammar.KillAllQueriesContext context) {
    return new QueryStatement.KillAll();
  }

  // ---- pipesinks and pipes

  @Override
  public Statement visitShowPipeSinkTypes(SqlGrammar.ShowPipeSinkTypesContext context) {
    return new PipeSinkStatement.ShowTypes();
  }

  @Override
  public Statement visitShowPipeSinks(SqlGrammar.ShowPipeSinksContext context) {
    return new PipeSinkStatement.Show(PipeBuilder.nameOrNull(context.identifier()));
  }

  @Override
  public Statement visitCreatePipeSink(SqlGrammar.CreatePipeSinkContext context) {
    PipeSinkStatement.Create create =
        new PipeSinkStatement.Create(
            Words.name(context.name),
            Words.name(context.type),
            Words.sinkAttributes(context.sinkAttribute()));
    return context.EXISTS() == null ? create : new PipeSinkStatement.CreateIfAbsent(create);
  }

  @Override
  public Statement visitAlterPipeSink(SqlGrammar.AlterPipeSinkContext context) {
    return new PipeSinkStatement.Alter(
        Words.name(context.name), Words.sinkAttributes(context.sinkAttribute()));
  }

  @Override
  public Statement visitDropPipeSink(SqlGrammar.DropPipeSinkContext context) {
    String name = Words.name(context.identifier());
    return context.EXISTS() == null
        ? new PipeSinkStatement.Drop(name)
        : new PipeSinkStatement.DropIfPresent(name);
  }

  @Override
  public Statement visitShowPipes(SqlGrammar.ShowPipesContext context) {
    return new PipeStatement.Show(
        PipeBuilder.nameOrNull(context.identifier()), Limits.slice(context.limits()));
  }

  @Override
  public Statement visitShowPipeQuarantine(SqlGrammar.ShowPipeQuarantineContext context) {
    return new PipeStatement.Quarantine(PipeBuilder.nameOrNull(context.identifier()));
  }

  @Override
  public Statement visitVerifyPipe(SqlGrammar.VerifyPipeContext context) {
    return new TaskStatement.VerifyPipe(
        Words.name(context.identifier()),
        new SelectionBuilder(moment).timesOf(context.condition(), "VERIFY PIPE"),
        context.DETACHED() != null);
  }

  @Override
  public Statement visitRepairPipe(SqlGrammar.RepairPipeContext context) {
    return new TaskStatement.RepairPipe(
        Words.name(context.identifier()),
        context.force != null,
        new SelectionBuilder(moment).timesOf(context.condition(), "REPAIR PIPE"),
        context.DETACHED() != null);
  }

  @Override
  public Statement visitFetchPipe(SqlGrammar.FetchPipeContext context) {
    return new TaskStatement.FetchPipe(
        Words.name(context.identifier()),
        new SelectionBuilder(moment).timesOf(context.condition(), "FETCH PIPE"),
        context.DETACHED() != null);
  }

  @Override
  public Statement visitRestore(SqlGrammar.RestoreContext context) {
    return RestoreBuilder.restore(context, moment);
  }

  @Override
  public Statement visitShowTasks(SqlGrammar.ShowTasksContext context) {
    return new TaskStatement.ShowAll();
  }

  @Override
  public Statement visitShowTask(SqlGrammar.ShowTaskContext context) {
    return new TaskStatement.Show(NodeNumbers.one(context.INT().getSymbol()));
  }

  @Override
  public Statement visitStopTask(SqlGrammar.StopTaskContext context) {
    return new TaskStatement.Stop(NodeNumbers.one(context.INT().getSymbol()));
  }

  @Override
  public Statement visitRetryPipeQuarantine(SqlGrammar.RetryPipeQuarantineContext context) {
    return new PipeStatement.RetryQuarantine(
        PipeBuilder.nameOrNull(context.identifier()), context.force != null);
  }

  @Override
  public Statement visitShowPipeDetails(SqlGrammar.ShowPipeDetailsContext context) {
    return new PipeStatement.Details(
        PipeBuilder.nameOrNull(context.identifier()),
        Words.patterns(context.path()),
        Limits.slice(context.limits()));
  }

  @Override
  public Statement visitCreatePipe(SqlGrammar.CreatePipeContext context) {
    if (context.sink == null) {
      return PipeClauseBuilder.create(context);
    }
    PipeStatement.Create create = new PipeBuilder(moment).create(context);
    return context.EXISTS() == null ? create : new PipeStatement.CreateIfAbsent(create);
  }

  @Override
  public Statement visitShowSenders(SqlGrammar.ShowSendersContext context) {
    return new SenderStatement.Show(
        context.condition() == null ? null : new ExpressionBuilder(moment).of(context.condition()),
        Limits.slice(context.limits()));
  }

  @Override
  public Statement visitManagementStatement(SqlGrammar.ManagementStatementContext context) {
    return new ManagementBuilder(moment).of(context.management());
  }

  @Override
  public Statement visitProblemStatement(SqlGrammar.ProblemStatementContext context) {
    return new ProblemBuilder(moment).of(context.problems());
  }

  @Override
  public Statement visitRevokeSender(SqlGrammar.RevokeSenderContext context) {
    return new SenderStatement.Revoke(
        context.sender == null
            ? Words.unquoted(context.STRING().getText())
            : Words.name(context.sender));
  }

  @Override
  public Statement visitDropSender(SqlGrammar.DropSenderContext context) {
    return new SenderStatement.Drop(
        context.sender == null
            ? Words.unquoted(context.STRING().getText())
            : Words.name(context.sender),
        PipeBuilder.nameOrNull(context.pipe));
  }

  @Override
  public Statement visitAlterPipe(SqlGrammar.AlterPipeContext context) {
    return context.pipeChange().isEmpty() && context.EXISTS() == null
        ? new PipeBuilder(moment).alter(context)
        : PipeClauseBuilder.alter(context);
  }

  @Override
  public Statement visitShowCreatePipe(SqlGrammar.ShowCreatePipeContext context) {
    return new PipeStatement.ShowCreate(Words.name(context.identifier()));
  }

  @Override
  public Statement visitStartPipe(SqlGrammar.StartPipeContext context) {
    return new PipeStatement.Start(Words.name(context.identifier()));
  }

  @Override
  public Statement visitStopPipe(SqlGrammar.StopPipeContext context) {
    return new PipeStatement.Stop(Words.name(context.identifier()));
  }

  @Override
  public Statement visitDropPipe(SqlGrammar.DropPipeContext context) {
    String name = Words.name(context.identifier());
    return context.EXISTS() == null
        ? new PipeStatement.Drop(name)
        : new PipeStatement.DropIfPresent(name);
  }

  // ---- users

  @Override
  public Statement visitCreateUser(SqlGrammar.CreateUserContext context) {
    return new UserStatement.Create(Words.name(context.userName()), Words.secret(context.password));
  }

  @Override
  public Statement visitDropUser(SqlGrammar.DropUserContext context) {
    return new UserStatement.Drop(Words.name(context.userName()));
  }

  @Override
  public Statement visitSetPassword(SqlGrammar.SetPasswordContext context) {
    return new UserStatement.SetPassword(
        Words.name(context.userName()), Words.secret(context.password));
  }

  @Override
  public Statement visitListUsers(SqlGrammar.ListUsersContext context) {
    return new UserStatement.ListAll();
  }

  @Override
  public Statement visitRightsStatement(SqlGrammar.RightsStatementContext context) {
    return RightsBuilder.rights(context.rights());
  }

  @Override
  public Statement visitPipeServer(SqlGrammar.PipeServerContext context) {
    throw ParseRefusal.semantic(
        "The pipe service is always open on the client port; there is no PIPESERVER to manage");
  }

  @Override
  public Statement visitCreateAuthority(SqlGrammar.CreateAuthorityContext context) {
    return new JoinStatement.CreateAuthority(Words.attributes(context.attribute()));
  }

  @Override
  public Statement visitCreateJoinToken(SqlGrammar.CreateJoinTokenContext context) {
    return new JoinStatement.CreateToken(Words.attributes(context.attribute()));
  }

  @Override
  public Statement visitShowJoinTokens(SqlGrammar.ShowJoinTokensContext context) {
    return new JoinStatement.ShowTokens();
  }

  @Override
  public Statement visitDropJoinToken(SqlGrammar.DropJoinTokenContext context) {
    return new JoinStatement.DropToken(new Secret(Words.unquoted(context.STRING().getText())));
  }
}
