package io.sluice.maintenance.extract;

import io.sluice.common.backup.BackupItem;
import io.sluice.maintenance.store.BackupSource;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.storage.tsfile.read.FileKey;
import java.io.IOException;
import java.util.Collections;
import java.util.Optional;
import java.util.UUID;

/** Copies a sealed file out of the latest backup that has it intact. */
public record FileExtraction(UUID region, long end, FileKey target) {

  /** Tells the node the number of the backup, unless none has the file. */
  public void run(BackupSource source, NodeLink node) throws IOException {
    Optional<OpenBackup.Copy> copy =
        new OpenBackup(source, Collections.max(source.numbers()))
            .find(region, end, target.lengthBytes(), target.crc32c());
    if (copy.isPresent()) {
      try {
        copy.get().extractTo(target.path());
      } catch (DamagedBackupException e) {
        node.send(BackupItem.Kind.DAMAGE, e.detail());
        return;
      }
      OpenBackup backup = copy.get().backup();
      node.send(BackupItem.Kind.BACKUP, backup.number(), backup.index().startedAtMs());
    }
  }
}
