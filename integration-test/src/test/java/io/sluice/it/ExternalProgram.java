package io.sluice.it;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The programs of other projects that tests run, each named after its command. */
public enum ExternalProgram {
  CHROMIUM("chromium"),
  CHROMEDRIVER("chromium-driver"),
  CURL("curl"),
  DOCKER_COMPOSE("docker-compose"),
  HAPROXY("haproxy"),
  MOSQUITTO("mosquitto"),
  MOSQUITTO_PUB("mosquitto-clients"),
  PROMETHEUS("prometheus"),
  PROMETHEUS_ALERTMANAGER("prometheus-alertmanager"),
  TINYPROXY("tinyproxy-bin"),
  /** Debian does not have it, but conda-forge does. */
  WEED("seaweedfs"),

  // .ci/opcua-servers/install provides these two.
  NODE_OPCUA("node-opcua"),
  ASYNCUA("asyncua");

  private final String debianPackage;

  ExternalProgram(String debianPackage) {
    this.debianPackage = debianPackage;
  }

  /** Skips the test if a program is not installed. With {@code CI=true}, the test fails instead. */
  public static void assumeInstalled(ExternalProgram... programs) {
    List<String> missing = missingPackages(programs);
    String reason = "not installed: " + String.join(", ", missing);
    if (!missing.isEmpty() && Boolean.parseBoolean(System.getenv("CI"))) {
      throw new AssertionError(reason);
    }
    assumeTrue(missing.isEmpty(), reason);
  }

  /** Returns the programs that apt-get can install. docs/testing.md covers the others. */
  public static ExternalProgram[] inDebian() {
    return EnumSet.complementOf(EnumSet.of(WEED, NODE_OPCUA, ASYNCUA))
        .toArray(ExternalProgram[]::new);
  }

  public static List<String> missingPackages(ExternalProgram... programs) {
    return Arrays.stream(programs)
        .filter(program -> program.find().isEmpty())
        .map(program -> program.debianPackage)
        .toList();
  }

  /** Returns the path of the installed program, which may be outside an ordinary user's PATH. */
  public Path path() {
    return find().orElseThrow();
  }

  private Optional<Path> find() {
    if (this == NODE_OPCUA || this == ASYNCUA) {
      String cache =
          System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache");
      return Optional.of(
              Path.of(
                  cache,
                  "sluice/opcua-servers",
                  this == ASYNCUA ? "asyncua/bin/python" : "node_modules/node-opcua"))
          .filter(Files::exists);
    }
    return Arrays.stream((System.getenv("PATH") + ":/usr/sbin").split(File.pathSeparator, -1))
        .map(
            directory ->
                Path.of(
                    directory,
                    this == DOCKER_COMPOSE || this == PROMETHEUS_ALERTMANAGER
                        ? debianPackage
                        : name().toLowerCase(Locale.ROOT)))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
