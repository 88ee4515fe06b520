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
import java.util.stream.Stream;

/** The programs of other projects that tests run, each named after its command. */
public enum ExternalProgram {
  APT_FTPARCHIVE("apt-utils"),
  CHROMIUM("chromium"),
  CHROMEDRIVER("chromium-driver"),
  CURL("curl"),
  DOCKER_COMPOSE("docker-compose"),
  GPG("gnupg"),
  HAPROXY("haproxy"),
  MOSQUITTO("mosquitto"),
  MOSQUITTO_PUB("mosquitto-clients"),
  PROMETHEUS("prometheus"),
  PROMETHEUS_ALERTMANAGER("prometheus-alertmanager"),
  PG_CTL("postgresql"),
  SOFFICE("libreoffice-calc-nogui"),
  TINYPROXY("tinyproxy-bin"),
  /** Debian does not have it, but conda-forge does. */
  WEED("seaweedfs"),

  // .ci/opcua-servers/install provides these two.
  NODE_OPCUA("node-opcua"),
  ASYNCUA("asyncua"),
  // .ci/install provides these two from conda-forge.
  PANDAS("pandas"),
  DUCKDB("duckdb-cli"),
  // .ci/install-platforms provides these.
  JAVA_21("java-21"),
  JAVA_25("java-25"),
  JAVA_ARMHF("java-armhf"),
  JAVA_ARM64("java-arm64");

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
    return EnumSet.range(APT_FTPARCHIVE, TINYPROXY).toArray(ExternalProgram[]::new);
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
    return switch (this) {
      case NODE_OPCUA -> inCache("opcua-servers/node_modules/node-opcua");
      case ASYNCUA -> inCache("opcua-servers/asyncua/bin/python");
      case PANDAS -> inCache("csv-readers/bin/python");
      case DUCKDB -> inCache("csv-readers/bin/duckdb");
      case JAVA_21, JAVA_25, JAVA_ARMHF, JAVA_ARM64 -> inCache(debianPackage + "/bin/java");
      case APT_FTPARCHIVE -> onPath("apt-ftparchive");
      case DOCKER_COMPOSE, PROMETHEUS_ALERTMANAGER -> onPath(debianPackage);
      default -> onPath(name().toLowerCase(Locale.ROOT));
    };
  }

  private static Optional<Path> inCache(String file) {
    String cache =
        System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache");
    return Optional.of(Path.of(cache, "sluice", file)).filter(Files::exists);
  }

  private static Optional<Path> onPath(String command) {
    File[] versions = new File("/usr/lib/postgresql").listFiles();
    return Stream.concat(
            Arrays.stream((System.getenv("PATH") + ":/usr/sbin").split(File.pathSeparator, -1)),
            Stream.ofNullable(versions).flatMap(Arrays::stream).map(version -> version + "/bin"))
        .map(directory -> Path.of(directory, command))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
