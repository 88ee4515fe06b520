package io.sluice.failover;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.config.HostPort;
import io.sluice.common.net.NodeTls;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.ConfigNode;
import io.sluice.confignode.ConfigNodeOptions;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The main class of a ConfigNode process. It reads the steps to halt at from its standard input and
 * answers on its standard output: {@code port=N} when it is up, {@code armed}, {@code image ...}.
 */
final class KilledConfigNode {
  /** System property: steps to halt at from the start, separated by commas. */
  static final String ARMED = "sluice.kill.armed";

  /** The exit status of a process that halted at a step. */
  static final int HALTED = 9;

  /**
   * Fast elections and frequent heartbeats; a node without heartbeats stays Running during a whole
   * test.
   */
  static final ConfigNodeOptions.Tuning QUICK =
      new ConfigNodeOptions.Tuning(100, 60_000, 2_000, 10_000, 250, 500, 60_000, 1_000, 1 << 20);

  private KilledConfigNode() {}

  /**
   * The arguments are the folder, the internal and the Raft port (0 for any), and the ports of the
   * ConfigNodes to join; none to start a new cluster.
   */
  public static void main(String[] arguments) throws Exception {
    Set<String> armed = ConcurrentHashMap.newKeySet();
    armed.addAll(List.of(System.getProperty(ARMED, "").split(",")));
    List<HostPort> seeds =
        List.of(arguments).subList(3, arguments.length).stream()
            .map(port -> new HostPort("127.0.0.1", Integer.parseInt(port)))
            .toList();
    ConfigNode node =
        new ConfigNode(
            new ConfigNodeOptions(
                Path.of(arguments[0]),
                "edge",
                "127.0.0.1",
                Integer.parseInt(arguments[1]),
                Integer.parseInt(arguments[2]),
                seeds,
                10_000,
                TimePrecision.MILLISECOND,
                1,
                0.05,
                QUICK,
                NodeTls.OFF),
            new SimpleMeterRegistry(),
            reached -> {
              if (armed.contains(Step.of(reached).toString())) {
                Runtime.getRuntime().halt(HALTED);
              }
            },
            MonotonicClock.SYSTEM,
            WallClock.SYSTEM);
    node.start();
    say("port=" + node.internal().port());
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (line.equals("image")) {
        var pipes = node.image().pipes();
        say("image " + pipes.version() + " " + pipes.procedures().values());
      } else {
        armed.clear();
        armed.addAll(List.of(line.split(",")));
        say("armed");
      }
    }
    // Exits normally, since the JVM writes the class archive only then.
    System.exit(0);
  }

  private static void say(String line) {
    System.out.println(line);
    System.out.flush();
  }
}
