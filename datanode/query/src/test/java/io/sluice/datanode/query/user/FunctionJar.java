package io.sluice.datanode.query.user;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** Packs classes of the tests into a jar, from which a node can load them as functions. */
public final class FunctionJar {
  private FunctionJar() {}

  /** Writes a jar with some of the classes that are nested in {@code outer}. */
  public static void write(Path jar, Class<?> outer, String... names) throws IOException {
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (String name : names) {
        String entry = outer.getName().replace('.', '/') + "$" + name + ".class";
        out.putNextEntry(new JarEntry(entry));
        try (InputStream in = outer.getResourceAsStream("/" + entry)) {
          in.transferTo(out);
        }
      }
    }
  }
}
