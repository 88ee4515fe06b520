package io.sluice.maintenance.restore;

import io.sluice.common.node.LastStop;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.command.ContinuousQueryCommand;
import io.sluice.confignode.core.command.KeepAccess;
import io.sluice.confignode.core.metadata.BackupsImage;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.raft.KeptAccessFile;
import io.sluice.confignode.raft.StoredMetadata;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.BackupSource;
import io.sluice.maintenance.store.ClusterState;
import io.sluice.maintenance.store.RedundantChunks;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Keeps a restore from admitting senders that were locked out after its backup (ADR 81). */
final class LaterAccess {
  private final ClusterImage backup;
  private final int number;
  private final BackupIndex index;
  private final PrintStream out;

  /** A state of the metadata, and when it was last current. */
  private record State(ClusterImage image, long atMs) {}

  LaterAccess(ClusterImage backup, int number, BackupIndex index, PrintStream out) {
    this.number = number;
    this.backup = backup;
    this.index = index;
    this.out = out;
  }

  /**
   * Leaves the later changes in the restored ConfigNode's directory, and reports them. The same
   * file tells the continuous queries and the scheduled backups of the restore.
   *
   * @param previous directories that the ConfigNode may have had before the restore
   * @param fromTarget whether the backup is in a {@code backup_target}
   */
  void keep(
      Path directory,
      List<Path> previous,
      BackupSource backups,
      LastStop lastStop,
      boolean fromTarget)
      throws IOException {
    List<State> found = previous.stream().flatMap(place -> read(place).stream()).toList();
    Optional<State> live =
        found.stream().filter(this::followsBackup).max(Comparator.comparingLong(State::atMs));
    Optional<State> saved =
        latestBackup(backups)
            .filter(
                state ->
                    live.isEmpty()
                        || (state.atMs() > live.get().atMs()
                            && !state.image().equals(live.get().image())));
    Optional<State> newest = saved.or(() -> live);
    ClusterImage newer = withRevocations(newest.map(State::image).orElse(backup), found);
    boolean receives =
        !backup.senders().isEmpty()
            || !newer.senders().isEmpty()
            || newer.users().joins().hasAuthorityForEdges();
    KeepAccess changes = KeepAccess.between(backup, receives ? newer : backup);
    List<MetadataRecord> records = new ArrayList<>(changes.records());
    records.addAll(
        ContinuousQueryCommand.afterRestore(
            backup,
            index.startedAtMs(),
            lastStop.read(index.clusterId()),
            WallClock.SYSTEM.nowMs()));
    // The backup has no copy of a replica that was being added.
    backup.databases().changes().values().stream()
        .filter(RegionChange::takesIn)
        .forEach(change -> records.add(new MetadataRecord.RegionChangeGone(change.regionId())));
    if (fromTarget || !backup.backups().equals(BackupsImage.EMPTY)) {
      records.add(
          new MetadataRecord.BackupsSet(
              backup.backups().restored(UUID.randomUUID(), index.startedAtMs())));
    }
    if (!records.isEmpty()) {
      new KeptAccessFile(directory).write(new KeepAccess(changes.revision(), records));
    }
    if (!changes.records().isEmpty()) {
      out.println("Kept these later changes:");
      changes.records().stream()
          .flatMap(record -> describe(record).stream())
          .distinct()
          .forEach(line -> out.println("  " + line));
    }
    if (receives && (live.isEmpty() || saved.isPresent())) {
      out.printf(
          Locale.ROOT,
          """
          WARNING: It is not known which senders were locked out after %s, because this node's former data was not found or is unreadable.
          Such senders can connect again, and join tokens that were used since then are valid again. Repeat every later REVOKE SENDER, DROP USER and change of a password, and drop the join tokens, before you open the cluster to senders. Edges that joined since then must join again, and those with SLUICE_JOIN do so on their own while their token is valid. If you have the former data, restore again with --previous DIR.
          """,
          Instant.ofEpochMilli(newest.map(State::atMs).orElse(index.startedAtMs())));
    }
  }

  /** A revocation is permanent, so it counts even if its copy is of another history. */
  private static ClusterImage withRevocations(ClusterImage image, List<State> copies) {
    return image.replay(
        copies.stream()
            .flatMap(copy -> copy.image().revocations().values().stream())
            .filter(revocation -> !image.revocations().containsKey(revocation.clusterId()))
            .<MetadataRecord>map(MetadataRecord.RevocationSet::new)
            .toList());
  }

  /** An older copy lacks users that the backup has, which must not count as dropped. */
  private boolean followsBackup(State state) {
    return state.image().equals(backup)
        || (state.image().revision() > backup.revision() && state.atMs() >= index.startedAtMs());
  }

  private Optional<State> read(Path directory) {
    Path log = directory.resolve("raft").resolve(index.clusterId().toString());
    if (!Files.isDirectory(log)) {
      return Optional.empty();
    }

    try (Stream<Path> files = Files.walk(log)) {
      long atMs =
          files
              .filter(Files::isRegularFile)
              .mapToLong(file -> file.toFile().lastModified())
              .max()
              .orElse(0);
      ClusterImage image = new StoredMetadata(log).image();
      List<MetadataRecord> waiting =
          new KeptAccessFile(directory)
              .read()
              .map(changes -> changes.decide(image, atMs))
              .orElse(List.of());
      return Optional.of(
          new State(waiting.isEmpty() ? image : image.replay(waiting).nextRevision(), atMs));
    } catch (IOException | UncheckedIOException e) {
      out.println("Cannot read the former metadata in " + directory + ": " + e.getMessage());
      return Optional.empty();
    }
  }

  private Optional<State> latestBackup(BackupSource backups) {
    try {
      int last = Collections.max(backups.numbers());
      BackupIndex latest = last == number ? index : backups.index(last);
      if (latest.startedAtMs() <= index.startedAtMs()) {
        return Optional.empty();
      }
      return Optional.of(
          new State(
              new ClusterState(
                      latest, new RedundantChunks(backups.chunks(), latest.stripes(), damage -> {}))
                  .metadata(),
              latest.startedAtMs()));
    } catch (IOException e) {
      out.println("Cannot read the metadata of the latest backup: " + e.getMessage());
      return Optional.empty();
    }
  }

  private static Optional<String> describe(MetadataRecord record) {
    if (record instanceof MetadataRecord.RevocationSet set) {
      return Optional.of(
          ("Sender " + set.revocation().clusterId() + " " + set.revocation().name()).strip()
              + " is revoked.");
    } else if (record instanceof MetadataRecord.UserGone gone) {
      return Optional.of("User " + gone.name() + " is dropped.");
    } else if (record instanceof MetadataRecord.UserSet set) {
      return Optional.of("User " + set.user().name() + " has its latest password.");
    } else if (record instanceof MetadataRecord.UserRightsSet set) {
      return Optional.of("User " + set.user() + " has its latest privileges.");
    } else if (record instanceof MetadataRecord.EnrolmentSet set) {
      return Optional.of("Edge " + set.enrolment().name() + " has joined.");
    } else if (record instanceof MetadataRecord.JoinTokenGone gone) {
      return Optional.of("Join token " + gone.id() + " is dropped.");
    }
    return Optional.empty();
  }
}
