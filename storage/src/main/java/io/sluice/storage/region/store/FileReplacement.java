package io.sluice.storage.region.store;

import io.sluice.common.file.DurableFiles;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.scrub.RepairWindow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces corrupt files by those of a peer. They are copied below {@code repairing/} with the
 * peer's manifest, each is compared with it, renamed into {@code files/} under a name of its own,
 * and takes the corrupt one's place by one group of the manifest. After a crash at any step, the
 * next opening removes the files that the manifest does not list. One replacement at a time.
 */
public final class FileReplacement {
  private final RegionFolder folder;
  private final ManifestIdentity identity;

  FileReplacement(RegionFolder folder, ManifestIdentity identity) {
    this.folder = folder;
    this.identity = identity;
  }

  /** Creates an empty folder for files of a peer's image. */
  public Path begin() throws IOException {
    clear();
    return Files.createDirectories(folder.repairing());
  }

  /** Removes the folder with all that is left in it. */
  public void clear() throws IOException {
    DurableFiles.deleteTree(folder.repairing());
  }

  /** The image in the peer's manifest, whose files are in {@link #begin}'s folder. */
  public RegionImage arrived() throws IOException {
    Path from = folder.repairing();
    return Manifest.open(
            from, from.resolve(RegionFolder.FILES), identity.clusterId(), identity.regionId())
        .image();
  }

  /**
   * Moves the window's arrived files into the region's folder, where no manifest lists them yet.
   * Durable on return.
   *
   * @throws IOException when one of them is not what the peer's manifest says
   */
  List<SealedFile> place(RepairWindow window) throws IOException {
    for (SealedFile file : window.theirs()) {
      if (!LoadedFiles.whole(file.path(), file.lengthBytes(), file.crc32c())) {
        throw new IOException(file.path() + " is not what it was said to be");
      }
    }
    FileTime written = oldest(window.ours());
    List<SealedFile> placed = new ArrayList<>();
    for (SealedFile file : window.theirs()) {
      if (written != null) {
        Files.setLastModifiedTime(file.path(), written);
      }
      Path target = folder.repaired(file.end(), window.ours());
      Files.move(file.path(), target, StandardCopyOption.ATOMIC_MOVE);
      placed.add(file.at(target));
    }
    DurableFiles.syncFolder(folder.files());
    return placed;
  }

  /**
   * The oldest time of the replaced files, from which pipes compute their delay; null when no file
   * exists any more.
   */
  private static FileTime oldest(List<SealedFile> files) throws IOException {
    FileTime oldest = null;
    for (SealedFile file : files) {
      if (Files.exists(file.path())) {
        FileTime written = Files.getLastModifiedTime(file.path());
        oldest = oldest == null || written.compareTo(oldest) < 0 ? written : oldest;
      }
    }
    return oldest;
  }
}
