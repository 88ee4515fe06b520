package io.sluice.datanode.statement.pipe;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.CreatePipeReq;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeSelectionInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeView;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.rpc.ReceivedPipe;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.ShownTime;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.sender.SenderStatements;
import io.sluice.sql.statement.PipeStatement;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * CREATE, START, STOP, DROP and SHOW PIPE: the ConfigNode decides and answers with the text the
 * client gets; what this cluster receives is listed beside what it sends. Thread-safe.
 */
public final class PipeStatements {
  private final ConfigNodeClient configNode;
  private final ReceivedPipes received;
  private final SenderStatements senders;
  private final PipeRegions sent;
  private final PipeQuarantine quarantine;
  private final PipeClauseStatements clauses;
  private final Supplier<ClusterFeatures> features;

  public PipeStatements(
      ConfigNodeClient configNode,
      ReceivedPipes received,
      SenderStatements senders,
      PipeRegions sent,
      Supplier<ClusterFeatures> features,
      PipeSinkStatements sinks,
      WallClock clock) {
    this.clauses = new PipeClauseStatements(this, sinks, clock);
    this.features = features;
    this.configNode = configNode;
    this.sent = sent;
    this.quarantine = new PipeQuarantine(sent);
    this.received = received;
    this.senders = senders;
  }

  public StatementResult execute(PipeStatement statement, ZoneId zone) throws StatusException {
    try {
      if (statement instanceof PipeStatement.CreateFromClauses create) {
        return clauses.create(create, sent.timeBase(zone));
      }
      if (statement instanceof PipeStatement.AlterClauses alter) {
        return clauses.alter(alter, sent.timeBase(zone));
      }
      StatementResult result = executed(statement, zone);
      if (statement instanceof PipeStatement.Drop drop) {
        clauses.dropOwnSink(drop.name());
      } else if (statement instanceof PipeStatement.DropIfPresent drop) {
        clauses.dropOwnSink(drop.name());
      }
      return result;
    } catch (StatusException e) {
      if (e.code() == StatusCode.PIPE_ERROR && changed(statement) != null) {
        // Fails with a better reason where the pipe is another cluster's.
        sent.details(changed(statement));
      }
      throw e;
    }
  }

  /** The pipe that must be this cluster's; null when none has to be. */
  private static String changed(PipeStatement statement) {
    if (statement instanceof PipeStatement.Start start) {
      return start.name();
    } else if (statement instanceof PipeStatement.Stop stop) {
      return stop.name();
    } else if (statement instanceof PipeStatement.Alter alter) {
      return alter.name();
    } else if (statement instanceof PipeStatement.ShowCreate show) {
      return show.name();
    } else if (statement instanceof PipeStatement.Drop drop) {
      return drop.name();
    }
    return statement instanceof PipeStatement.Details details ? details.name() : null;
  }

  private StatementResult executed(PipeStatement statement, ZoneId zone) throws StatusException {
    if (statement instanceof PipeStatement.Show show) {
      return show(show.name(), zone).slice(show.rows().limit(), show.rows().offset()).result();
    }
    if (statement instanceof PipeStatement.Details details) {
      PipeDetailsResp answer = configNode.call(node -> node.getPipeDetails(details.name()));
      RemoteFailure.check(answer.getStatus());
      return PipeDetailRows.of(answer, details, zone);
    }
    if (statement instanceof PipeStatement.ShowCreate show) {
      return definition(show.name());
    }
    if (statement instanceof PipeStatement.Quarantine held) {
      return quarantine.show(held.name(), zone);
    }
    if (statement instanceof PipeStatement.RetryQuarantine retry) {
      if (retry.force()) {
        features.get().require(Feature.DISCARDED_POINTS);
      }
      quarantine.retry(retry.name(), retry.force());
      return new StatementResult.Done();
    }
    if (statement instanceof PipeStatement.CreateIfAbsent conditional) {
      return createIfAbsent(conditional.create());
    }
    if (statement instanceof PipeStatement.DropIfPresent conditional) {
      return dropIfPresent(conditional.name());
    }
    if (statement instanceof PipeStatement.Create create) {
      CreatePipeReq request = request(create);
      RemoteFailure.check(configNode.call(node -> node.createPipe(request)));
    } else if (statement instanceof PipeStatement.Alter alter) {
      features.get().require(Feature.PIPE_SCOPES);
      PipeSelection next = selection(alter.selection());
      boolean addsGaps = features.get().supports(Feature.SELECTED_GAPS);
      new NarrowingCheck(sent).require(alter.name(), addsGaps ? next.withGaps() : next);
      PipeSelectionInfo selection = PipeScopeConverter.toWire(requested(next));
      RemoteFailure.check(configNode.call(node -> node.alterPipe(alter.name(), selection)));
    } else if (statement instanceof PipeStatement.Start start) {
      RemoteFailure.check(configNode.call(node -> node.startPipe(start.name())));
    } else if (statement instanceof PipeStatement.Stop stop) {
      RemoteFailure.check(configNode.call(node -> node.stopPipe(stop.name())));
    } else if (statement instanceof PipeStatement.Drop drop) {
      RemoteFailure.check(configNode.call(node -> node.dropPipe(drop.name())));
    }
    return new StatementResult.Done();
  }

  /** Asks for the pipe only after a refusal, so that concurrent statements both succeed. */
  private StatementResult createIfAbsent(PipeStatement.Create create) throws StatusException {
    CreatePipeReq request = request(create);
    Status answer = configNode.call(node -> node.createPipe(request));
    if (answer.getCode() == StatusCode.PIPE_ERROR
        && status(create.name()).filter(status -> status != PipeStatus.DROP).isPresent()) {
      return new StatementResult.Done(
          "PIPE [" + create.name() + "] already exists and was not changed.");
    }
    RemoteFailure.check(answer);
    return new StatementResult.Done();
  }

  private StatementResult dropIfPresent(String name) throws StatusException {
    Status answer = configNode.call(node -> node.dropPipe(name));
    if (answer.getCode() == StatusCode.PIPE_ERROR && status(name).isEmpty()) {
      return new StatementResult.Done("PIPE [" + name + "] does not exist.");
    }
    RemoteFailure.check(answer);
    return new StatementResult.Done();
  }

  /** Returns the status of this cluster's pipe, or empty if it has no such pipe. */
  private Optional<PipeStatus> status(String name) throws StatusException {
    return find(name).map(PipeInfo::getStatus);
  }

  Optional<PipeInfo> find(String name) throws StatusException {
    PipesResp answer = configNode.call(node -> node.getPipes(""));
    RemoteFailure.check(answer.getStatus());
    return answer.getPipes().stream()
        .map(PipeView::getPipe)
        .filter(pipe -> pipe.getName().equals(name))
        .findFirst();
  }

  private CreatePipeReq request(PipeStatement.Create create) throws StatusException {
    PipeAttributes attributes = PipeAttributes.of(create.attributes());
    PipeScope scope =
        new PipeScope(
            requested(selection(create.selection())),
            attributes.prefix(),
            attributes.syncProperties());
    if (!scope.isStartTimeOnly()) {
      // An older leading ConfigNode would ignore the scope and create a pipe that sends everything.
      features.get().require(Feature.PIPE_SCOPES);
    }
    return new CreatePipeReq(
            create.name(), create.sink(), scope.startTimeMs(), attributes.syncDeletions())
        .setScope(PipeScopeConverter.toWire(scope));
  }

  /** An older ConfigNode stores what it gets. A current one adds the names in back-quotes. */
  private static PipeSelection requested(PipeSelection selection) {
    return selection.map(PathPattern::skippingQuoted);
  }

  private static PipeSelection selection(PipeStatement.Selection parsed) {
    return new PipeSelection(
        parsed.patterns().stream().map(PathPattern::of).toList(), parsed.times());
  }

  private StatementResult definition(String name) throws StatusException {
    PipesResp answer = configNode.call(node -> node.getPipes(name));
    RemoteFailure.check(answer.getStatus());
    ResultTable table = new ResultTable().text("Name", "Statement");
    for (PipeView view : answer.getPipes()) {
      table.row(view.getPipe().getName(), PipeDefinition.of(view.getPipe(), sent.precision()));
    }
    return table.result();
  }

  private ResultTable show(String name, ZoneId zone) throws StatusException {
    PipesResp answer = configNode.call(node -> node.getPipes(""));
    RemoteFailure.check(answer.getStatus());
    List<Line> lines = new ArrayList<>();
    for (PipeView view : answer.getPipes()) {
      lines.add(sent(view));
    }
    ReceiverRows.of(received.list(), senders.list()).forEach(row -> lines.add(arriving(row)));
    lines.removeIf(line -> name != null && !line.name.equals(name));
    if (name != null && lines.isEmpty()) {
      throw refused("PIPE [" + name + "] does not exist");
    }
    lines.sort(
        Comparator.comparingLong(Line::createdAtMs)
            .thenComparing(Line::name)
            .thenComparing(Line::remote)
            .thenComparing(Line::attributes));
    ResultTable table =
        new ResultTable()
            .text("CreateTime", "Name", "Role", "Remote", "Status", "Attributes", "Message");
    for (Line line : lines) {
      table.row(
          ShownTime.of(line.createdAtMs, zone),
          line.name,
          line.role,
          line.remote,
          line.status.name(),
          line.attributes,
          line.message.name());
    }
    return table;
  }

  private static Line sent(PipeView view) {
    PipeInfo pipe = view.getPipe();
    // Clients expect 0 for a pipe without a start time, although it sends negative timestamps too.
    long shownStartMs = pipe.getStartTimeMs() == Long.MIN_VALUE ? 0 : pipe.getStartTimeMs();
    return new Line(
        pipe.getCreatedAtMs(),
        pipe.getName(),
        "sender",
        pipe.getSink().getName(),
        pipe.getStatus(),
        "SyncDelOp=%b,DataStartTimestamp=%d".formatted(pipe.isSyncDeletions(), shownStartMs),
        view.getHealth());
  }

  private static Line arriving(ReceiverRows.Row row) {
    ReceivedPipe pipe = row.pipe();
    return new Line(
        pipe.getCreatedAtMs(),
        pipe.getName(),
        "receiver",
        pipe.getSenderAddress(),
        pipe.getStatus(),
        row.attributes(),
        pipe.getHealth());
  }

  private static StatusException refused(String text) {
    return new StatusException(StatusCode.PIPE_ERROR, text);
  }

  private record Line(
      long createdAtMs,
      String name,
      String role,
      String remote,
      PipeStatus status,
      String attributes,
      PipeHealth message) {}
}
