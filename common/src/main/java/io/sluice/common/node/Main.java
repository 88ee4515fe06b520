package io.sluice.common.node;

import io.sluice.common.config.PrivatePaths;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.thread.Lane;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Starts a node: {@code Main confignode | datanode | standalone}, the last being both in one
 * process. System properties {@code sluice.conf} (folder of the configuration files, default {@code
 * conf}) and {@code sluice.home} (relative folders are below it, default the working folder).
 * Prints one line {@code ready} when it serves; stops cleanly on SIGTERM.
 */
public final class Main {
  /** Exit status when a node cannot start. */
  public static final int EXIT_CANNOT_START = 1;

  private static final int EXIT_USAGE = 2;

  /** Exit status when a node ends because going on would do harm, see {@link NodeFault}. */
  public static final int EXIT_FAULT = 3;

  private static final Logger LOG = LoggerFactory.getLogger(Main.class);

  private final Deque<Part> running = new ArrayDeque<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final PidFile pidFile;
  private volatile boolean faulty;

  private Main(PidFile pidFile) {
    this.pidFile = pidFile;
  }

  public static void main(String[] arguments) throws InterruptedException {
    PrintStream out = System.out;
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    List<String> roles = NodeRole.ofProcess(arguments.length == 1 ? arguments[0] : "");
    if (roles.isEmpty()) {
      System.err.println("usage: Main confignode | datanode | standalone");
      System.exit(EXIT_USAGE);
    }
    SerialHeap.collectAfterGrowth();
    Main main = new Main(new PidFile(home(), arguments[0]));
    try {
      main.start(roles);
    } catch (NodeStartException e) {
      // One line for the operator; where it was thrown matters to a developer only.
      LOG.error("cannot start: {}", e.getMessage());
      LOG.debug("where that was found", e);
      System.err.println("sluice: cannot start: " + e.getMessage());
      main.stop();
      System.exit(EXIT_CANNOT_START);
    }
    main.pidFile.write();
    Runtime.getRuntime().addShutdownHook(new Thread(main::end, "stop"));
    LOG.info("{} ready", arguments[0]);
    out.println("ready");
    main.stopped.await();
  }

  static Path home() {
    return Path.of(System.getProperty("sluice.home", ""));
  }

  private synchronized void start(List<String> roles) throws NodeStartException {
    Reconfiguration reconfiguration;
    Settings settings;
    ClusterCertificates certificates;
    try {
      reconfiguration =
          StartConfiguration.load(home(), roles, "run/native-" + String.join("-", roles));
      settings = reconfiguration.running();
      PrivatePaths.close(settings, roles);
      reconfiguration.onReloadOfFiles((fresh, dryRun) -> PrivatePaths.closeConfiguration(fresh));
      certificates = ClusterCertificates.open(reconfiguration, roles, System.getenv());
      for (String role : roles) {
        settings.savePlacement(role);
      }
      certificates.tls().secret().store();
    } catch (IOException | SettingsException e) {
      throw new NodeStartException(FileTrouble.textOf(e), e);
    }
    for (String warning : settings.warnings()) {
      LOG.warn(warning);
      System.err.println("sluice: " + warning);
    }
    for (String name : roles) {
      Part part = new Part(name);
      markRemoved(name, false);
      try {
        part.node = NodeRole.named(name).start(settings, certificates, reconfiguration, part);
        running.push(part);
      } catch (NodeStartException e) {
        if (!part.removed || running.isEmpty()) {
          throw e;
        }
        warnOfRemoval(part, e.getMessage());
      }
    }
  }

  /** One of the nodes in this process. */
  private final class Part implements NodeFault {
    private final String role;
    private AutoCloseable node;
    private volatile boolean removed;

    Part(String role) {
      this.role = role;
    }

    @Override
    public void end(String why) {
      fault(why);
    }

    @Override
    public void removed(String why) {
      removed = true;
      Lane.serial("removal").execute(() -> retire(this, why));
    }

    void close() {
      try {
        node.close();
      } catch (Exception e) {
        LOG.error("could not close the {} cleanly; what was acknowledged is in the log", role, e);
      }
    }
  }

  /**
   * The other node of a standalone process may hold the only copy of the metadata or of the data.
   */
  private synchronized void retire(Part part, String why) {
    if (running.size() > 1 && running.remove(part)) {
      part.close();
      warnOfRemoval(part, why);
    } else if (running.contains(part)) {
      fault(why);
    }
  }

  /** The health check of a container must not probe a node that has been removed. */
  private static void markRemoved(String role, boolean removed) {
    Path mark = home().resolve("run/" + role + ".removed");
    try {
      if (removed) {
        Files.writeString(mark, "");
      } else {
        Files.deleteIfExists(mark);
      }
    } catch (IOException e) {
      LOG.warn("Cannot update {}: {}", mark, FileTrouble.textOf(e));
    }
  }

  private void warnOfRemoval(Part part, String why) {
    markRemoved(part.role, true);
    String warning =
        "%s This process continues as a %s, whose directories are still needed."
            .formatted(why, running.element().role);
    LOG.warn(warning);
    System.err.println("sluice: " + warning);
  }

  /** On a thread of its own: the calling thread may be one that the shutdown waits for. */
  private void fault(String why) {
    faulty = true;
    LOG.error("this node ends: {}", why);
    System.err.println("sluice: this node ends: " + why);
    new Thread(() -> System.exit(EXIT_FAULT), "fault").start();
  }

  /** The orderly shutdown of a running node. */
  private void end() {
    stop();
    if (!faulty) {
      pidFile.remove();
    }
  }

  private synchronized void stop() {
    while (!running.isEmpty()) {
      running.pop().close();
    }
    stopped.countDown();
  }
}
