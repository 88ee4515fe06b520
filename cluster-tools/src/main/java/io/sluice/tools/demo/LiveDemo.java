package io.sluice.tools.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.LocalSecrets;
import io.sluice.tools.local.ScratchFolder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.util.Map;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/** Runs a {@link LiveFleet} until the process is stopped, and then deletes its data. */
final class LiveDemo {
  private static final int EDGES = 3;
  private static final int UNPLUGGED_SITE = 2;

  private final PrintWriter out;
  private final ScratchFolder folder = new ScratchFolder("sluice-demo");
  private final LiveFleet fleet;

  LiveDemo(PrintWriter out, LocalNode.Launcher launcher) throws IOException {
    this.out = out;
    this.fleet =
        new LiveFleet(
            name -> new LocalCluster(name, folder.path(), launcher, Map.of()), EDGES, out);
  }

  /** Returns only if the demo fails, with the exit status. The process must then exit. */
  int run() throws InterruptedException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::cleanUp, "demo-cleanup"));
    try {
      out.println("Starting a cloud and " + EDGES + " edges in " + folder.path() + " ...");
      fleet.start();
      addPlc();
      printAddresses();
      unplugOnEnter();
      // Without a terminal, the input ends at once.
      Thread.currentThread().join();
    } catch (IOException | IoTDBConnectionException | StatementExecutionException e) {
      out.println("The demo failed: " + e.getMessage());
    }
    return 1;
  }

  private void addPlc() throws IoTDBConnectionException, StatementExecutionException {
    try {
      fleet.addPlc();
      out.println(LiveFleet.name(1) + " collects root.plant.plc from a simulated PLC over OPC UA.");
    } catch (IOException e) {
      out.println("The demo continues without OPC UA, because " + e.getMessage() + ".");
    }
  }

  private void printAddresses() {
    out.println();
    out.println("  cloud   " + LiveFleet.console(fleet.cloud()));
    for (int site = 1; site <= EDGES; site++) {
      out.println("  " + LiveFleet.name(site) + "  " + LiveFleet.console(fleet.edge(site)));
    }
    out.println();
    out.println(
        "Open the cloud's console, and log in as root with the password "
            + LocalSecrets.ROOT_PASSWORD);
    out.println(
        "Press Enter to unplug "
            + LiveFleet.name(UNPLUGGED_SITE)
            + ", or Ctrl-C to stop the demo and delete its data.");
  }

  private void unplugOnEnter() throws IOException, InterruptedException {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    String name = LiveFleet.name(UNPLUGGED_SITE);
    for (boolean plugged = true; input.readLine() != null; plugged = !plugged) {
      if (plugged) {
        fleet.edge(UNPLUGGED_SITE).pause();
        out.println(name + " is unplugged. Watch the Fleet page, and press Enter to plug it in.");
      } else {
        fleet.edge(UNPLUGGED_SITE).resume();
        out.println(name + " is plugged in. Press Enter to unplug it again.");
      }
    }
  }

  private void cleanUp() {
    try (folder) {
      fleet.close();
    } catch (IOException | InterruptedException e) {
      out.println("Cannot clean up. Delete " + folder.path() + " yourself. Cause: " + e);
      return;
    }
    out.println("The demo has stopped, and its data is deleted.");
  }
}
