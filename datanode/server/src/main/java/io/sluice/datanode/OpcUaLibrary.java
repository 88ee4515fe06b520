package io.sluice.datanode;

import io.sluice.common.config.Rehearsal;
import io.sluice.common.config.Settings;
import io.sluice.datanode.collector.config.ServerAccess;
import io.sluice.datanode.collector.port.Connector;
import io.sluice.datanode.collector.port.ServerSession;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/**
 * Loads {@code lib/opcua} at its first use. Its class loader prefers these jars, because Milo needs
 * an older Netty. Thread-safe.
 */
final class OpcUaLibrary implements Connector {
  private static final List<String> OWN_PACKAGES =
      List.of("io.netty.", "org.eclipse.milo.", "io.sluice.opcua.");

  private Connector connector;

  /** Returns the jars, and throws if there are none. */
  static URL[] jars() throws IOException {
    Path directory = Path.of(System.getProperty("sluice.libraries", "lib"), "opcua");
    List<URL> jars = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.jar")) {
        for (Path file : files) {
          jars.add(file.toUri().toURL());
        }
      }
    }
    if (jars.isEmpty()) {
      throw new IOException(
          "OPC UA needs the package sluice-opcua. Install it as docs/ingest/opcua.md describes");
    }
    return jars.toArray(URL[]::new);
  }

  @Override
  public ServerSession connect(ServerAccess server, Settings node, String ticket)
      throws IOException {
    if (node.isRehearsal()) {
      throw new IOException(Rehearsal.NO_CONNECTIONS);
    }
    try {
      return load().connect(server, node, ticket);
    } catch (LinkageError | ServiceConfigurationError | NoSuchElementException e) {
      throw new IOException(
          "lib/opcua is damaged or belongs to another version. Install sluice-opcua again, and restart the node: "
              + e,
          e);
    }
  }

  private synchronized Connector load() throws IOException {
    if (connector == null) {
      connector = ServiceLoader.load(Connector.class, new Loader(jars())).iterator().next();
    }
    return connector;
  }

  private static final class Loader extends URLClassLoader {
    Loader(URL[] jars) {
      super("opcua", jars, OpcUaLibrary.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (OWN_PACKAGES.stream().noneMatch(name::startsWith)) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }
}
