package io.sluice.tools.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.util.stream.Collectors;

/** A process of {@code ./sluice opcua simulate}. It ends with this process at the latest. */
public final class SimulatedPlc implements AutoCloseable {
  private final Process process;
  private final Writer input;

  /**
   * Starts the server, and writes an opcua.conf with which a node stores all its variables below a
   * path.
   */
  public SimulatedPlc(LocalNode node, int port, String path) throws IOException {
    process =
        node.launch("opcua", "simulate", Integer.toString(port))
            .redirectErrorStream(false)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    input = process.outputWriter(UTF_8);
    String access = process.inputReader(UTF_8).lines().limit(2).collect(Collectors.joining("\n"));
    if (access.isEmpty()) {
      throw new IOException("the simulated PLC has not started");
    }

    Files.writeString(
        node.home().resolve("conf/opcua.conf"),
        "[plc]\n" + access + "\nnodes = Objects/**\npath = " + path + "\n");
  }

  /** Sets the variables of one object, as in {@code Press Force[kN]=12.5 Strokes=17}. */
  public void set(String line) throws IOException {
    input.append(line).append('\n').flush();
  }

  @Override
  public void close() {
    process.destroy();
  }
}
