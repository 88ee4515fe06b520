package io.sluice.it;

import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/** The checkout under test; its nodes are started from the jars built there. */
public final class Build {
  /** The commit of version 0.6.0. */
  public static final String PREVIOUS_RELEASE = "03499c83";

  private Build() {}

  /** The checkout. */
  public static Path root() {
    return Path.of(System.getProperty("sluice.root", "..")).toAbsolutePath().normalize();
  }

  /** Starts nodes with the checkout's launcher, and the jars and the Java of this build. */
  public static LocalNode.Launcher launcher() {
    return new LocalNode.Launcher(root().resolve("sluice"), root().resolve("conf"), environment());
  }

  /** Environment variables that make the launcher use this build and this Java. */
  public static Map<String, String> environment() {
    return Map.of(
        "SLUICE_LIBRARIES",
        root().resolve("docker/target/dist/lib").toString(),
        "JAVA_HOME",
        System.getProperty("java.home"));
  }

  /** Returns the first code block of a page of the manual that contains a text. */
  public static String codeBlock(String page, String text) throws IOException {
    return Pattern.compile("(?s)```\\w+\\n(.*?)```")
        .matcher(Files.readString(root().resolve("docs").resolve(page)))
        .results()
        .map(block -> block.group(1))
        .filter(code -> code.contains(text))
        .findFirst()
        .orElseThrow();
  }
}
