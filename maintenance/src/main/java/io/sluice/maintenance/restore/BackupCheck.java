package io.sluice.maintenance.restore;

import io.sluice.common.file.FileTrouble;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.BackupSource;
import io.sluice.maintenance.store.ChunkStore;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.maintenance.store.StoredFile.Chunk;
import io.sluice.maintenance.store.Stripe;
import io.sluice.maintenance.store.Transfers;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** {@code ./sluice check-backup}: lists backups and verifies their checksums. */
public final class BackupCheck {
  private final ChunkStore chunks;

  /** Whether to skip the checks that need a download. */
  private final boolean quick;

  private final Set<Chunk> intact = ConcurrentHashMap.newKeySet();

  BackupCheck(ChunkStore chunks, boolean quick) {
    this.chunks = chunks;
    this.quick = quick;
  }

  /**
   * Prints a line for each backup.
   *
   * @throws IOException if any of them is damaged
   */
  public static void run(BackupSource source, boolean quick, PrintStream out) throws IOException {
    List<Integer> damaged = new ArrayList<>();
    List<Integer> weakened = new ArrayList<>();
    List<Integer> unread = new ArrayList<>();
    BackupCheck check = new BackupCheck(source.chunks(), quick);
    for (int number : source.numbers()) {
      try {
        BackupIndex index = source.index(number);
        List<String> damage = check.rebuildableDamage(source, number, index);
        source.indexDamage(number).ifPresent(damage::add);
        out.println("Backup " + number + ": " + check.describe(index, damage));
        if (!damage.isEmpty()) {
          weakened.add(number);
        }
      } catch (IOException e) {
        if (source.wasRemoved(number)) {
          out.println("Backup " + number + ": removed by the retention during the check");
        } else {
          out.println("Backup " + number + ": " + FileTrouble.textOf(e));
          (e instanceof DamagedBackupException ? damaged : unread).add(number);
        }
      }
    }
    if (!damaged.isEmpty()) {
      throw new IOException(
          "The backups %s are damaged. restore --accept-damage restores the rest, and lists all that is lost. If the nodes still run, delete the damaged objects, run sluice backup --rescan if they are in backup_target, and make a new backup."
              .formatted(damaged));
    } else if (!unread.isEmpty()) {
      throw new IOException("The backups " + unread + " could not be checked.");
    } else if (!weakened.isEmpty()) {
      throw new IOException(
          "The backups %s have damaged objects, but can be restored completely. If the nodes still run, delete these objects, run sluice backup --rescan if they are in backup_target, and make a new backup."
              .formatted(weakened));
    }
  }

  private String describe(BackupIndex index, List<String> damage) {
    return String.format(
        Locale.ROOT,
        "%s, %,d bytes as of %s, of %s%s",
        damage.isEmpty() ? (quick ? "present" : "intact") : "damaged but complete",
        index.sizeBytes(),
        index.startTime(),
        index.nodes().stream().map(NodeBackup::nodeNames).collect(Collectors.joining(", ")),
        damage.isEmpty() ? "" : ". " + String.join(" ", damage));
  }

  private List<String> rebuildableDamage(BackupSource source, int number, BackupIndex index)
      throws IOException {
    Set<String> damage = new LinkedHashSet<>();
    for (NodeBackup node : index.nodes()) {
      Map<Chunk, DamagedBackupException> found = findDamage(node.files());
      // Finding the stripes can require the download of another index.
      if (!found.isEmpty()) {
        requireRebuildable(found, source.stripesOf(number, index));
        found.values().stream().map(DamagedBackupException::detail).sorted().forEach(damage::add);
      }
    }
    var parities = new StoredFile(0, index.stripes().stream().map(Stripe::parity).toList());
    findDamage(Map.of(Stripe.NAME, parities)).values().forEach(found -> damage.add(found.detail()));
    return new ArrayList<>(damage);
  }

  /**
   * Checks every chunk of the files.
   *
   * @throws DamagedBackupException for damage that the stripes do not make up for
   */
  void verify(Map<String, StoredFile> files, List<Stripe> stripes) throws IOException {
    requireRebuildable(findDamage(files), stripes);
  }

  private void requireRebuildable(Map<Chunk, DamagedBackupException> damage, List<Stripe> stripes)
      throws IOException {
    for (Map.Entry<Chunk, DamagedBackupException> found : damage.entrySet()) {
      if (!canRebuild(found.getKey(), stripes)) {
        throw found.getValue();
      }
    }
  }

  private boolean canRebuild(Chunk lost, List<Stripe> stripes) throws IOException {
    for (Stripe stripe : Stripe.having(lost, stripes)) {
      if (findDamage(Map.of(Stripe.NAME, new StoredFile(0, stripe.without(lost)))).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private Map<Chunk, DamagedBackupException> findDamage(Map<String, StoredFile> files)
      throws IOException {
    Map<Chunk, DamagedBackupException> damage = new ConcurrentHashMap<>();
    try (var reads = new Transfers()) {
      for (Map.Entry<String, StoredFile> file : files.entrySet()) {
        for (Chunk chunk : file.getValue().chunks()) {
          if (!intact.contains(chunk)) {
            reads.start(() -> check(chunk, file.getKey()).ifPresent(e -> damage.put(chunk, e)));
          }
        }
      }
      reads.await();
    }
    return damage;
  }

  private Optional<DamagedBackupException> check(Chunk chunk, String file) throws IOException {
    try {
      if (quick) {
        chunks.require(chunk, file);
      } else {
        chunks.read(chunk, file);
      }
      intact.add(chunk);
      return Optional.empty();
    } catch (DamagedBackupException e) {
      return Optional.of(e);
    }
  }
}
