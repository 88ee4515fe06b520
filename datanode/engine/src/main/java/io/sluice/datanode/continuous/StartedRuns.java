package io.sluice.datanode.continuous;

import io.sluice.common.rpc.ContinuousQueryRun;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.internal.server.ContinuousRuns;
import io.sluice.datanode.rights.Account;
import io.sluice.datanode.rights.StatementNeeds;
import io.sluice.datanode.statement.UserViews;
import io.sluice.datanode.statement.running.QueryLimit;
import io.sluice.datanode.statement.running.RunningQueries;
import io.sluice.datanode.statement.running.RunningQuery;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.SelectInto;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.read.RowBlocks;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The runs on this node, at most one of each continuous query, each on a thread of its own. SHOW
 * QUERIES lists them. KILL QUERY ends a run, which the ConfigNode then repeats.
 */
public final class StartedRuns implements ContinuousRuns, AutoCloseable {
  /** The ConfigNode starts at most this many runs at once. */
  private static final int RUNS_MAX = 1_024;

  private static final Logger LOG = LoggerFactory.getLogger(StartedRuns.class);
  private static final long WAIT_MS = 1_000;
  private static final long UNASKED_MS_MAX = 20_000;

  private final UserViews views;
  private final RunningQueries running;
  private final QueryLimit limit;
  private final QueryMemory memory;
  private final MonotonicClock clock;
  private final Lane threads = Lane.of("continuous-query", RUNS_MAX, Lane.UNLIMITED);

  /** By the query's name. Guarded by this. */
  private final Map<String, Started> runs = new HashMap<>();

  private static final class Started {
    private final ContinuousQueryRun run;
    private final RunningQuery query;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private long askedAtMs;

    private Started(ContinuousQueryRun run, RunningQuery query) {
      this.run = run;
      this.query = query;
    }
  }

  public StartedRuns(
      UserViews views,
      RunningQueries running,
      QueryLimit limit,
      QueryMemory memory,
      MonotonicClock clock) {
    this.views = views;
    this.running = running;
    this.limit = limit;
    this.memory = memory;
    this.clock = clock;
  }

  @Override
  public void run(ContinuousQueryRun wanted) throws StatusException {
    Started started = started(wanted);
    try {
      started.done.get(WAIT_MS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new StatusException(StatusCode.STILL_WORKING, "the run goes on", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StatusException(StatusCode.INTERNAL_ERROR, "this node is closing", e);
    } catch (ExecutionException e) {
      forget(started);
      if (e.getCause() instanceof StatusException refusal) {
        throw refusal;
      }
      throw new IllegalStateException(e.getCause());
    }
    forget(started);
  }

  private synchronized Started started(ContinuousQueryRun wanted) {
    Started known = runs.get(wanted.getName());
    if (known == null || !known.run.equals(wanted)) {
      if (known != null) {
        known.query.kill();
      }
      known = new Started(wanted, running.begin(wanted::getStatement, clock, clock.nowMs()));
      runs.put(wanted.getName(), known);
      Started fresh = known;
      threads.execute(() -> run(fresh));
    }
    known.askedAtMs = clock.nowMs();
    return known;
  }

  private synchronized void forget(Started ended) {
    runs.remove(ended.run.getName(), ended);
  }

  private void run(Started started) {
    try {
      limit.within(
          started.query,
          Long.MAX_VALUE,
          clock,
          () -> {
            copy(started.run);
            return null;
          });
      started.done.complete(null);
    } catch (StatusException e) {
      started.done.completeExceptionally(e);
    } catch (RuntimeException | Error e) {
      LOG.error("A run of continuous query {} failed", started.run.getName(), e);
      started.done.completeExceptionally(e);
    } finally {
      started.query.end();
    }
  }

  private void copy(ContinuousQueryRun run) throws StatusException {
    ZoneId zone = ZoneId.of(run.getZone());
    SelectInto copied = query(run, zone);
    try (QueryMemory.Share share = memory.share();
        RowBlocks answer =
            views
                .allowed(Account.named(run.getUser()), StatementNeeds.of(copied, run.getUser()))
                .copies()
                .rows(copied, zone, share)
                .blocks()) {
      answer.next(); // Asking for the first block copies all rows.
    }
  }

  /** The query of one run. In it, {@code now()} is the time at which the run was due. */
  private static SelectInto query(ContinuousQueryRun run, ZoneId zone) throws StatusException {
    try {
      SelectInto query =
          ((ContinuousQueryStatement.Create)
                  SqlParser.parse(run.getStatement(), zone, run.getToMs()))
              .query();
      TimeRange times = new TimeRange(run.getFromMs(), run.getToMs() - 1);
      return new SelectInto(query.query().within(times), query.targets());
    } catch (SqlException e) {
      throw new StatusException(e.code(), e.getMessage(), e);
    }
  }

  @Override
  public synchronized void endAbandoned() {
    long nowMs = clock.nowMs();
    for (Iterator<Started> all = runs.values().iterator(); all.hasNext(); ) {
      Started started = all.next();
      if (nowMs - started.askedAtMs > UNASKED_MS_MAX) {
        started.query.kill();
        all.remove();
      }
    }
  }

  /** Runs end at their next block of rows. */
  @Override
  public synchronized void close() {
    runs.values().forEach(started -> started.query.kill());
    threads.shutdownNow();
  }
}
