package io.sluice.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The heap and the collector that the launcher gives a node on machines of several sizes. */
class LauncherMemoryTest {
  private static final String SERIAL = "-XX:+UseSerialGC";
  private static final String G1 = "-XX:+UseG1GC";

  /** A replacement for java that describes a machine, or prints its arguments. */
  private static final String JAVA =
      """
      #!/usr/bin/env bash
      case " $* " in
        *" -Xlog:gc+init "*)
          echo "[0.004s][info][gc,init] CPUs: 64 total, $CPUS available"
          echo "[0.004s][info][gc,init] Memory: $MEMORY" ;;
        *" -version "*) echo 'openjdk version "17.0.1"' >&2 ;;
        *) printf '%s\\n' "$@" ;;
      esac
      """;

  @TempDir Path folder;

  @BeforeEach
  void installJava() throws IOException {
    Path java = Files.createDirectories(folder.resolve("bin")).resolve("java");
    assertThat(Files.writeString(java, JAVA).toFile().setExecutable(true)).isTrue();
    Files.createFile(Files.createDirectories(folder.resolve("server")).resolve("any.jar"));
  }

  @Test
  void theHeapFollowsTheMachineBetweenTheOldDefaultAndAnUpperLimit() throws Exception {
    assertThat(options("datanode", "", 2, Map.of())).contains("-Xmx512m", SERIAL);
    assertThat(options("datanode", "900M", 4, Map.of()))
        .contains("-Xmx512m", "-XX:MaxDirectMemorySize=128m", SERIAL);
    assertThat(options("datanode", "16G", 2, Map.of()))
        .contains("-Xmx4096m", "-XX:MaxDirectMemorySize=1024m", "-Xms32m", SERIAL);
    assertThat(options("datanode", "256G", 16, Map.of()))
        .contains("-Xmx8192m", G1)
        .doesNotContain(SERIAL);
    assertThat(options("confignode", "256G", 16, Map.of())).contains("-Xmx512m", SERIAL);
  }

  @Test
  void aNodeKeepsItsHeapOnASmallerMachineAsFarAsItFits() throws Exception {
    assertThat(options("standalone", "16G", 2, Map.of())).contains("-Xmx4096m");
    assertThat(options("standalone", "8G", 2, Map.of())).contains("-Xmx4096m");
    assertThat(options("standalone", "4G", 2, Map.of())).contains("-Xmx2048m");
  }

  @Test
  void aSmallBoxGivesUpTheOptimizingCompilerButNotItsHeap() throws Exception {
    String quickCompiler = "-XX:TieredStopAtLevel=1";
    assertThat(options("standalone", "4G", 2, Map.of("SLUICE_SMALL_BOX", "true")))
        .contains("-Xmx1024m", "-Xms16m", quickCompiler);
    assertThat(options("standalone", "4G", 2, Map.of())).doesNotContain(quickCompiler);
  }

  @Test
  void theOperatorAndASharedMachineTakePrecedence() throws Exception {
    assertThat(options("datanode", "64G", 8, Map.of("SLUICE_HEAP", "1g")))
        .contains("-Xmx1g", "-XX:MaxDirectMemorySize=128m", SERIAL);
    assertThat(options("datanode", "64G", 8, Map.of("SLUICE_JAVA_OPTS", "-XX:+UseZGC")))
        .doesNotContain(SERIAL, G1);
    assertThat(options("datanode", "64G", 8, Map.of("SLUICE_SHARED_MACHINE", "true")))
        .contains("-Xmx512m", SERIAL);
  }

  private List<String> options(String role, String memory, int cpus, Map<String, String> variables)
      throws Exception {
    var builder = new ProcessBuilder("bash", "../sluice", "run", role, "--home", folder.toString());
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(name -> name.startsWith("SLUICE_"));
    environment.put("JAVA_HOME", folder.toString());
    environment.put("SLUICE_LIBRARIES", folder.toString());
    environment.put("MEMORY", memory);
    environment.put("CPUS", Integer.toString(cpus));
    environment.putAll(variables);
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output.lines().toList();
  }

  @Test
  void aJoinedBoxIsSmallOnAnyMachineUnlessTheOperatorObjects() throws Exception {
    String small = "-Dsluice.smallBox=true";
    assertThat(options("standalone", "64G", 16, Map.of())).doesNotContain(small);
    Files.createFile(folder.resolve("run/small-box"));
    assertThat(options("standalone", "64G", 16, Map.of())).contains(small, SERIAL);
    assertThat(options("standalone", "64G", 16, Map.of("SLUICE_SMALL_BOX", "false")))
        .doesNotContain(small);
    assertThat(options("datanode", "64G", 16, Map.of())).doesNotContain(small);
  }
}
