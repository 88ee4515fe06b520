package io.sluice.datanode.query.user;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.iotdb.udf.api.UDAF;
import org.apache.iotdb.udf.api.UDF;
import org.apache.iotdb.udf.api.UDTF;

/**
 * The folder of jars from which classes of functions come. Code comes to this node only through
 * this folder: SQL can name classes but not upload them. Thread-safe.
 */
public final class JarFolder {
  /** Prefixes of the classes of this node that functions can see. */
  private static final List<String> SHARED =
      List.of(
          "org.apache.iotdb.udf.api.",
          "org.apache.tsfile.block.",
          "org.apache.tsfile.enums.",
          "org.apache.tsfile.read.common.block.",
          "org.apache.tsfile.utils.",
          "org.apache.tsfile.write.UnSupportedDataTypeException",
          "org.slf4j.");

  private final Path folder;
  private Loaded loaded = new Loaded(List.of(), null, Map.of());

  /**
   * @param jars names, lengths and times; when the list changes, a new class loader is needed
   * @param olderJars what {@link OlderApi} has found for the jars that were used
   */
  private record Loaded(List<String> jars, ClassLoader loader, Map<Path, Boolean> olderJars) {}

  public JarFolder(Path folder) {
    this.folder = folder;
  }

  /**
   * @throws StatusException when no jar has the class, or it is no function
   */
  public UserFunctions.Instance instance(String className) throws StatusException {
    Class<? extends UDF> type = type(className);
    try {
      return new UserFunctions.Instance(
          type.getDeclaredConstructor().newInstance(), olderTypes(type));
    } catch (ReflectiveOperationException | LinkageError | IOException | URISyntaxException e) {
      throw refused("%s cannot be used as a function: %s", className, e, e);
    }
  }

  /**
   * Loads the class of a function without running any of its code.
   *
   * @throws StatusException when no jar has the class, or it is no function
   */
  Class<? extends UDF> type(String className) throws StatusException {
    try {
      Class<?> type = Class.forName(className, false, loaded().loader());
      if (!UDTF.class.isAssignableFrom(type) && !UDAF.class.isAssignableFrom(type)) {
        throw refused(
            "%s cannot be used as a function: %s",
            className, "it is neither a UDTF nor a UDAF", null);
      }
      return type.asSubclass(UDF.class);
    } catch (ClassNotFoundException e) {
      throw refused("no jar in %s on this DataNode contains the class %s", folder, className, e);
    } catch (LinkageError | IOException e) {
      throw refused("%s cannot be used as a function: %s", className, e, e);
    }
  }

  private boolean olderTypes(Class<?> type) throws IOException, URISyntaxException {
    Path jar = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    Map<Path, Boolean> known = loaded().olderJars();
    if (!known.containsKey(jar)) {
      known.put(jar, OlderApi.isUsedBy(jar));
    }
    return known.get(jar);
  }

  private static StatusException refused(String why, Object a, Object b, Throwable cause) {
    return new StatusException(
        StatusCode.SEMANTIC_ERROR, "Failed to reflect UDF instance: " + why.formatted(a, b), cause);
  }

  private synchronized Loaded loaded() throws IOException {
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
      loaded =
          new Loaded(
              jars,
              new URLClassLoader(urls.toArray(URL[]::new), new Shared()),
              new ConcurrentHashMap<>());
    }
    return loaded;
  }

  /**
   * Restricts the classes of this node that functions can see to the function interface, the
   * columns that it passes, and logging.
   */
  private static final class Shared extends ClassLoader {
    Shared() {
      super(ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (SHARED.stream().anyMatch(name::startsWith)) {
        return Class.forName(name, false, UDTF.class.getClassLoader());
      }
      throw new ClassNotFoundException(name);
    }
  }
}
