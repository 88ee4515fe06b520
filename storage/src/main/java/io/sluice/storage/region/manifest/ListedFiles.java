package io.sluice.storage.region.manifest;

import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The files of a manifest while it is read. An image copies its list of files for each change,
 * which would take quadratic time for a whole manifest. Not thread-safe.
 */
final class ListedFiles {
  private final NavigableMap<Long, List<SealedFile>> byEnd = new TreeMap<>();

  /** The changes of the current group, which do not count if the group is incomplete. */
  private final List<Change.FilesMerged> group = new ArrayList<>();

  /** Takes a change if it concerns the files, and returns whether it does. */
  boolean take(Change change) {
    if (change instanceof Change.FileAdded added) {
      return group.add(new Change.FilesMerged(List.of(), List.of(added.file())));
    }
    return change instanceof Change.FilesMerged merge && group.add(merge);
  }

  /** Applies the changes of a complete group. */
  void commit() {
    for (Change.FilesMerged change : group) {
      change.ends().forEach(byEnd::remove);
      for (SealedFile file : change.merged()) {
        byEnd.computeIfAbsent(file.end(), end -> new ArrayList<>(1)).add(file);
      }
    }
    group.clear();
  }

  /** Returns the files of all complete groups, by ascending end. */
  List<SealedFile> toList() {
    return byEnd.values().stream().flatMap(List::stream).toList();
  }
}
