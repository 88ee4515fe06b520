package io.sluice.confignode;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;

/** A process of its own, to be killed: founds a cluster and says where it listens. */
final class FoundingProcess {
  private FoundingProcess() {}

  public static void main(String[] arguments) throws Exception {
    ConfigNode node =
        new ConfigNode(
            ConfigNodeOptions.initialMember(Path.of(arguments[0]), "edge")
                .withRaftPort(Integer.parseInt(arguments[1]))
                .withTuning(Tunings.ALONE),
            new SimpleMeterRegistry());
    node.start();
    System.out.println("port=" + node.internal().port());
    System.out.flush();
    Thread.currentThread().join();
  }
}
