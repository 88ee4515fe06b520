package io.sluice.storage.region.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class UnlistedFilesTest extends StoreFixture {
  @Test
  void aFileThatIsNewerThanTheManifestIsKeptUntilTheLogHasWrittenItAgain() throws Exception {
    Path manifest = folder.resolve("manifest-1");
    byte[] olderManifest = Files.readAllBytes(manifest);
    apply(stage("first", null, position(1)));
    seal();
    Path file = store.durable().files().get(0).path();
    Path kept = folder.resolve("unlisted").resolve(file.getFileName());
    Files.write(manifest, olderManifest);

    reopen();

    assertThat(file).doesNotExist();
    assertThat(kept).hasContent("file first");

    store.goLive();
    apply(stage("first", null, position(1)));
    seal();

    assertThat(file).hasContent("file first");
    assertThat(kept.getParent()).doesNotExist();
  }
}
