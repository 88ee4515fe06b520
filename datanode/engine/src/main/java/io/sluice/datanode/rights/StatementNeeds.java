package io.sluice.datanode.rights;

import io.sluice.common.config.ConfigurationChange;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Privilege;
import io.sluice.common.sync.ManagedKind;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.into.IntoQueries;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.ClusterStatement;
import io.sluice.sql.statement.ConfigurationStatement;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.DatabaseStatement;
import io.sluice.sql.statement.DeleteData;
import io.sluice.sql.statement.Explain;
import io.sluice.sql.statement.Insert;
import io.sluice.sql.statement.JoinStatement;
import io.sluice.sql.statement.LoadFiles;
import io.sluice.sql.statement.ManagementStatement;
import io.sluice.sql.statement.PipeSinkStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.statement.ProblemStatement;
import io.sluice.sql.statement.QueryStatement;
import io.sluice.sql.statement.QuotaStatement;
import io.sluice.sql.statement.RightsStatement;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SelectInto;
import io.sluice.sql.statement.SenderStatement;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.sql.statement.SessionStatement;
import io.sluice.sql.statement.Statement;
import io.sluice.sql.statement.TaskStatement;
import io.sluice.sql.statement.TemplateStatement;
import io.sluice.sql.statement.TtlStatement;
import io.sluice.sql.statement.UserStatement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The privileges that each statement needs, as in IoTDB 1.2. Statements that IoTDB reserves for
 * root need {@link Privilege#MAINTAIN} here.
 */
public final class StatementNeeds {
  private static final String ROOT = "root";

  /** Statements whose needs do not depend on their content. */
  private static final Map<Class<? extends Statement>, Need> FIXED =
      Map.ofEntries(
          Map.entry(ClusterStatement.SetTimeZone.class, Need.NOTHING),
          Map.entry(SessionStatement.Show.class, Need.NOTHING),
          Map.entry(SessionStatement.SetTreeDialect.class, Need.NOTHING),
          Map.entry(ClusterStatement.ShowExtensions.class, Need.NOTHING),
          Map.entry(ConfigurationStatement.Show.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ClusterStatement.ShowVersion.class, Need.NOTHING),
          Map.entry(ClusterStatement.ShowFunctions.class, Need.NOTHING),
          Map.entry(ClusterStatement.CreateFunction.class, Need.of(Privilege.CREATE_FUNCTION)),
          Map.entry(ClusterStatement.DropFunction.class, Need.of(Privilege.DROP_FUNCTION)),
          Map.entry(ClusterStatement.DropTrigger.class, Need.NOTHING),
          Map.entry(ClusterStatement.ShowTriggers.class, Need.NOTHING),
          Map.entry(
              ContinuousQueryStatement.Show.class, Need.of(Privilege.SHOW_CONTINUOUS_QUERIES)),
          Map.entry(
              ContinuousQueryStatement.Recompute.class, Need.of(Privilege.CREATE_CONTINUOUS_QUERY)),
          Map.entry(ContinuousQueryStatement.Drop.class, Need.of(Privilege.DROP_CONTINUOUS_QUERY)),
          Map.entry(ClusterStatement.ShowAvailableUrls.class, Need.NOTHING),
          // The client library sends it by itself, for every user.
          Map.entry(ClusterStatement.ShowDataNodes.class, Need.NOTHING),
          Map.entry(ClusterStatement.ShowCluster.class, Need.of(Operation.SHOW_CLUSTER)),
          Map.entry(ClusterStatement.ShowClusterId.class, Need.of(Operation.SHOW_CLUSTER)),
          Map.entry(ClusterStatement.ShowConfigNodes.class, Need.of(Operation.SHOW_CLUSTER)),
          Map.entry(ClusterStatement.ShowVariables.class, Need.of(Operation.SHOW_CLUSTER)),
          Map.entry(ClusterStatement.ShowRegions.class, Need.of(Operation.SHOW_CLUSTER)),
          Map.entry(ClusterStatement.Flush.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ClusterStatement.ClearCache.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(
              ClusterStatement.LoadConfiguration.class, Need.of(Operation.LOAD_CONFIGURATION)),
          Map.entry(ClusterStatement.ExtendRegions.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ClusterStatement.RemoveRegions.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ClusterStatement.MigrateRegions.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ClusterStatement.CancelMigrations.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ClusterStatement.UnpinRegions.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ClusterStatement.ShowBackup.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ClusterStatement.StartBackup.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ClusterStatement.ShowBalancer.class, Need.of(Operation.SHOW_CLUSTER)),
          Map.entry(ClusterStatement.ShowCollectors.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ClusterStatement.ShowUsage.class, Need.of(Operation.SHOW_CLUSTER)),
          Map.entry(ClusterStatement.RemoveDataNodes.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ClusterStatement.RemoveConfigNode.class, Need.of(Privilege.MAINTAIN)),
          // It reads and deletes files of the server.
          Map.entry(
              LoadFiles.class,
              Need.of(Operation.WRITE_POINTS)
                  .and(Need.of(Operation.AUTO_CREATE_SERIES))
                  .and(Need.of(Operation.AUTO_CREATE_DATABASE))
                  .and(Need.of(Privilege.MAINTAIN))),
          Map.entry(QueryStatement.Show.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(QueryStatement.Kill.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(QueryStatement.KillAll.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(QuotaStatement.Set.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(QuotaStatement.Show.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(TaskStatement.VerifyPipe.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(TaskStatement.RepairPipe.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(TaskStatement.FetchPipe.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(TaskStatement.Restore.class, Need.ROOT),
          Map.entry(TaskStatement.ShowBackups.class, Need.ROOT),
          Map.entry(TaskStatement.RepairRegions.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(TaskStatement.Scrub.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(TaskStatement.ShowAll.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(TaskStatement.Show.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(TaskStatement.Stop.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(PipeSinkStatement.Create.class, Need.of(Privilege.CREATE_PIPE)),
          Map.entry(PipeSinkStatement.Alter.class, Need.of(Privilege.CREATE_PIPE)),
          Map.entry(PipeSinkStatement.Drop.class, Need.of(Privilege.DROP_PIPE)),
          Map.entry(PipeSinkStatement.CreateIfAbsent.class, Need.of(Privilege.CREATE_PIPE)),
          Map.entry(PipeSinkStatement.DropIfPresent.class, Need.of(Privilege.DROP_PIPE)),
          Map.entry(PipeStatement.CreateIfAbsent.class, Need.of(Privilege.CREATE_PIPE)),
          Map.entry(PipeStatement.DropIfPresent.class, Need.of(Privilege.DROP_PIPE)),
          Map.entry(PipeSinkStatement.Show.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(PipeSinkStatement.ShowTypes.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(PipeStatement.Create.class, Need.of(Privilege.CREATE_PIPE)),
          Map.entry(PipeStatement.Alter.class, Need.of(Privilege.CREATE_PIPE)),
          Map.entry(PipeStatement.AlterClauses.class, Need.of(Privilege.CREATE_PIPE)),
          Map.entry(
              PipeStatement.CreateFromClauses.class,
              Need.of(Privilege.CREATE_PIPE).and(Need.of(Privilege.START_PIPE))),
          Map.entry(PipeStatement.ShowCreate.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(PipeStatement.Start.class, Need.of(Privilege.START_PIPE)),
          Map.entry(PipeStatement.Stop.class, Need.of(Privilege.STOP_PIPE)),
          Map.entry(PipeStatement.Drop.class, Need.of(Privilege.DROP_PIPE)),
          Map.entry(PipeStatement.Show.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(PipeStatement.Details.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(PipeStatement.Quarantine.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(SenderStatement.Show.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ProblemStatement.Show.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ProblemStatement.ShowHistory.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ProblemStatement.ShowDevices.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ProblemStatement.ShowWorkingHours.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ProblemStatement.RetireDevices.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ProblemStatement.CreateWorkingHours.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ProblemStatement.DropWorkingHours.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ProblemStatement.ShowWebhooks.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ProblemStatement.ShowSilences.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ProblemStatement.CreateWebhook.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ProblemStatement.DropWebhook.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ProblemStatement.VerifyWebhook.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ProblemStatement.CreateSilence.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ProblemStatement.DropSilence.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ManagementStatement.DryRun.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ManagementStatement.ShowReceived.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ManagementStatement.Inspect.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(
              ManagementStatement.ShowAnswer.class,
              Need.of(Privilege.MAINTAIN).and(Need.of(Operation.READ_POINTS))),
          Map.entry(ManagementStatement.Reset.class, Need.of(Privilege.CREATE_PIPE)),
          Map.entry(ManagementStatement.Start.class, Need.of(Privilege.START_PIPE)),
          Map.entry(ManagementStatement.Retry.class, Need.of(Privilege.START_PIPE)),
          Map.entry(ManagementStatement.Recompute.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ManagementStatement.ShowVersions.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ManagementStatement.ShowRunning.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ManagementStatement.Compare.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ManagementStatement.Fetch.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ManagementStatement.Stop.class, Need.of(Privilege.MAINTAIN)),
          Map.entry(ManagementStatement.ShowSettings.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ManagementStatement.ShowRequests.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(ManagementStatement.ShowOutages.class, Need.of(Privilege.SHOW_PIPES)),
          Map.entry(SenderStatement.Revoke.class, Need.of(Privilege.DELETE_USER)),
          Map.entry(SenderStatement.Drop.class, Need.of(Privilege.DROP_PIPE)),
          Map.entry(
              JoinStatement.CreateAuthority.class,
              Need.of(Privilege.CREATE_USER).and(Need.of(Privilege.GRANT_USER_PRIVILEGE))),
          Map.entry(
              JoinStatement.CreateToken.class,
              Need.of(Privilege.CREATE_USER).and(Need.of(Privilege.GRANT_USER_PRIVILEGE))),
          Map.entry(JoinStatement.ShowTokens.class, Need.of(Privilege.LIST_USER)),
          Map.entry(JoinStatement.DropToken.class, Need.of(Privilege.CREATE_USER)),
          Map.entry(TemplateStatement.Create.class, Need.of(Privilege.UPDATE_TEMPLATE)),
          Map.entry(TemplateStatement.Extend.class, Need.of(Operation.ALTER_TEMPLATE)),
          Map.entry(TemplateStatement.Drop.class, Need.of(Privilege.UPDATE_TEMPLATE)),
          Map.entry(TemplateStatement.ShowAll.class, Need.anywhere(Operation.LIST_TEMPLATES)),
          Map.entry(TemplateStatement.ShowNodes.class, Need.anywhere(Operation.LIST_TEMPLATES)),
          Map.entry(
              TemplateStatement.ShowPaths.class, Need.anywhere(Operation.LIST_TEMPLATE_PATHS)),
          Map.entry(
              TemplateStatement.ShowDevices.class, Need.anywhere(Operation.LIST_TEMPLATE_DEVICES)),
          Map.entry(UserStatement.Create.class, Need.of(Privilege.CREATE_USER)),
          Map.entry(UserStatement.Drop.class, Need.of(Privilege.DELETE_USER)),
          Map.entry(UserStatement.ListAll.class, Need.of(Privilege.LIST_USER)),
          Map.entry(RightsStatement.ListUsers.class, Need.of(Privilege.LIST_USER)),
          Map.entry(RightsStatement.CreateRole.class, Need.of(Privilege.CREATE_ROLE)),
          Map.entry(RightsStatement.DropRole.class, Need.of(Privilege.DELETE_ROLE)),
          Map.entry(RightsStatement.GrantRole.class, Need.of(Privilege.GRANT_USER_ROLE)),
          Map.entry(RightsStatement.RevokeRole.class, Need.of(Privilege.REVOKE_USER_ROLE)));

  private StatementNeeds() {}

  /**
   * @param user whose statement it is
   */
  public static Need of(Statement statement, String user) {
    Need fixed = FIXED.get(statement.getClass());
    if (fixed != null) {
      return fixed;
    } else if (statement instanceof ConfigurationStatement.Set set) {
      boolean access =
          Stream.concat(set.values().keySet().stream(), set.resets().stream())
              .anyMatch(ConfigurationChange::controlsAccess);
      return access ? Need.ROOT : Need.of(Privilege.MAINTAIN);
    } else if (statement instanceof ManagementStatement.Set set) {
      return ofSenderSettings(set.attributes().stream().map(Attribute::name).toList());
    } else if (statement instanceof ManagementStatement.Revert revert) {
      return revert.dryRun()
          ? Need.of(Privilege.SHOW_PIPES)
          : ofSenderSettings(revert.attributes());
    } else if (statement instanceof PipeStatement.RetryQuarantine retry) {
      Need release = Need.of(Privilege.START_PIPE);
      return retry.force() ? Need.of(Privilege.DROP_PIPE).and(release) : release;
    } else if (statement instanceof Insert insert) {
      return Need.writing(() -> series(insert.device(), insert.measurements()));
    } else if (statement instanceof Select select) {
      return Need.reading(() -> Paths.of(select));
    } else if (statement instanceof Explain explain) {
      return Need.reading(() -> Paths.of(explain.query()));
    } else if (statement instanceof SelectInto into) {
      return Need.reading(() -> Paths.of(into.query()))
          .and(Need.writing(() -> IntoQueries.targets(into)));
    } else if (statement instanceof ContinuousQueryStatement.Create create) {
      return of(create.query(), user).and(Need.of(Privilege.CREATE_CONTINUOUS_QUERY));
    } else if (statement instanceof DeleteData delete) {
      return Need.on(Operation.DELETE_POINTS, () -> patterns(delete.patterns()));
    } else if (statement instanceof SeriesStatement series) {
      return of(series);
    } else if (statement instanceof TemplateStatement template) {
      return of(template);
    } else if (statement instanceof DatabaseStatement database) {
      return of(database);
    } else if (statement instanceof TtlStatement ttl) {
      return of(ttl);
    } else if (statement instanceof UserStatement.SetPassword set) {
      return ofPassword(set.name(), user);
    } else if (statement instanceof RightsStatement rights) {
      return RightsNeeds.of(rights, user);
    }
    return Need.ROOT;
  }

  private static Need of(SeriesStatement statement) {
    if (statement instanceof SeriesStatement.Create create) {
      return Need.creatingSeries(
          () ->
              series(
                  create.device(),
                  create.series().stream().map(SeriesStatement.Definition::measurement).toList()));
    } else if (statement instanceof SeriesStatement.Alter alter) {
      return Need.on(Privilege.ALTER_TIMESERIES, () -> patterns(List.of(alter.path())));
    } else if (statement instanceof SeriesStatement.Drop drop) {
      return Need.on(Operation.DROP_SERIES, () -> patterns(drop.patterns()));
    } else if (statement instanceof SeriesStatement.Show show) {
      return listing(patterns(List.of(show.pattern())), show.filter());
    } else if (statement instanceof SeriesStatement.ShowSampling show) {
      return listing(patterns(List.of(show.pattern())), null);
    } else if (statement instanceof SeriesStatement.Count count) {
      return listing(patterns(List.of(count.pattern())), count.filter());
    } else if (statement instanceof SeriesStatement.CountNodes count) {
      return Need.seeingBelow(Operation.LIST_SERIES, List.of(count.pattern()));
    } else if (statement instanceof SeriesStatement.ShowChildren show) {
      return Need.seeingBelow(Operation.LIST_SERIES, List.of(show.pattern()));
    } else if (statement instanceof SeriesStatement.ShowDevices show) {
      return listing(series(show.pattern(), List.of("*")), show.filter());
    } else if (statement instanceof SeriesStatement.CountDevices count) {
      return listing(series(count.pattern(), List.of("*")), count.filter());
    }
    return Need.ROOT;
  }

  /** A time condition reveals when a series has points. */
  private static Need listing(List<PathPattern> series, SeriesStatement.Filter filter) {
    Need need = Need.seeing(Operation.LIST_SERIES, () -> series);
    return filter instanceof SeriesStatement.Filter.Active
        ? need.hidingWithout(Operation.READ_POINTS)
        : need;
  }

  private static Need of(TemplateStatement statement) {
    if (statement instanceof TemplateStatement.Set set) {
      return Need.on(Operation.SET_TEMPLATE, () -> patterns(List.of(set.path())));
    } else if (statement instanceof TemplateStatement.Unset unset) {
      return Need.on(Operation.SET_TEMPLATE, () -> patterns(List.of(unset.path())));
    } else if (statement instanceof TemplateStatement.Use use) {
      return Need.applyingTemplates(patterns(List.of(use.device())));
    } else if (statement instanceof TemplateStatement.Deactivate deactivate) {
      return Need.applyingTemplates(patterns(deactivate.patterns()));
    }
    return Need.ROOT;
  }

  private static Need of(DatabaseStatement statement) {
    if (statement instanceof DatabaseStatement.Create create) {
      return Need.on(Privilege.CREATE_DATABASE, () -> patterns(List.of(create.path())));
    } else if (statement instanceof DatabaseStatement.Alter alter) {
      return Need.on(Privilege.CREATE_DATABASE, () -> patterns(List.of(alter.path())));
    } else if (statement instanceof DatabaseStatement.Drop drop) {
      return Need.on(Privilege.DELETE_DATABASE, () -> patterns(drop.patterns()));
    } else if (statement instanceof DatabaseStatement.Show show) {
      return Need.seeingBelow(Operation.LIST_DATABASES, List.of(show.pattern()));
    } else if (statement instanceof DatabaseStatement.Count count) {
      return Need.seeingBelow(Operation.LIST_DATABASES, List.of(count.pattern()));
    }
    return Need.ROOT;
  }

  private static Need of(TtlStatement statement) {
    if (statement instanceof TtlStatement.Set set) {
      return changingTtl(PathPattern.of(set.pattern()));
    } else if (statement instanceof TtlStatement.Unset unset) {
      return changingTtl(PathPattern.of(unset.pattern()));
    } else if (statement instanceof TtlStatement.Show show) {
      return Need.seeingBelow(Operation.LIST_DATABASES, show.patterns());
    }
    return Need.ROOT;
  }

  /** Needs CREATE_DATABASE for the databases concerned, or WRITE_SCHEMA for the series. */
  private static Need changingTtl(PathPattern pattern) {
    Need.Check ofDatabases =
        (rights, schema) -> {
          Need.Paths databases =
              () -> List.of(schema.databaseOf(pattern).map(PathPattern::parse).orElse(pattern));
          Need.on(Privilege.CREATE_DATABASE, databases).check(rights, schema);
        };
    PathPattern series =
        pattern.lastNode().equals("**") ? pattern : PathPattern.parse(pattern + ".**");
    return new Need(Privilege.CREATE_DATABASE, ofDatabases)
        .orModern(Need.on(Privilege.WRITE_SCHEMA, () -> List.of(series)));
  }

  /** Setting root's password needs root itself. */
  private static Need ofPassword(String name, String user) {
    if (name.equals(user)) {
      return Need.NOTHING;
    }
    return name.equals(ROOT) ? Need.ROOT : Need.of(Privilege.MODIFY_PASSWORD);
  }

  private static List<PathPattern> patterns(List<List<String>> patterns) {
    return patterns.stream().map(PathPattern::of).toList();
  }

  private static List<PathPattern> series(List<String> device, List<String> measurements) {
    return measurements.stream().map(PathPattern.of(device)::child).toList();
  }

  /** An empty list stands for all attributes. */
  private static Need ofSenderSettings(List<String> attributes) {
    Need pipes = Need.of(Privilege.CREATE_PIPE);
    return attributes.isEmpty()
            || attributes.stream()
                .anyMatch(name -> ManagedKind.ofSetting(name.toLowerCase(Locale.ROOT)).isPresent())
        ? pipes.and(Need.of(Privilege.MAINTAIN))
        : pipes;
  }
}
