package io.sluice.it.opcua;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.it.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.awaitility.Awaitility;

/**
 * An OPC UA server of another project, on loopback. It requires encryption and the login of {@code
 * reader}. Its object Press has a counter that rises four times a second, also across restarts, a
 * temperature from 2020, a text and a long array.
 */
final class TestPlc implements AutoCloseable {
  static final String PASSWORD = "secret";

  private final ExternalProgram program;
  private final Path directory;
  private final int port;
  private Process process;

  TestPlc(ExternalProgram program, Path directory, int port) throws IOException {
    this.program = program;
    this.directory = Files.createDirectories(directory);
    this.port = port;
    Files.writeString(directory.resolve("counter.log"), "");
  }

  /**
   * Starts the server. The flag {@code renumbered} moves its namespace; the scripts have further
   * ones.
   */
  void start(String... flags) throws IOException {
    Path scripts =
        Path.of(System.getProperty("sluice.root"), "integration-test/src/test/resources/opcua");
    List<String> command =
        new ArrayList<>(
            program == ExternalProgram.ASYNCUA
                ? List.of(program.path().toString(), scripts.resolve("server.py").toString())
                : List.of("node", scripts.resolve("server.cjs").toString()));
    Collections.addAll(command, Integer.toString(port), directory.toString());
    Collections.addAll(command, flags);
    Path log = directory.resolve("server.log");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().put("NODE_PATH", program.path().getParent().toString());
    process = builder.start();
    Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> Files.readAllLines(log), lines -> lines.contains("ready"));
  }

  /**
   * Runs {@code set NAME TYPE VALUE [STATUS]}, {@code remove NAME}, or asyncua's {@code freeze},
   * which stops all subscriptions silently.
   */
  void command(Object... words) throws IOException {
    process
        .outputWriter(UTF_8)
        .append(new ObjectMapper().writeValueAsString(words))
        .append('\n')
        .flush();
  }

  /** Returns the values of the counter by their source times. */
  NavigableMap<Long, String> counted() throws IOException {
    NavigableMap<Long, String> values = new TreeMap<>();
    String log = Files.readString(directory.resolve("counter.log"));
    log.substring(0, log.lastIndexOf('\n') + 1)
        .lines()
        .map(line -> line.split(" ", 2))
        .forEach(words -> values.put(Long.parseLong(words[1]), words[0]));
    return values;
  }

  /** Kills the server. */
  @Override
  public void close() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }
}
