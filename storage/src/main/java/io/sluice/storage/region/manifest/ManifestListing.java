package io.sluice.storage.region.manifest;

import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The files that a manifest lists. Reading it changes nothing, and is safe while another process
 * appends to the manifest.
 *
 * @param lengthBytes the length of the manifest up to the end of its last complete group
 * @param baseIndex the log index of the manifest's base
 * @param image the region as of its last complete group
 * @param loaded every file from a pipe that the manifest has added, even if it was merged later
 */
public record ManifestListing(
    long lengthBytes,
    long baseIndex,
    ManifestIdentity identity,
    RegionImage image,
    List<SealedFile> loaded) {
  public long index() {
    return image.index();
  }

  public List<SealedFile> files() {
    return image.files();
  }

  /**
   * Reads a manifest.
   *
   * @param files the directory of the region's sealed files
   */
  public static ManifestListing read(Path manifest, Path files) throws IOException {
    List<Long> indexes = new ArrayList<>();
    List<SealedFile> loaded = new ArrayList<>();
    ManifestReader.Contents contents =
        ManifestReader.read(
            manifest,
            files,
            change -> {
              if (change instanceof Change.Advanced advanced) {
                indexes.add(advanced.index());
              } else if (change instanceof Change.FileAdded added && added.file().loaded()) {
                loaded.add(added.file());
              }
            });
    return new ManifestListing(
        contents.goodBytes(),
        indexes.get(0),
        contents.identity(),
        contents.image(),
        List.copyOf(loaded));
  }
}
