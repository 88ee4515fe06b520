package io.sluice.datanode.pipe.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.path.PathPattern;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.sender.sim.LinkProfile;
import io.sluice.sync.sender.sim.VirtualLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** An edge with its plant, a pipe over a link, and a cloud, possibly behind a relay. */
final class Site implements AutoCloseable {
  static final long SECOND = 1_000;
  static final long MINUTE = 60 * SECOND;
  static final long HOUR = 60 * MINUTE;
  static final long DAY = 24 * HOUR;

  final VirtualLoop loop = new VirtualLoop();
  final VirtualNode edge;

  /** The far end of the link. */
  final VirtualNode cloud;

  final VirtualPipe pipe;
  final Plant plant;
  private final Path home;
  private final List<VirtualNode> nodes = new ArrayList<>();
  private final List<VirtualPipe> pipes = new ArrayList<>();

  Site(Path folder, LinkProfile link, Optional<Certificates> tls) throws IOException {

    home = Files.createTempDirectory(folder, "site");
    edge = new VirtualNode(loop, home, "edge");
    nodes.add(edge);
    pipe = extend(link, tls);
    cloud = last();
    plant = new Plant(loop, edge);
  }

  /** Adds a pipe from the last node to a new one. */
  VirtualPipe extend(LinkProfile link, Optional<Certificates> tls) throws IOException {
    var next = new VirtualNode(loop, home, "cloud" + nodes.size());
    var added = new VirtualPipe(loop, last(), next, link, tls);
    nodes.add(next);
    pipes.add(added);
    return added;
  }

  VirtualNode last() {
    return nodes.get(nodes.size() - 1);
  }

  /** Runs until a condition holds, and returns the time that this took. */
  long await(String what, long limitMs, BooleanSupplier condition) {
    long waitedMs = 0;
    while (!condition.getAsBoolean()) {
      if (waitedMs >= limitMs) {
        throw new AssertionError(
            "%s took more than %d ms: %s".formatted(what, limitMs, pipe.reports()));
      }
      long stepMs = Math.min(limitMs - waitedMs, Math.max(100, waitedMs / 50));
      loop.run(stepMs);
      waitedMs += stepMs;
    }
    return waitedMs;
  }

  /**
   * Runs until all pipes claim to have caught up, compares the points, and returns the time that
   * this took.
   */
  long deliver(long limitMs) {
    long tookMs =
        await("rule 1: delivery", limitMs, () -> pipes.stream().allMatch(VirtualPipe::caughtUp));
    nodes.stream().skip(1).forEach(plant::assertEqualTo);
    return tookMs;
  }

  /** Makes the run fail unless a write crosses the link in time. */
  void expectWithin(long limitMs, Plant.Write write) {
    loop.after(
        (double) limitMs,
        () ->
            assertThat(plant.hasArrived(write, cloud))
                .as("rule 4: %s has arrived after %d ms", write, limitMs)
                .isTrue());
  }

  /** Runs for a time, and returns the bytes that have crossed the link in it. */
  long cost(long durationMs) {
    long before = pipe.link.bytes();
    loop.run(durationMs);
    return pipe.link.bytes() - before;
  }

  /** Returns the cloud's region of a device to its backup. */
  void restoreCloud(String device) throws IOException {
    pipe.link.reset();
    cloud.region(device).restore();
  }

  /** Deletes a device as a client of a receiver does. */
  static void clear(VirtualNode node, String device) {
    node.region(device)
        .apply(new LogEntry.DeleteData(List.of(PathPattern.parse(device + ".*")), TimeRange.ALL));
  }

  @Override
  public void close() throws IOException {
    loop.discardTasks();
    pipes.forEach(VirtualPipe::close);
    loop.discardTasks();
    nodes.forEach(VirtualNode::close);
    DurableFiles.deleteTree(home);
  }
}
