package io.sluice.confignode;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.thread.Backoff;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.controller.LeaderTasks;
import io.sluice.confignode.core.command.KeepAccess;
import io.sluice.confignode.core.command.NodeCommand;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.statement.MilestoneListener;
import io.sluice.confignode.raft.Decider;
import io.sluice.confignode.raft.KeptAccessFile;
import io.sluice.confignode.raft.MetadataGroup;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins and ends the leader's duties as leadership comes and goes. Ratis's threads only post here;
 * a serial lane does the work, in order.
 */
final class Leading implements MetadataGroup.LeadershipListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Leading.class);

  /** Between two tries of a term's first command. */
  private static final long BEGIN_PAUSE_MS = 200;

  private final ConfigNodeOptions options;
  private final NodeConfiguration configuration;
  private final MeterRegistry registry;
  private final MonotonicClock clock;
  private final WallClock wallClock;
  private final MilestoneListener milestones;
  private final ConfigNodeMember self;
  private final Lane lane = Lane.serial("confignode-leading");
  private volatile LeaderTasks duties;
  private UUID clusterId;
  private MetadataGroup group;
  private Decider decider;

  /** {@code self} founds the cluster when there is none. */
  Leading(
      ConfigNodeOptions options,
      NodeConfiguration configuration,
      MeterRegistry registry,
      MilestoneListener milestones,
      MonotonicClock clock,
      WallClock wallClock,
      ConfigNodeMember self) {
    this.milestones = milestones;
    this.options = options;
    this.configuration = configuration;
    this.registry = registry;
    this.clock = clock;
    this.wallClock = wallClock;
    this.self = self;
  }

  /** Before the group is started. */
  void attach(UUID cluster, MetadataGroup metadata, Decider decisions) {
    clusterId = cluster;
    group = metadata;
    decider = decisions;
  }

  /** Present while this node leads and is ready to. */
  Optional<LeaderTasks> duties() {
    return Optional.ofNullable(duties);
  }

  @Override
  public void leads(long term) {
    lane.offer(() -> begin(term));
  }

  @Override
  public void ceased() {
    lane.offer(this::end);
  }

  private void begin(long term) {
    end();
    ConfigNodeOptions.Tuning tuning = options.tuning();
    LeaderTasks fresh =
        new LeaderTasks(
            group,
            self.id(),
            decider,
            term,
            new LeaderTasks.Options(
                tuning.heartbeatMs(),
                tuning.unknownAfterMs(),
                tuning.callTimeoutMs(),
                tuning.statementTimeoutMs(),
                tuning.leadPauseMs(),
                options.tls(),
                configuration::running,
                configuration.isRehearsal()),
            registry,
            milestones,
            clock,
            wallClock);
    try {
      if (!founded(term)) {
        fresh.close();
        return;
      }
      fresh.start();
      duties = fresh;
      LOG.info("ConfigNode {} leads in term {}", self.id(), term);
    } catch (InterruptedException e) {
      fresh.close();
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      fresh.close();
      LOG.error("the duties of term {} cannot begin yet", term, e);
      lane.schedule(BEGIN_PAUSE_MS, () -> beginIfLeading(term));
    }
  }

  private void beginIfLeading(long term) {
    if (group.leadingTerm().equals(OptionalLong.of(term))) {
      begin(term);
    }
  }

  /**
   * A term's first command, tried until it is a fact: its outcome may be unknown while this node
   * leads on, and nobody else would take over the duties.
   *
   * @return false when this node no longer leads in {@code term}
   */
  private boolean founded(long term) throws InterruptedException {
    var found =
        new NodeCommand.FoundCluster(
            clusterId, options.clusterName(), options.seriesSlotNum(), options.precision(), self);
    Backoff backoff = Backoff.endless(BEGIN_PAUSE_MS);
    while (true) {
      try {
        keepAccess();
        decider.submit(found).get();
        return true;
      } catch (ExecutionException e) {
        OptionalLong now = group.leadingTerm();
        if (now.isEmpty() || now.getAsLong() != term) {
          LOG.info("leadership of term {} was over at once: {}", term, e.getCause().toString());
          return false;
        }
        LOG.warn("term {} cannot begin yet: {}", term, e.getCause().toString());
        backoff.pause();
      }
    }
  }

  /** Applies what a restore has left, before any DataNode can see the users of the backup. */
  private void keepAccess() throws ExecutionException, InterruptedException {
    var file = new KeptAccessFile(options.folder());
    try {
      Optional<KeepAccess> changes = file.read();
      if (changes.isPresent()) {
        decider.submit(changes.get()).get();
        file.delete();
      }
    } catch (IOException e) {
      throw new ExecutionException(e);
    }
  }

  private void end() {
    LeaderTasks old = duties;
    duties = null;
    if (old != null) {
      LOG.info("ConfigNode {} no longer leads", self.id());
      old.close();
    }
  }

  @Override
  public void close() {
    lane.shutdownNow();
    end();
  }
}
