package io.sluice.datanode.statement.pipe;

import io.sluice.common.path.PathPattern;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.PipeSinkStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.statement.PipeStatement.Clause;
import io.sluice.sql.statement.PipeStatement.Part;
import io.sluice.sql.time.TimeContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the pipe statements of IoTDB 2.x as a sequence of Sluice's own. Such a pipe has a sink
 * of its own, which is recognized by its name and is dropped with the pipe. Thread-safe.
 */
final class PipeClauseStatements {
  private static final Logger LOG = LoggerFactory.getLogger("sync.pipes");
  private static final String OWN_SINK_PREFIX = "pipe:";

  private final PipeStatements pipes;
  private final PipeSinkStatements sinks;
  private final WallClock clock;

  PipeClauseStatements(PipeStatements pipes, PipeSinkStatements sinks, WallClock clock) {
    this.pipes = pipes;
    this.sinks = sinks;
    this.clock = clock;
  }

  StatementResult create(PipeStatement.CreateFromClauses statement, TimeBase base)
      throws StatusException {
    String name = statement.name();
    Map<Part, ClauseAttributes> clauses = attributes(statement.clauses());
    SourceClause source =
        SourceClause.DEFAULT.with(clauses.get(Part.SOURCE), TimeContext.at(base, clock.now()));
    List<Attribute> sink = SinkClause.ofNewSink(clauses.get(Part.SINK));
    StatementResult done = finish(clauses);
    Optional<PipeInfo> existing = pipes.find(name);
    if (existing.isPresent()) {
      if (statement.ifAbsent() && existing.get().getStatus() != PipeStatus.DROP) {
        return new StatementResult.Done("PIPE [" + name + "] already exists and was not changed.");
      }
      throw rejected(
          "PIPE [" + name + "] is " + existing.get().getStatus() + ", please retry after drop it.");
    }
    // An interrupted statement may have left the sink.
    dropOwnSink(name);
    sinks.execute(new PipeSinkStatement.Create(ownSink(name), "IoTDB", sink));
    var deletions = new Attribute("SyncDelOp", String.valueOf(source.deletions()));
    try {
      pipes.execute(
          new PipeStatement.Create(name, ownSink(name), selection(source), List.of(deletions)),
          base.zone());
    } catch (StatusException e) {
      dropOwnSink(name);
      throw e;
    }
    try {
      pipes.execute(new PipeStatement.Start(name), base.zone());
    } catch (StatusException e) {
      throw new StatusException(
          e.code(),
          "PIPE ["
              + name
              + "] was created but not started. Run START PIPE. Cause: "
              + e.getMessage(),
          e);
    }
    return done;
  }

  StatementResult alter(PipeStatement.AlterClauses statement, TimeBase base)
      throws StatusException {
    String name = statement.name();
    Optional<PipeInfo> found = pipes.find(name);
    if (found.isEmpty() && statement.ifPresent()) {
      return new StatementResult.Done("PIPE [" + name + "] does not exist.");
    }
    PipeInfo pipe = found.orElseThrow(() -> rejected("PIPE [" + name + "] does not exist"));
    Map<Part, ClauseAttributes> clauses = attributes(statement.clauses());
    var before = new SourceClause(PipeScopeConverter.of(pipe).selection(), pipe.isSyncDeletions());
    SourceClause source =
        (replaces(statement, Part.SOURCE) ? SourceClause.DEFAULT : before)
            .with(clauses.get(Part.SOURCE), TimeContext.at(base, clock.now()));
    if (source.deletions() != before.deletions()) {
      throw rejected(
          "Cannot change the SOURCE attribute 'inclusion' of PIPE ["
              + name
              + "], because the data that it has sent depends on it."
              + " Repeat the old value, or drop the pipe and create it again.");
    }
    List<Attribute> sink =
        replaces(statement, Part.SINK)
            ? SinkClause.replacing(clauses.get(Part.SINK))
            : SinkClause.modifying(clauses.get(Part.SINK), pipe.getSink());
    StatementResult done = finish(clauses);
    if (!sink.isEmpty()) {
      if (!pipe.getSink().getName().equals(ownSink(name))) {
        throw rejected(
            "PIPE ["
                + name
                + "] uses PIPESINK ["
                + pipe.getSink().getName()
                + "], which other pipes may share. Use ALTER PIPESINK.");
      }
      if (sinks.execute(new PipeSinkStatement.Alter(ownSink(name), sink))
          instanceof StatementResult.Rows warning) {
        done = warning;
      }
    }
    if (!source.equals(before)) {
      pipes.execute(new PipeStatement.Alter(name, selection(source)), base.zone());
    }
    return done;
  }

  /** Drops the sink that was created with a pipe, unless there is none or a pipe still uses it. */
  void dropOwnSink(String pipe) {
    try {
      sinks.execute(new PipeSinkStatement.Drop(ownSink(pipe)));
    } catch (StatusException e) {
      LOG.debug("No sink was dropped with pipe {}: {}", pipe, e.getMessage());
    }
  }

  private static boolean replaces(PipeStatement.AlterClauses statement, Part part) {
    return statement.clauses().containsKey(part) && statement.clauses().get(part).complete();
  }

  private static Map<Part, ClauseAttributes> attributes(Map<Part, Clause> clauses)
      throws StatusException {
    Map<Part, ClauseAttributes> attributes = new TreeMap<>();
    for (Part part : Part.values()) {
      attributes.put(
          part,
          new ClauseAttributes(
              part, clauses.containsKey(part) ? clauses.get(part).attributes() : List.of()));
    }
    attributes
        .get(Part.PROCESSOR)
        .plugin(
            "do-nothing-processor",
            "A pipe sends stored points. To send computed values, store them with a continuous query");
    return attributes;
  }

  /** Rejects unknown attributes, and returns a result that names those without effect. */
  private static StatementResult finish(Map<Part, ClauseAttributes> clauses)
      throws StatusException {
    List<String> ignored = new ArrayList<>();
    for (ClauseAttributes clause : clauses.values()) {
      ignored.addAll(clause.finish());
    }
    return ignored.isEmpty()
        ? new StatementResult.Done()
        : new StatementResult.Done(
            "These attributes have no effect in Sluice: " + String.join(", ", ignored) + ".");
  }

  private static PipeStatement.Selection selection(SourceClause source) {
    return new PipeStatement.Selection(
        source.selection().patterns().stream().map(PathPattern::nodes).toList(),
        source.selection().times());
  }

  private static String ownSink(String pipe) {
    return OWN_SINK_PREFIX + pipe;
  }

  private static StatusException rejected(String message) {
    return new StatusException(StatusCode.PIPE_ERROR, message);
  }
}
