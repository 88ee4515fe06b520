package io.sluice.maintenance.repository;

import io.sluice.common.backup.cost.BackupUsage;
import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.repository.core.ObjectName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text format of a catalog. Encryption protects its integrity. */
final class CatalogText {
  private static final String VERSION = "version 1";

  private CatalogText() {}

  static byte[] write(BackupCatalog catalog) {
    List<String> lines = new ArrayList<>(List.of(VERSION));
    lines.add("run " + catalog.run() + " " + catalog.sweptTo());
    catalog
        .owner()
        .ifPresent(owner -> lines.add("owner " + owner.cluster() + " " + owner.history()));
    catalog
        .backups()
        .forEach(
            backup ->
                lines.add(
                    "backup "
                        + backup.index()
                        + " "
                        + backup.startedAtMs()
                        + (backup.pinned() ? " pinned" : "")));
    catalog
        .pending()
        .ifPresent(pending -> lines.add("pending " + pending.index() + " " + pending.attempt()));
    lines.add("checked " + catalog.check().last() + " " + catalog.check().atMs());
    catalog.check().damaged().forEach(name -> lines.add("damaged " + name));
    lines.add("used " + catalog.check().monthMs() + " " + catalog.check().used().text());
    catalog
        .listing()
        .ifPresent(listing -> lines.add("listing " + listing.base() + " " + listing.changes()));
    return String.join("\n", lines).getBytes(StandardCharsets.US_ASCII);
  }

  static BackupCatalog read(byte[] bytes, String place) throws IOException {
    List<String> lines = new String(bytes, StandardCharsets.US_ASCII).lines().toList();
    if (!lines.get(0).equals(VERSION)) {
      throw new IOException(place + " was written by a newer version of Sluice. Use that version.");
    }
    String[] run = select(lines, "run").findFirst().orElseThrow();
    String[] checked = select(lines, "checked").findFirst().orElseThrow();
    Optional<String[]> used = select(lines, "used").findFirst();
    return new BackupCatalog(
        select(lines, "owner")
            .findFirst()
            .map(
                fields ->
                    new BackupCatalog.Owner(
                        UUID.fromString(fields[1]), UUID.fromString(fields[2]))),
        Long.parseLong(run[1]),
        Long.parseLong(run[2]),
        select(lines, "backup")
            .map(
                fields ->
                    new BackupCatalog.Entry(
                        name(fields), Long.parseLong(fields[2]), fields.length > 3))
            .toList(),
        select(lines, "pending")
            .findFirst()
            .map(fields -> new BackupCatalog.Pending(name(fields), Long.parseLong(fields[2]))),
        new BackupCatalog.Check(
            Long.parseLong(checked[2]),
            name(checked),
            select(lines, "damaged").map(CatalogText::name).collect(Collectors.toSet()),
            used.map(fields -> Long.parseLong(fields[1])).orElse(0L),
            used.map(fields -> BackupUsage.parse(fields, 2)).orElse(BackupUsage.NONE)),
        select(lines, "listing")
            .findFirst()
            .map(
                fields ->
                    new BackupCatalog.Listing(
                        name(fields), ObjectName.parse(fields[2]).orElseThrow())));
  }

  private static Stream<String[]> select(List<String> lines, String keyword) {
    return lines.stream()
        .map(line -> line.split(" ", -1))
        .filter(fields -> fields[0].equals(keyword));
  }

  private static ObjectName name(String[] fields) {
    return ObjectName.parse(fields[1]).orElseThrow();
  }
}
