package io.sluice.ci;

import io.sluice.it.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the main and test sources of all modules. */
public final class JavaSources {
  private JavaSources() {}

  public static List<Path> all() throws IOException {
    Path root = Build.root();
    List<Path> found = new ArrayList<>();
    for (String parent : List.of("", "datanode", "integration-test")) {
      try (Stream<Path> modules = Files.list(root.resolve(parent))) {
        for (Path sources :
            modules.map(module -> module.resolve("src")).filter(Files::isDirectory).toList()) {
          try (Stream<Path> files = Files.walk(sources)) {
            files.filter(path -> path.toString().endsWith(".java")).forEach(found::add);
          }
        }
      }
    }
    if (found.size() <= 10) {
      throw new IOException("There are too few sources below " + root);
    }
    return found;
  }
}
