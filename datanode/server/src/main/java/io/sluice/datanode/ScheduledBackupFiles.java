package io.sluice.datanode;

import io.sluice.common.backup.BackupItem;
import io.sluice.common.backup.BackupReader;
import io.sluice.common.config.BackupParameters;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.scrub.BackedUpFiles;
import io.sluice.storage.region.scrub.NoIntactCopyException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Takes sealed files from the backups in {@code backup_target}. */
record ScheduledBackupFiles(NodeConfiguration configuration) implements BackedUpFiles {
  @Override
  public int copy(UUID region, SealedFile file, Path target) throws IOException {
    Map<String, String> running = configuration.running();
    if (running.get(BackupParameters.TARGET.key()).isEmpty()) {
      throw new NoIntactCopyException();
    }
    List<String> options =
        List.of(
            "--region=" + region,
            "--end=" + file.end(),
            "--length=" + file.lengthBytes(),
            "--crc32c=" + file.crc32c(),
            "--to=" + target);
    try (var reader = new BackupReader(options, running)) {
      for (BackupItem item : reader.all()) {
        if (item.kind() == BackupItem.Kind.BACKUP) {
          return (int) item.number(0);
        } else if (item.kind() == BackupItem.Kind.DAMAGE) {
          throw new NoIntactCopyException(
              "its copy in the backups is damaged too: " + item.text(0));
        }
      }
    }
    throw new NoIntactCopyException();
  }
}
