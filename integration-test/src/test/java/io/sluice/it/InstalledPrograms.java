package io.sluice.it;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the programs of other projects that tests run. */
public final class InstalledPrograms {
  private InstalledPrograms() {}

  /** Skips the test if a program is not installed, except in CI, where it fails. */
  public static void assume(String packages, String... programs) {
    boolean installed = Stream.of(programs).allMatch(program -> find(program).isPresent());
    assumeTrue(
        installed || Boolean.parseBoolean(System.getenv("CI")),
        "install " + packages + " to run this test");
  }

  /** Returns the path of a program, which may be outside an ordinary user's PATH. */
  public static Optional<String> find(String program) {
    return Arrays.stream((System.getenv("PATH") + ":/usr/sbin").split(File.pathSeparator, -1))
        .map(directory -> Path.of(directory, program))
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst();
  }
}
