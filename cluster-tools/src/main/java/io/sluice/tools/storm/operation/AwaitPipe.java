package io.sluice.tools.storm.operation;

import io.sluice.cli.time.ElapsedClock;
import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.PipeSettings;
import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Waits until SHOW PIPES says RUNNING and NORMAL, and the details show nothing left to send. The
 * model takes that at its word. Quarantined series are handled as the manual tells an operator to.
 */
record AwaitPipe(NodeName edge, NodeName cloud) implements Operation {
  private static final long STALL_MS_MAX = 180_000;
  private static final long POLL_MS = 100;
  private static final String SHOW = "SHOW PIPE " + ChangePipe.PIPE;

  static AwaitPipe draw(Mix mix) {
    return new AwaitPipe(mix.edgeNode(), mix.cloudNode());
  }

  @Override
  public String describe() {
    return edge + ": wait until the pipe has nothing left to send";
  }

  @Override
  public void run(Driver driver) throws ViolationException, IOException, InterruptedException {
    driver.alone(
        () -> {
          awaitIdle(driver);
          driver.model().caughtUp();
        });
  }

  private void awaitIdle(Driver driver) throws ViolationException, InterruptedException {
    List<String> positions = List.of();
    long movedMs = ElapsedClock.SYSTEM.nowMs();
    while (true) {
      List<Map<String, String>> regions =
          driver.ask(edge, client -> client.rows(SHOW + " DETAILS"));
      if (regions.stream().allMatch(AwaitPipe::nothingLeft)) {
        if ((regions.stream().allMatch(AwaitPipe::healthy) && shownAsNormal(driver))
            || warnsOnlyOfItsSelection(driver, regions)) {
          return;
        }
        releaseQuarantine(driver);
      } else if (regions.stream().anyMatch(AwaitPipe::waitsForDrop)) {
        giveUpDeleted(driver);
      }
      List<String> now = regions.stream().map(region -> region.get("Position")).toList();
      if (!now.equals(positions)) {
        positions = now;
        movedMs = ElapsedClock.SYSTEM.nowMs();
      } else if (ElapsedClock.SYSTEM.nowMs() - movedMs > STALL_MS_MAX) {
        throw new ViolationException("the pipe makes no progress: " + regions);
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
    }
  }

  private static boolean nothingLeft(Map<String, String> region) {
    return "0".equals(region.get("FilesLeft"))
        && "0".equals(region.get("UnsealedRows"))
        && Long.parseLong(region.get("Position")) >= Long.parseLong(region.get("LastDataIndex"));
  }

  private static boolean waitsForDrop(Map<String, String> region) {
    return region.get("Cause").contains("waiting until region");
  }

  private static boolean healthy(Map<String, String> region) {
    return region.get("Message").equals("NORMAL") && region.get("Cause").isEmpty();
  }

  /** A selection whose series have all been deleted causes a warning that does not end. */
  private boolean warnsOnlyOfItsSelection(Driver driver, List<Map<String, String>> regions)
      throws ViolationException, InterruptedException {
    return !regions.isEmpty()
        && regions.stream().allMatch(region -> region.get("Cause").startsWith("SELECTION:"))
        && driver.ask(edge, client -> client.rows(SHOW + " QUARANTINE")).isEmpty();
  }

  private boolean shownAsNormal(Driver driver) throws ViolationException, InterruptedException {
    Map<String, String> row = driver.ask(edge, ChangePipe::shown).orElse(Map.of());
    PipeSettings pipe = driver.model().pipe();
    String attributes = "SyncDelOp=" + pipe.syncDeletions() + ",";
    if (!"RUNNING".equals(row.get("Status")) || !row.get("Attributes").startsWith(attributes)) {
      throw new ViolationException("SHOW PIPES says " + row + ", expected a running " + pipe);
    }
    return row.get("Message").equals("NORMAL");
  }

  private List<String> held(Driver driver) throws ViolationException, InterruptedException {
    List<String> paths = new ArrayList<>();
    for (Map<String, String> row : driver.ask(edge, client -> client.rows(SHOW + " QUARANTINE"))) {
      if (!row.get("State").equals("REJOINING")) {
        if (!driver.model().mayBeQuarantined(row.get("Series"))) {
          throw new ViolationException("the pipe holds back data without a type conflict: " + row);
        }
        paths.add(row.get("Series"));
      }
    }
    return paths;
  }

  /** A quarantined series of a deleted database holds back a new database of the same name. */
  private void giveUpDeleted(Driver driver) throws ViolationException, InterruptedException {
    List<String> held = held(driver);
    held.forEach(driver.model()::giveUp);
    retry(driver, held);
  }

  /** Deletes each quarantined series at the cloud, and has the pipe send it again. */
  private void releaseQuarantine(Driver driver) throws ViolationException, InterruptedException {
    List<String> held = held(driver);
    for (String path : held) {
      driver.note(path + " is quarantined; deleting it at the cloud and sending it again");
      String atCloud = driver.model().pipe().prefix().atCloud(path);
      driver.execute(cloud, "DELETE TIMESERIES " + atCloud, Statuses.PATH_NOT_EXIST);
      driver.model().deleteAtCloud(path, Interval.ALL);
      driver.model().sendAgain(path);
    }
    retry(driver, held);
  }

  /** Without FORCE, the deleted points of an earlier type would cause the same conflict again. */
  private void retry(Driver driver, List<String> held)
      throws ViolationException, InterruptedException {
    if (!held.isEmpty()) {
      driver.ensure(
          edge, client -> client.execute("RETRY PIPE " + ChangePipe.PIPE + " QUARANTINE FORCE"));
    }
  }
}
