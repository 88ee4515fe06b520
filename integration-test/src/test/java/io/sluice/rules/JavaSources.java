package io.sluice.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the main and test sources of all modules. */
final class JavaSources {
  private JavaSources() {}

  static List<Path> all() throws IOException {
    Path root = Build.root();
    List<Path> found = new ArrayList<>();
    try (Stream<Path> top = Files.list(root);
        Stream<Path> nested = Files.list(root.resolve("datanode"))) {
      for (Path sources :
          Stream.concat(top, nested)
              .map(module -> module.resolve("src"))
              .filter(Files::isDirectory)
              .toList()) {
        try (Stream<Path> files = Files.walk(sources)) {
          files.filter(path -> path.toString().endsWith(".java")).forEach(found::add);
        }
      }
    }
    assertThat(found).as("sources below " + root).hasSizeGreaterThan(10);
    return found;
  }
}
