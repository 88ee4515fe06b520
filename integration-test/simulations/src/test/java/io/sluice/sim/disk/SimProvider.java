package io.sluice.sim.disk;

import io.sluice.sim.disk.SimDisk.Access;
import io.sluice.sim.disk.SimDisk.NameChange;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The JDK's file operations on a {@link SimDisk}. Those that the product does not use throw. */
final class SimProvider extends FileSystemProvider {
  static final SimProvider INSTANCE = new SimProvider();

  private static SimInode existing(Path path) throws IOException {
    SimInode found = ((SimPath) path).disk().find((SimPath) path);
    if (found == null) {
      throw new NoSuchFileException(path.toString());
    }
    return found;
  }

  private static NameChange naming(Path path, SimInode target) throws IOException {
    return new NameChange(
        (SimDirectory) existing(path.getParent()), ((SimPath) path).name(), target);
  }

  private static void change(Path path, NameChange... changes) throws IOException {
    SimPath simulated = (SimPath) path;
    simulated.disk().before(Access.CHANGE, simulated);
    simulated.disk().change(simulated, changes);
  }

  private static void create(Path path, SimInode inode) throws IOException {
    if (((SimPath) path).disk().find((SimPath) path) != null) {
      throw new FileAlreadyExistsException(path.toString());
    }
    change(path, naming(path, inode));
  }

  private static void requireEmpty(Path path, SimInode inode) throws IOException {
    if (inode instanceof SimDirectory directory && !directory.entries.isEmpty()) {
      throw new DirectoryNotEmptyException(path.toString());
    }
  }

  @Override
  public String getScheme() {
    return "sim";
  }

  @Override
  public FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    SimPath simulated = (SimPath) path;
    if (options.contains(StandardOpenOption.CREATE_NEW)
        || (options.contains(StandardOpenOption.CREATE)
            && simulated.disk().find(simulated) == null)) {
      create(path, new SimFile());
    } else {
      simulated.disk().before(Access.READ, simulated);
    }
    FileChannel channel = new SimChannel(simulated, existing(path));
    if (options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
      channel.truncate(0);
    }
    return channel.position(options.contains(StandardOpenOption.APPEND) ? channel.size() : 0);
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return newFileChannel(path, options, attributes);
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path folder, DirectoryStream.Filter<? super Path> filter) throws IOException {
    ((SimPath) folder).disk().before(Access.READ, (SimPath) folder);
    List<Path> found = new ArrayList<>();
    for (String name : ((SimDirectory) existing(folder)).entries.keySet()) {
      Path entry = folder.resolve(name);
      if (filter.accept(entry)) {
        found.add(entry);
      }
    }
    return new DirectoryStream<>() {
      @Override
      public Iterator<Path> iterator() {
        return found.iterator();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void createDirectory(Path folder, FileAttribute<?>... attributes) throws IOException {
    create(folder, new SimDirectory());
  }

  @Override
  public void createLink(Path link, Path file) throws IOException {
    create(link, existing(file));
  }

  @Override
  public void delete(Path path) throws IOException {
    requireEmpty(path, existing(path));
    change(path, naming(path, null));
  }

  /** Like rename(2), it replaces the target, and does nothing if both names have one file. */
  @Override
  public void move(Path source, Path target, CopyOption... options) throws IOException {
    NameChange arrival = naming(target, existing(source));
    if (arrival.before() != null && options.length == 0) {
      throw new FileAlreadyExistsException(target.toString());
    }
    if (!arrival.after().equals(arrival.before())) {
      requireEmpty(target, arrival.before());
      change(target, arrival, naming(source, null));
    }
  }

  @Override
  public void copy(Path source, Path target, CopyOption... options) throws IOException {
    Files.write(target, Files.readAllBytes(source), StandardOpenOption.CREATE_NEW);
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    existing(path);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    return type.cast(new SimAttributes(existing(path)));
  }

  @Override
  public boolean isSameFile(Path one, Path other) throws IOException {
    return existing(one).equals(existing(other));
  }

  @Override
  public boolean isHidden(Path path) {
    return false;
  }

  @Override
  public FileStore getFileStore(Path path) {
    return new SimFileStore(((SimPath) path).disk());
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    return type.cast(
        new BasicFileAttributeView() {
          @Override
          public String name() {
            return "basic";
          }

          @Override
          public BasicFileAttributes readAttributes() throws IOException {
            return new SimAttributes(existing(path));
          }

          @Override
          public void setTimes(FileTime modified, FileTime accessed, FileTime created) {}
        });
  }

  // ---------------------------------------------------------------- not used by the product

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Path getPath(URI uri) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setAttribute(Path path, String attribute, Object value, LinkOption... options) {
    throw new UnsupportedOperationException();
  }
}
