package io.sluice.sql.builder;

import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.grammar.SqlGrammarBaseVisitor;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.ClusterStatement;
import io.sluice.sql.statement.ConfigurationStatement;
import io.sluice.sql.statement.Secret;
import io.sluice.sql.statement.SessionStatement;
import io.sluice.sql.statement.Statement;
import io.sluice.sql.statement.TaskStatement;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.TerminalNode;

/** The alternatives of rule {@code statement} about the session, the nodes and the cluster. */
abstract class ClusterBuilder extends SqlGrammarBaseVisitor<Statement> {
  @Override
  public Statement visitClearCache(SqlGrammar.ClearCacheContext context) {
    requireOneOf(context.identifier(), "SCHEMA", "QUERY", "AUTH", "ALL");
    return new ClusterStatement.ClearCache();
  }

  @Override
  public Statement visitFlush(SqlGrammar.FlushContext context) {
    return new ClusterStatement.Flush(Words.patterns(context.path()), local(context.scope()));
  }

  /** MERGE is a flush: regions look for files to merge whenever they have written one. */
  @Override
  public Statement visitMerge(SqlGrammar.MergeContext context) {
    return new ClusterStatement.Flush(List.of(), local(context.scope()));
  }

  @Override
  public Statement visitLoadConfiguration(SqlGrammar.LoadConfigurationContext context) {
    requireOneOf(context.identifier(), "GLOBAL");
    return new ClusterStatement.LoadConfiguration(local(context.scope()));
  }

  @Override
  public Statement visitSetConfiguration(SqlGrammar.SetConfigurationContext context) {
    Map<String, Secret> values = new TreeMap<>();
    List<String> resets = new ArrayList<>();
    Set<String> keys = new HashSet<>();
    for (SqlGrammar.SettingContext setting : context.setting()) {
      String key = Words.unquoted(setting.key.getText()).strip();
      if (!keys.add(key)) {
        throw ParseRefusal.semantic(ParseRefusal.shown(key) + " is set more than once");
      } else if (setting.value == null) {
        resets.add(key);
      } else {
        values.put(key, new Secret(Words.unquoted(setting.value.getText()).strip()));
      }
    }
    return new ConfigurationStatement.Set(values, resets, node(context.INT()));
  }

  @Override
  public Statement visitShowConfiguration(SqlGrammar.ShowConfigurationContext context) {
    return new ConfigurationStatement.Show(node(context.INT()));
  }

  private static OptionalInt node(TerminalNode number) {
    return number == null
        ? OptionalInt.empty()
        : OptionalInt.of(NodeNumbers.one(number.getSymbol()));
  }

  @Override
  public Statement visitSetSqlDialect(SqlGrammar.SetSqlDialectContext context) {
    requireOneOf(context.identifier(), "TREE", "TABLE");
    if (context.identifier().getText().equalsIgnoreCase("TABLE")) {
      throw ParseRefusal.ofTableModel("SET SQL_DIALECT=TABLE");
    }
    return new SessionStatement.SetTreeDialect();
  }

  @Override
  public Statement visitShowCurrent(SqlGrammar.ShowCurrentContext context) {
    String what = secondWord(context).substring("CURRENT_".length());
    return new SessionStatement.Show(SessionStatement.Current.valueOf(what));
  }

  @Override
  public Statement visitShowExtensions(SqlGrammar.ShowExtensionsContext context) {
    return new ClusterStatement.ShowExtensions(
        ClusterStatement.Extension.valueOf(secondWord(context)));
  }

  private static String secondWord(ParserRuleContext statement) {
    return statement.getChild(1).getText().toUpperCase(Locale.ROOT);
  }

  /** Checks an optional word whose choices are not keywords of the grammar. */
  private static void requireOneOf(SqlGrammar.IdentifierContext word, String... choices) {
    if (word != null && Stream.of(choices).noneMatch(word.getText()::equalsIgnoreCase)) {
      throw ParseRefusal.syntax(
          word.getStart().getLine(),
          word.getStart().getCharPositionInLine(),
          "mismatched input '%s' expecting {%s}"
              .formatted(ParseRefusal.textOf(word), String.join(", ", choices)));
    }
  }

  @Override
  public Statement visitScrub(SqlGrammar.ScrubContext context) {
    return new TaskStatement.Scrub(
        NodeNumbers.all(context.INT()), local(context.scope()), context.DETACHED() != null);
  }

  @Override
  public Statement visitRepairRegions(SqlGrammar.RepairRegionsContext context) {
    return new TaskStatement.RepairRegions(
        NodeNumbers.all(context.INT()), context.force != null, context.DETACHED() != null);
  }

  private static boolean local(SqlGrammar.ScopeContext scope) {
    return scope != null && scope.LOCAL() != null;
  }

  @Override
  public Statement visitSetTimeZone(SqlGrammar.SetTimeZoneContext context) {
    SqlGrammar.ZoneContext zone = context.zone();
    String name = zone.STRING() != null ? Words.unquoted(zone.getText()) : zone.getText();
    try {
      return new ClusterStatement.SetTimeZone(ZoneId.of(name));
    } catch (DateTimeException noSuchZone) {
      throw ParseRefusal.semantic(
          "Time zone "
              + ParseRefusal.shown(name)
              + " is not known; examples: +08:00, UTC, Asia/Shanghai");
    }
  }

  @Override
  public Statement visitShowVersion(SqlGrammar.ShowVersionContext context) {
    return new ClusterStatement.ShowVersion();
  }

  @Override
  public Statement visitShowUsage(SqlGrammar.ShowUsageContext context) {
    return new ClusterStatement.ShowUsage();
  }

  @Override
  public Statement visitShowCollectors(SqlGrammar.ShowCollectorsContext context) {
    return new ClusterStatement.ShowCollectors();
  }

  @Override
  public Statement visitShowCluster(SqlGrammar.ShowClusterContext context) {
    return new ClusterStatement.ShowCluster(context.DETAILS() != null);
  }

  @Override
  public Statement visitShowClusterId(SqlGrammar.ShowClusterIdContext context) {
    return new ClusterStatement.ShowClusterId();
  }

  @Override
  public Statement visitShowDataNodes(SqlGrammar.ShowDataNodesContext context) {
    return new ClusterStatement.ShowDataNodes();
  }

  @Override
  public Statement visitShowConfigNodes(SqlGrammar.ShowConfigNodesContext context) {
    return new ClusterStatement.ShowConfigNodes();
  }

  @Override
  public Statement visitShowRegions(SqlGrammar.ShowRegionsContext context) {
    ClusterStatement.RegionKind kind = ClusterStatement.RegionKind.ALL;
    if (context.DATA() != null) {
      kind = ClusterStatement.RegionKind.DATA;
    } else if (context.SCHEMA() != null) {
      kind = ClusterStatement.RegionKind.SCHEMA;
    }
    return new ClusterStatement.ShowRegions(
        kind,
        Words.patterns(context.path()),
        NodeNumbers.all(context.INT()),
        Limits.slice(context.limits()));
  }

  @Override
  public Statement visitShowVariables(SqlGrammar.ShowVariablesContext context) {
    return new ClusterStatement.ShowVariables();
  }

  @Override
  public Statement visitShowFunctions(SqlGrammar.ShowFunctionsContext context) {
    return new ClusterStatement.ShowFunctions();
  }

  @Override
  public Statement visitCreateFunction(SqlGrammar.CreateFunctionContext context) {
    return new ClusterStatement.CreateFunction(
        Words.name(context.identifier(0)),
        Words.unquoted(context.STRING(0).getText()),
        context.USING() != null);
  }

  @Override
  public Statement visitDropFunction(SqlGrammar.DropFunctionContext context) {
    return new ClusterStatement.DropFunction(Words.name(context.identifier()));
  }

  @Override
  public Statement visitDropTrigger(SqlGrammar.DropTriggerContext context) {
    return new ClusterStatement.DropTrigger(Words.name(context.identifier()));
  }

  @Override
  public Statement visitShowTriggers(SqlGrammar.ShowTriggersContext context) {
    return new ClusterStatement.ShowTriggers();
  }

  @Override
  public Statement visitShowAvailableUrls(SqlGrammar.ShowAvailableUrlsContext context) {
    return new ClusterStatement.ShowAvailableUrls();
  }

  @Override
  public Statement visitExtendRegion(SqlGrammar.ExtendRegionContext context) {
    return NodeNumbers.extend(context);
  }

  @Override
  public Statement visitRemoveRegion(SqlGrammar.RemoveRegionContext context) {
    return NodeNumbers.remove(context);
  }

  @Override
  public Statement visitMigrateRegion(SqlGrammar.MigrateRegionContext context) {
    return NodeNumbers.migrate(context);
  }

  @Override
  public Statement visitRemoveDataNodes(SqlGrammar.RemoveDataNodesContext context) {
    return new ClusterStatement.RemoveDataNodes(NodeNumbers.all(context.INT()));
  }

  @Override
  public Statement visitRemoveConfigNode(SqlGrammar.RemoveConfigNodeContext context) {
    return new ClusterStatement.RemoveConfigNode(NodeNumbers.one(context.INT().getSymbol()));
  }

  @Override
  public Statement visitCancelMigrations(SqlGrammar.CancelMigrationsContext context) {
    return new ClusterStatement.CancelMigrations();
  }

  @Override
  public Statement visitUnpinRegions(SqlGrammar.UnpinRegionsContext context) {
    return new ClusterStatement.UnpinRegions(NodeNumbers.all(context.INT()));
  }

  @Override
  public Statement visitShowBackup(SqlGrammar.ShowBackupContext context) {
    return new ClusterStatement.ShowBackup();
  }

  @Override
  public Statement visitShowBackups(SqlGrammar.ShowBackupsContext context) {
    return new TaskStatement.ShowBackups(RestoreBuilder.location(context.STRING()));
  }

  @Override
  public Statement visitStartBackup(SqlGrammar.StartBackupContext context) {
    return new ClusterStatement.StartBackup();
  }

  @Override
  public Statement visitShowBalancer(SqlGrammar.ShowBalancerContext context) {
    return new ClusterStatement.ShowBalancer();
  }
}
