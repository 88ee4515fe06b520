package io.sluice.sim.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sim.SimWorld;
import io.sluice.sim.sync.ReceivingRegion.Scheme;
import java.util.Set;

/** One history of sending a region to another cluster, determined by a seed. */
final class SyncHistory {
  private static final long TROUBLE_MS = 20_000;

  /** Everything in transit when the faults end has arrived after this time. */
  private static final long LATE_MS = 25_000;

  private static final long QUIET_MS_MAX = 200_000;

  /** The cases of {@link #trouble} that drop or restore something. */
  private static final Set<Integer> RESENDING = Set.of(7, 12, 14, 15);

  final SimWorld<SyncFault> world;
  final SimCloud cloud;
  final SendingCluster edge;
  private final SyncTruth truth;

  /** Whether clients of the receiver have series that conflict with the sender's. */
  private final boolean contrary;

  /** Whether to leave out the operations after which points are sent again on purpose. */
  private boolean exact;

  SyncHistory(long seed, Scheme scheme, boolean traced) {
    this(seed, scheme, false, traced);
  }

  SyncHistory(long seed, Scheme scheme, boolean contrary, boolean traced) {
    this.contrary = contrary;
    this.world = new SimWorld<>(SyncFault.class, seed, traced);
    this.truth = new SyncTruth(scheme == Scheme.RECORD);
    this.cloud = new SimCloud(world, truth, scheme);
    this.edge = new SendingCluster(world, truth, cloud);
    truth.begin(edge, cloud);
  }

  /** Runs the history; throws an AssertionError if a check fails. */
  void run() {
    world.after(1, this::rows);
    world.after(500, this::trouble);
    if (contrary) {
      cloud.makeContrary();
      world.after(1_000, this::people);
    }
    world.runUntil(TROUBLE_MS);
    world.calm = true;
    world.runUntil(TROUBLE_MS + LATE_MS);
    edge.start();
    if (contrary) {
      repairAll();
    }
    settle(world, edge);
    if (contrary) {
      edge.retry();
      settle(world, edge);
    }
    truth.checkAtRest();
  }

  /**
   * Runs the history with a pipe that streams.
   *
   * @param exactly whether to check that no correction at the receiver is undone
   */
  void runStreaming(boolean exactly) {
    edge.streams = true;
    exact = exactly;
    run();
    if (exact) {
      for (ReceivingRegion region : cloud.regions()) {
        assertThat(region.undone)
            .as("values that were applied twice")
            .isSubsetOf(edge.region().forgotten);
      }
    }
  }

  /**
   * Runs the history with edits at the receiver, and in most cases with a pipe that defers its
   * backlog.
   */
  void runDeferring() {
    edge.streams = world.random.nextInt(8) > 0;
    boolean defers = world.random.nextInt(4) > 0;
    if (defers) {
      edge.reorder();
    }
    world.after(300, () -> operators(defers));
    run();
    if (world.faults.containsKey(SyncFault.SENDER_RESTORED)) {
      cloud
          .regions()
          .forEach(region -> region.repeatedOverEdit.removeAll(region.deletedAtBothEnds));
    }
    if (!cloud.partlyRestored && !cloud.lateHandshake) {
      assertThat(cloud.regions())
          .flatMap(region -> region.repeatedOverEdit)
          .as("values that have undone an edit")
          .isSubsetOf(cloud.late);
    }
    // A restored sender can have a value that the receiver has never seen, and therefore keeps.
    if (!cloud.partlyRestored && !world.faults.containsKey(SyncFault.SENDER_RESTORED)) {
      assertThat(cloud.regions())
          .flatMap(region -> region.olderOverEdit)
          .as("older values that have undone an edit")
          .isEmpty();
    }
  }

  private void operators(boolean defers) {
    if (world.calm) {
      edge.pauseBulk(false);
      return;
    }
    int what = world.random.nextInt(20);
    if (what == 0 && defers) {
      edge.reorder();
    } else if (what < 4) {
      edge.pauseBulk(what == 1);
    } else if (what < 10 && !contrary) {
      cloud.edit();
    }
    world.after(world.between(100, 900), () -> operators(defers));
  }

  /** Runs until everything is sent. */
  static void settle(SimWorld<SyncFault> world, SendingCluster edge) {
    long endMs = world.nowMs() + QUIET_MS_MAX;
    while (!edge.caughtUp() && world.nowMs() < endMs) {
      // A metered feed without data stays connected for only a moment.
      world.runUntil(world.nowMs() + 100);
    }
    assertThat(edge.caughtUp()).as("everything sent once all was well").isTrue();
  }

  private void rows() {
    if (world.calm) {
      return;
    }
    int what = world.random.nextInt(20);
    if (what < 14) {
      edge.write();
    } else if (what < 16) {
      edge.seal();
    } else if (what < 18 && !exact) {
      edge.compact();
    } else if (what == 18) {
      edge.delete();
    } else if (what == 19 && world.random.nextBoolean()) {
      edge.changeType();
    }
    world.after(world.between(10, 700), this::rows);
  }

  /** Simulates clients that create conflicting series, and operators that resolve the conflicts. */
  private void people() {
    if (world.calm) {
      return;
    }
    switch (world.random.nextInt(6)) {
      case 0, 1, 2 -> cloud.repair(world.random.nextInt(Point.SERIES));
      case 3 -> edge.retry();
      case 4 -> cloud.makeContrary();
      default -> {
        // Nobody acts for a while.
      }
    }
    world.after(world.between(200, 3_000), this::people);
  }

  private void repairAll() {
    for (int series = 0; series < Point.SERIES; series++) {
      cloud.repair(series);
    }
  }

  private void trouble() {
    if (world.calm) {
      return;
    }
    int what = world.random.nextInt(40);
    switch (exact && RESENDING.contains(what) ? -1 : what) {
      case 0, 1 -> edge.stop();
      case 2, 3, 4, 5, 6 -> edge.start();
      case 7 -> edge.drop();
      case 8 -> edge.changeLeader();
      case 9, 10 -> cloud.changeLeader();
      case 11 -> edge.backUp();
      case 12 -> {
        if (world.random.nextInt(3) == 0) {
          edge.restore();
        }
      }
      case 13 -> cloud.backUp();
      case 14 -> {
        if (cloud.restore()) {
          world.count(SyncFault.RECEIVER_RESTORED);
          truth.stepsBack();
        }
      }
      case 15 -> {
        if (world.random.nextInt(4) == 0) {
          world.count(SyncFault.TARGETS_DROPPED);
          cloud.dropTargets();
          truth.stepsBack();
        }
      }
      case 16 -> edge.dieNow();
      default -> {
        // No faults for a while.
      }
    }
    world.after(world.between(50, 700), this::trouble);
  }
}
