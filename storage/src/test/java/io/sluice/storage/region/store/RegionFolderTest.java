package io.sluice.storage.region.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegionFolderTest {
  @TempDir Path root;

  @Test
  void theFilesOfAnInterruptedMergeAreRemovedAndOthersAreKept() throws IOException {
    RegionFolder folder = new RegionFolder(root);
    folder.create();
    Path merged = folder.merged(7, 9);
    Path unfinished = Files.createFile(Path.of(merged + ".unfinished"));
    Path spilledIndex = Files.createFile(Path.of(merged + ".index.unfinished"));
    Path operators = Files.createFile(Path.of(merged + ".bak"));

    folder.reconcile(List.of(), 0);

    assertThat(unfinished).doesNotExist();
    assertThat(spilledIndex).doesNotExist();
    assertThat(operators).exists();
  }
}
