package io.sluice.storage.region.core;

import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What a replica needs in order to have the files of a peer.
 *
 * @param reused for each file of the peer that is already here, the local file with its bytes
 * @param missing the files of the peer to copy
 * @param obsolete the local files whose range the peer has removed, as every replica will
 */
public record CopyPlan(
    Map<SealedFile, SealedFile> reused, List<SealedFile> missing, List<SealedFile> obsolete) {

  /**
   * Compares the files of two replicas.
   *
   * @param intact whether a local file can be trusted
   */
  public static CopyPlan of(
      List<SealedFile> here, RegionImage there, Predicate<SealedFile> intact) {
    Map<Long, SealedFile> byEnd = new HashMap<>();
    here.stream().filter(intact).forEach(file -> byEnd.put(file.end(), file));
    Map<SealedFile, SealedFile> reused = new HashMap<>();
    List<SealedFile> missing = new ArrayList<>();
    for (SealedFile file : there.files()) {
      SealedFile local = byEnd.get(file.end());
      if (local != null
          && local.lengthBytes() == file.lengthBytes()
          && local.crc32c() == file.crc32c()) {
        reused.put(file, local);
      } else {
        missing.add(file);
      }
    }
    return new CopyPlan(reused, missing, obsolete(here, there));
  }

  /** A merge moves points only to a file that ends later and begins before them. */
  private static List<SealedFile> obsolete(List<SealedFile> here, RegionImage there) {
    NavigableMap<Long, Long> firstStartFromEnd = new TreeMap<>();
    long start = Long.MAX_VALUE;
    for (int i = there.files().size() - 1; i >= 0; i--) {
      start = Math.min(start, there.files().get(i).start());
      firstStartFromEnd.put(there.files().get(i).end(), start);
    }
    return here.stream()
        .filter(file -> file.end() <= there.index())
        .filter(
            file -> {
              var later = firstStartFromEnd.higherEntry(file.start());
              return later == null || later.getValue() >= file.end();
            })
        .toList();
  }
}
