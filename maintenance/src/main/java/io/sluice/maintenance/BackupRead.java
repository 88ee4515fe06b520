package io.sluice.maintenance;

import io.sluice.common.backup.BackupItem;
import io.sluice.common.config.BackupParameters;
import io.sluice.common.config.Settings;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.maintenance.Arguments.UsageException;
import io.sluice.maintenance.extract.FileExtraction;
import io.sluice.maintenance.extract.NodeLink;
import io.sluice.maintenance.extract.SeriesExtraction;
import io.sluice.maintenance.objects.ObjectStore;
import io.sluice.maintenance.objects.PatientStore;
import io.sluice.maintenance.repository.BackupKey;
import io.sluice.maintenance.repository.Repository;
import io.sluice.maintenance.repository.RepositoryReader;
import io.sluice.maintenance.store.BackupDirectory;
import io.sluice.maintenance.store.BackupSource;
import io.sluice.storage.tsfile.read.FileKey;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;

/**
 * {@code backup-read}, which a running node starts. It writes nothing to the source. Without {@code
 * --backup} or {@code --region}, it lists the backups.
 */
final class BackupRead {
  /** A statement reports why it waits, and can be stopped. The scrubber has other work. */
  private static final Duration STATEMENT_PATIENCE = Duration.ofDays(1);

  private static final Duration SHORT_PATIENCE = Duration.ofSeconds(30);

  private final Arguments arguments;
  private final Settings settings;
  private final NodeLink node;
  private final String location;

  BackupRead(Arguments arguments, Settings settings, NodeLink node) throws UsageException {
    this.arguments = arguments;
    this.settings = settings;
    this.node = node;
    this.location =
        arguments.has("--from")
            ? arguments.required("--from")
            : settings.get(BackupParameters.TARGET);
  }

  void run() throws UsageException, IOException {
    if (arguments.has("--backup")) {
      try (BackupSource source = open(STATEMENT_PATIENCE)) {
        new SeriesExtraction(source, seriesRequest(), node).run();
      }
    } else if (arguments.has("--region")) {
      var target =
          new FileKey(
              arguments.path("--to").orElseThrow(), number("--length"), (int) number("--crc32c"));
      try (BackupSource source = open(SHORT_PATIENCE)) {
        new FileExtraction(UUID.fromString(arguments.required("--region")), number("--end"), target)
            .run(source, node);
      }
    } else {
      list();
    }
  }

  private long number(String option) throws UsageException {
    return Long.parseLong(arguments.required(option));
  }

  private SeriesExtraction.Request seriesRequest() throws UsageException {
    return new SeriesExtraction.Request(
        (int) number("--backup"),
        arguments.list("--series").map(text -> PathPattern.parse(decoded(text))).toList(),
        new TimeRange(number("--first"), number("--last")),
        new PathPrefix(arguments.list("--prefix").map(BackupRead::decoded).toList()),
        UUID.fromString(arguments.required("--cluster")),
        TimePrecision.valueOf(arguments.required("--precision")),
        arguments.path("--to").orElseThrow());
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  private void list() throws IOException {
    if (isRepository()) {
      Repository repository = repository(SHORT_PATIENCE);
      try (ObjectStore store = repository.store()) {
        RepositoryReader.backupsIn(repository)
            .forEach(
                backup -> node.send(BackupItem.Kind.BACKUP, backup.number(), backup.startedAtMs()));
      }
      return;
    }
    try (BackupSource source = open(SHORT_PATIENCE)) {
      for (int number : source.numbers()) {
        node.send(BackupItem.Kind.BACKUP, number, source.index(number).startedAtMs());
      }
    }
  }

  private boolean isRepository() {
    return !arguments.has("--from")
        || ObjectStore.isBucket(location)
        || RepositoryReader.isIn(settings.belowHome(location));
  }

  private BackupSource open(Duration patience) throws IOException {
    return isRepository()
        ? new RepositoryReader(repository(patience))
        : BackupDirectory.forReading(settings.belowHome(location));
  }

  private Repository repository(Duration patience) throws IOException {
    BackupKey key = BackupKey.read(settings.belowHome(settings.get(BackupParameters.KEY_FILE)));
    return new Repository(
        PatientStore.open(
            location,
            settings.home(),
            patience,
            warning -> node.send(BackupItem.Kind.PROGRESS, warning)),
        key);
  }
}
