package io.sluice.datanode;

import io.sluice.common.backup.BackupItem;
import io.sluice.common.backup.BackupReader;
import io.sluice.common.config.BackupParameters;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.datanode.replication.scrub.BackedUpFiles;
import io.sluice.storage.region.SealedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;

/** Takes sealed files from the backups in {@code backup_target}. */
record ScheduledBackupFiles(NodeConfiguration configuration) implements BackedUpFiles {
  @Override
  public OptionalInt copy(UUID region, SealedFile file, Path target) throws IOException {
    Map<String, String> running = configuration.running();
    if (running.get(BackupParameters.TARGET.key()).isEmpty()) {
      return OptionalInt.empty();
    }
    List<String> options =
        List.of(
            "--region=" + region,
            "--end=" + file.end(),
            "--length=" + file.lengthBytes(),
            "--crc32c=" + file.crc32c(),
            "--to=" + target);
    try (var reader = new BackupReader(options, running)) {
      return reader.all().stream()
          .filter(item -> item.kind() == BackupItem.Kind.BACKUP)
          .mapToInt(item -> (int) item.number(0))
          .findFirst();
    }
  }
}
