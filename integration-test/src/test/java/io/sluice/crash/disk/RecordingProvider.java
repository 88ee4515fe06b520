package io.sluice.crash.disk;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The default file system of a JVM started with {@code
 * -Djava.nio.file.spi.DefaultFileSystemProvider}: the machine's own, which also records all changes
 * below one folder. Files opened through {@code java.io} bypass it; comparing the recording with
 * the folder shows whether that mattered.
 */
public final class RecordingProvider extends FileSystemProvider {
  private final FileSystemProvider machine;
  private final FileSystem system;

  public RecordingProvider(FileSystemProvider machine) {
    this.machine = machine;
    this.system = new RecordingFileSystem(machine.getFileSystem(URI.create("file:///")), this);
  }

  private static Path plain(Path path) {
    return RecordingPath.plain(path);
  }

  private static String below(Path path) {
    return Recorder.HERE.below(plain(path));
  }

  @Override
  public FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    String name = below(path);
    if (name == null) {
      return machine.newFileChannel(plain(path), options, attributes);
    }
    synchronized (Recorder.HERE) {
      boolean there = Files.exists(plain(path));
      if (!there) {
        FileFault.before("create", name, true);
      }
      // Truncates an existing file; both options are refused together with APPEND.
      boolean emptied = there && options.contains(StandardOpenOption.TRUNCATE_EXISTING);
      FileChannel file = machine.newFileChannel(plain(path), options, attributes);
      int handle = Recorder.HERE.newHandle();
      Recorder.HERE.add(() -> new DiskEvent.Opened(handle, name, !there, emptied));
      boolean appends = options.contains(StandardOpenOption.APPEND);
      return new RecordingChannel(file, name, appends, handle, Recorder.HERE);
    }
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    if (below(path) == null) {
      return machine.newByteChannel(plain(path), options, attributes);
    }
    Set<OpenOption> all = new HashSet<>(options);
    if (all.isEmpty()) {
      all.add(StandardOpenOption.READ);
    }
    return newFileChannel(path, all, attributes);
  }

  @Override
  public void createDirectory(Path folder, FileAttribute<?>... attributes) throws IOException {
    synchronized (Recorder.HERE) {
      if (!Files.exists(plain(folder))) {
        FileFault.before("mkdir", below(folder), true);
      }
      machine.createDirectory(plain(folder), attributes);
      String name = below(folder);
      if (name != null) {
        Recorder.HERE.add(() -> new DiskEvent.FolderMade(name));
      }
    }
  }

  @Override
  public void createLink(Path link, Path existing) throws IOException {
    synchronized (Recorder.HERE) {
      FileFault.before("link", below(link), true);
      machine.createLink(plain(link), plain(existing));
      String name = below(link);
      if (name != null) {
        Recorder.HERE.add(() -> new DiskEvent.Linked(below(existing), name));
      }
    }
  }

  @Override
  public void delete(Path path) throws IOException {
    synchronized (Recorder.HERE) {
      if (Files.exists(plain(path))) {
        FileFault.before("delete", below(path), false);
      }
      machine.delete(plain(path));
      String name = below(path);
      if (name != null) {
        Recorder.HERE.add(() -> new DiskEvent.Removed(name));
      }
    }
  }

  @Override
  public void move(Path source, Path target, CopyOption... options) throws IOException {
    synchronized (Recorder.HERE) {
      FileFault.before("rename", below(source), true);
      machine.move(plain(source), plain(target), options);
      String from = below(source);
      if (from != null) {
        Recorder.HERE.add(() -> new DiskEvent.Renamed(from, below(target)));
      }
    }
  }

  /** Copies by writing a new file, so that its content is recorded. */
  @Override
  public void copy(Path source, Path target, CopyOption... options) throws IOException {
    if (below(target) == null) {
      machine.copy(plain(source), plain(target), options);
      return;
    }
    if (Set.of(options).contains(StandardCopyOption.REPLACE_EXISTING)) {
      deleteIfExists(target);
    }
    Files.write(target, Files.readAllBytes(source), StandardOpenOption.CREATE_NEW);
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path folder, DirectoryStream.Filter<? super Path> filter) throws IOException {
    List<Path> entries = new ArrayList<>();
    try (DirectoryStream<Path> found = machine.newDirectoryStream(plain(folder), entry -> true)) {
      for (Path entry : found) {
        Path own = RecordingPath.of(system, entry);
        if (filter.accept(own)) {
          entries.add(own);
        }
      }
    }
    return new Entries(entries);
  }

  private record Entries(List<Path> all) implements DirectoryStream<Path> {
    @Override
    public java.util.Iterator<Path> iterator() {
      return all.iterator();
    }

    @Override
    public void close() {
      // There is nothing to release.
    }
  }

  // ---------------------------------------------------------------- changes nothing

  @Override
  public String getScheme() {
    return machine.getScheme();
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> environment) throws IOException {
    return machine.newFileSystem(uri, environment);
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    return system;
  }

  @Override
  public Path getPath(URI uri) {
    return RecordingPath.of(system, machine.getPath(uri));
  }

  @Override
  public boolean isSameFile(Path one, Path other) throws IOException {
    return machine.isSameFile(plain(one), plain(other));
  }

  @Override
  public Path readSymbolicLink(Path link) throws IOException {
    return machine.readSymbolicLink(plain(link));
  }

  @Override
  public boolean isHidden(Path path) throws IOException {
    return machine.isHidden(plain(path));
  }

  @Override
  public FileStore getFileStore(Path path) throws IOException {
    return machine.getFileStore(plain(path));
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    machine.checkAccess(plain(path), modes);
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    return machine.getFileAttributeView(plain(path), type, options);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    return machine.readAttributes(plain(path), type, options);
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options)
      throws IOException {
    return machine.readAttributes(plain(path), attributes, options);
  }

  @Override
  public void setAttribute(Path path, String attribute, Object value, LinkOption... options)
      throws IOException {
    machine.setAttribute(plain(path), attribute, value, options);
  }
}
