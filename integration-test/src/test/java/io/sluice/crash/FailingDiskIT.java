package io.sluice.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.FreePorts;
import io.sluice.crash.disk.DiskEvent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fails the file operations of whole nodes in turn, those of Ratis included, with a full disk and
 * with an I/O error. After each fault it demands service and every acknowledged point.
 *
 * <p>By default it takes every fifth operation, from a start that the commit determines. {@code
 * -Dstride=1} takes all.
 */
@Tag("storage")
class FailingDiskIT {
  private static final int STRIDE = Integer.getInteger("stride", 5);
  private static final int FIRST =
      Math.floorMod(System.getProperty("sluice.commit", "").hashCode(), STRIDE);

  @Test
  void serviceReturnsAfterEachFailedOperation(@TempDir Path folder) throws Exception {
    try (FreePorts ports = new FreePorts()) {
      List<Integer> arguments = new ArrayList<>(List.of(STRIDE, FIRST));
      arguments.addAll(ports.take(FailingDiskLoad.NODES * EmbeddedNode.PORT_COUNT));
      List<String> failed =
          Recording.make(folder, FailingDiskLoad.class, arguments).events().stream()
              .filter(DiskEvent.Note.class::isInstance)
              .map(Object::toString)
              .toList();
      System.out.println(failed.size() + " operations have failed in turn");
      assertThat(failed)
          .anyMatch(one -> one.contains("confignode"))
          .anyMatch(one -> one.contains("log_inprogress"))
          .anyMatch(one -> one.contains("manifest"));
    }
  }
}
