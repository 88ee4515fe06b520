package io.sluice.datanode.pipe.outgoing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutgoingDeletionTest {
  private static final Path FULL = Path.of("/dev/full");

  @TempDir Path folder;

  /** Each attempt uses a new file name, and there are many attempts while the disk is full. */
  @Test
  void nothingIsLeftOfOneThatCannotBeWritten() throws Exception {
    assumeTrue(Files.exists(FULL));
    Path target = Files.createSymbolicLink(folder.resolve("deletion"), FULL);
    assertThatThrownBy(() -> OutgoingDeletion.write(target, new byte[10]))
        .isInstanceOf(IOException.class);
    assertThat(Files.exists(target, LinkOption.NOFOLLOW_LINKS)).isFalse();
  }
}
