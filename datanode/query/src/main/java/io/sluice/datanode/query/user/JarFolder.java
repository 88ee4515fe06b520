package io.sluice.datanode.query.user;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.iotdb.udf.api.UDTF;

/**
 * The folder of jars from which classes of functions come. Code comes to this node only through
 * this folder: SQL can name classes but not upload them. Thread-safe.
 */
public final class JarFolder {
  private final Path folder;
  private Loaded loaded = new Loaded(List.of(), null);

  /**
   * @param jars names, lengths and times; when the list changes, a new class loader is needed
   */
  private record Loaded(List<String> jars, ClassLoader loader) {}

  public JarFolder(Path folder) {
    this.folder = folder;
  }

  /**
   * @throws StatusException when no jar has the class, or it is no function
   */
  public UDTF instance(String className) throws StatusException {
    try {
      return Class.forName(className, true, loader())
          .asSubclass(UDTF.class)
          .getDeclaredConstructor()
          .newInstance();
    } catch (ClassNotFoundException e) {
      throw refused("no jar in %s on this DataNode contains the class %s", folder, className, e);
    } catch (ReflectiveOperationException | ClassCastException | LinkageError | IOException e) {
      throw refused("%s cannot be used as a function: %s", className, e, e);
    }
  }

  private static StatusException refused(String why, Object a, Object b, Throwable cause) {
    return new StatusException(
        StatusCode.SEMANTIC_ERROR, "Failed to reflect UDF instance: " + why.formatted(a, b), cause);
  }

  private synchronized ClassLoader loader() throws IOException {
    List<String> jars = new ArrayList<>();
    List<URL> urls = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path jar : files.filter(f -> f.toString().endsWith(".jar")).sorted().toList()) {
          jars.add(jar + " " + Files.size(jar) + " " + Files.getLastModifiedTime(jar));
          urls.add(jar.toUri().toURL());
        }
      }
    }
    if (loaded.loader() == null || !jars.equals(loaded.jars())) {
      // The former loader stays open for queries that still use it.
      loaded = new Loaded(jars, new URLClassLoader(urls.toArray(URL[]::new), new Shared()));
    }
    return loaded.loader();
  }

  /**
   * Restricts the classes of this node that functions can see to the function interface and
   * logging.
   */
  private static final class Shared extends ClassLoader {
    Shared() {
      super(ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (name.startsWith("org.apache.iotdb.udf.api.") || name.startsWith("org.slf4j.")) {
        return Class.forName(name, false, UDTF.class.getClassLoader());
      }
      throw new ClassNotFoundException(name);
    }
  }
}
