package io.sluice.sim.disk;

import java.io.File;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;

/** A path on a {@link SimDisk}. The working directory is the root. */
final class SimPath implements Path {
  private final SimFileSystem system;
  private final boolean absolute;
  private final List<String> names;

  SimPath(SimFileSystem system, boolean absolute, List<String> names) {
    this.system = system;
    this.absolute = absolute;
    this.names = names;
  }

  SimDisk disk() {
    return system.disk;
  }

  List<String> names() {
    return names;
  }

  String name() {
    return names.get(names.size() - 1);
  }

  @Override
  public FileSystem getFileSystem() {
    return system;
  }

  @Override
  public boolean isAbsolute() {
    return absolute;
  }

  @Override
  public Path getRoot() {
    return absolute ? new SimPath(system, true, List.of()) : null;
  }

  @Override
  public Path getFileName() {
    return names.isEmpty() ? null : getName(names.size() - 1);
  }

  @Override
  public SimPath getParent() {
    return names.size() < (absolute ? 1 : 2)
        ? null
        : new SimPath(system, absolute, names.subList(0, names.size() - 1));
  }

  @Override
  public int getNameCount() {
    return names.size();
  }

  @Override
  public Path getName(int index) {
    return subpath(index, index + 1);
  }

  @Override
  public Path subpath(int begin, int end) {
    return new SimPath(system, false, names.subList(begin, end));
  }

  @Override
  public boolean startsWith(Path other) {
    int count = other.getNameCount();
    return count <= names.size()
        && other.equals(new SimPath(system, absolute, names.subList(0, count)));
  }

  @Override
  public Path resolve(Path other) {
    if (other.isAbsolute()) {
      return other;
    }
    List<String> all = new ArrayList<>(names);
    all.addAll(((SimPath) other).names);
    return new SimPath(system, absolute, all);
  }

  @Override
  public Path relativize(Path other) {
    return other.subpath(names.size(), other.getNameCount());
  }

  @Override
  public Path toAbsolutePath() {
    return new SimPath(system, true, names);
  }

  @Override
  public Path normalize() {
    return this;
  }

  /** The TsFile library takes the name of a temporary file, which small files never need. */
  @Override
  public File toFile() {
    return new File(toString());
  }

  @Override
  public int compareTo(Path other) {
    return toString().compareTo(other.toString());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SimPath path
        && path.system.equals(system)
        && path.absolute == absolute
        && path.names.equals(names);
  }

  @Override
  public int hashCode() {
    return names.hashCode();
  }

  @Override
  public String toString() {
    return (absolute ? "/" : "") + String.join("/", names);
  }

  // ---------------------------------------------------------------- not used by the product

  @Override
  public boolean endsWith(Path other) {
    throw new UnsupportedOperationException();
  }

  @Override
  public URI toUri() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Path toRealPath(LinkOption... options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public WatchKey register(
      WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
    throw new UnsupportedOperationException();
  }
}
