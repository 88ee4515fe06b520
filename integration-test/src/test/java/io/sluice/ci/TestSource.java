package io.sluice.ci;

import io.sluice.it.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A Java file among the tests, with its path in the checkout. */
public record TestSource(String path, String text) {
  private static final String SOURCES = "/src/test/java/";
  private static final Pattern CLASS_TAG = Pattern.compile("(?m)^@Tag\\(\"([^\"]+)\"\\)");
  private static final Pattern ANY_TAG = Pattern.compile("(?m)^ *@([\\w.]+\\.)?Tags?\\(");
  private static final Pattern ESSENTIAL = Pattern.compile("(?m)^ *@Tag\\(\"essential\"\\)");

  public static List<TestSource> all() throws IOException {
    List<TestSource> all = new ArrayList<>();
    for (Path file : JavaSources.all()) {
      String path = Build.root().relativize(file).toString();
      if (path.contains(SOURCES)) {
        all.add(new TestSource(path, Files.readString(file)));
      }
    }
    return all;
  }

  public String name() {
    return path.substring(path.indexOf(SOURCES) + SOURCES.length(), path.lastIndexOf('.'))
        .replace('/', '.');
  }

  /** Returns the tags of the class, without those of its methods. */
  public List<String> tags() {
    return CLASS_TAG.matcher(text).results().map(match -> match.group(1)).toList();
  }

  public boolean hasTag() {
    return ANY_TAG.matcher(text).find();
  }

  public boolean hasTestName() {
    return name().endsWith("Test") || startsProcesses();
  }

  boolean startsProcesses() {
    return name().endsWith("IT");
  }

  public boolean isSlow() {
    return startsProcesses() || (hasTestName() && hasTag());
  }

  public boolean isSimulation() {
    return name().endsWith("SimulationTest");
  }

  /** A class runs in both stages if {@code mvn verify} takes only some of its methods or seeds. */
  public boolean runsIn(Stage stage) {
    return switch (stage) {
      case VERIFY -> hasTestName() && (!isSlow() || ESSENTIAL.matcher(text).find());
      case SHARD -> isSlow() && (isSimulation() || !tags().contains("essential"));
    };
  }

  @Override
  public String toString() {
    return name();
  }
}
