package io.sluice.confignode.thrift;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.rpc.BackupRoundsInfo;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.CatalogChange;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.DeliveredDropInfo;
import io.sluice.common.rpc.PartingRegion;
import io.sluice.common.rpc.ReceivedSettingInfo;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.rpc.SpaceQuotaInfo;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.common.value.Fields;
import io.sluice.confignode.core.metadata.BackupsImage;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.Identity;
import io.sluice.confignode.core.metadata.PendingDrop;
import io.sluice.confignode.core.metadata.Region;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What DataNodes cache of an image, whole or as the change of an earlier one. */
public final class CatalogConverter {
  private CatalogConverter() {}

  public static Catalog whole(ClusterImage image) {
    return nodes(image)
        .setDatabases(databases(image.databases().databases().values()))
        .setRegions(regions(image, image.databases().liveRegions()))
        .setTtlRules(image.databases().ttlRules())
        .setUsers(UserConverter.users(image))
        .setRoles(UserConverter.roles(image))
        .setQuotas(quotas(image))
        .setPartings(pendingDrops(image))
        .setRevoked(revoked(image))
        .setDeliveredDrops(deliveredDrops(image))
        .setTemplates(TemplateConverter.templates(image))
        .setTemplatePaths(TemplateConverter.paths(image))
        .setReceived(received(image))
        .setReceivedTtlRules(image.management().receivedTtlRules())
        .setBackups(backups(image))
        .setFunctions(image.functions())
        .setJoins(JoinConverter.catalog(image.users().joins()));
  }

  /** A catalog without databases and all that belongs to them. */
  public static Catalog nodes(ClusterImage image) {
    Identity identity = image.identity().orElseThrow();
    return new Catalog(
            image.catalogVersion(),
            identity.clusterId().toString(),
            identity.clusterName(),
            identity.seriesSlotNum(),
            dataNodes(image),
            ImageConverter.configNodes(image),
            List.of(),
            List.of())
        .setTimestampPrecision(identity.precision().word());
  }

  /** What makes the catalog of {@code before} that of {@code image}. */
  public static CatalogChange change(ClusterImage before, ClusterImage image) {
    PersistentMap.Difference<String, Database> databases =
        image.databases().databases().since(before.databases().databases());
    PersistentMap.Difference<Integer, Region> regions =
        image.databases().regions().since(before.databases().regions());
    List<Region> live = new ArrayList<>();
    List<Integer> gone = new ArrayList<>(regions.gone());
    boolean dropped = !before.databases().pendingDrops().equals(image.databases().pendingDrops());
    for (Region region : regions.set().values()) {
      if (region.live()) {
        live.add(region);
      } else {
        gone.add(region.id());
      }
      dropped |= region.phase() == Region.Phase.PENDING_DROP;
    }
    CatalogChange change =
        new CatalogChange(
            before.catalogVersion(),
            image.catalogVersion(),
            databases(databases.set().values()),
            databases.gone(),
            regions(image, live),
            gone);
    if (dropped) {
      change.setPartings(pendingDrops(image));
    }
    addWhole(change, before, image);
    return change;
  }

  private static void addWhole(CatalogChange change, ClusterImage before, ClusterImage image) {
    if (!before.nodes().dataNodes().equals(image.nodes().dataNodes())) {
      change.setDataNodes(dataNodes(image));
    }
    if (!before.nodes().configNodes().equals(image.nodes().configNodes())) {
      change.setConfigNodes(ImageConverter.configNodes(image));
    }
    if (!before.deliveredDrops().equals(image.deliveredDrops())) {
      change.setDeliveredDrops(deliveredDrops(image));
    }
    if (!before.revocations().equals(image.revocations())) {
      change.setRevoked(revoked(image));
    }
    if (!before.backups().equals(image.backups())) {
      change.setBackups(backups(image));
    }
    if (!before.quotas().equals(image.quotas())) {
      change.setQuotas(quotas(image));
    }
    if (!before.databases().ttlRules().equals(image.databases().ttlRules())) {
      change.setTtlRules(image.databases().ttlRules());
    }
    if (!received(before).equals(received(image))) {
      change
          .setReceived(received(image))
          .setReceivedTtlRules(image.management().receivedTtlRules());
    }
    if (!before.users().equals(image.users())) {
      change.setUsers(UserConverter.users(image)).setRoles(UserConverter.roles(image));
    }
    if (!before.users().joins().equals(image.users().joins())) {
      change.setJoins(JoinConverter.catalog(image.users().joins()));
    }
    if (!before.templates().equals(image.templates())) {
      change
          .setTemplates(TemplateConverter.templates(image))
          .setTemplatePaths(TemplateConverter.paths(image));
    }
    if (!before.functions().equals(image.functions())) {
      change.setFunctions(image.functions());
    }
  }

  private static Map<String, SpaceQuotaInfo> quotas(ClusterImage image) {
    Map<String, SpaceQuotaInfo> quotas = new HashMap<>();
    image
        .quotas()
        .forEach(
            (database, quota) ->
                quotas.put(
                    database,
                    new SpaceQuotaInfo(quota.devices(), quota.series(), quota.diskBytes())));
    return quotas;
  }

  private static List<ReceivedSettingInfo> received(ClusterImage image) {
    return image.management().received().values().stream()
        .map(
            one ->
                new ReceivedSettingInfo(
                    Fields.encode(one::write),
                    image
                        .pipes()
                        .sinks()
                        .get(one.sink())
                        .options()
                        .link()
                        .get(SinkAttribute.MANAGED_SELECTION)))
        .toList();
  }

  private static Map<String, String> revoked(ClusterImage image) {
    Map<String, String> revoked = new HashMap<>();
    image
        .revocations()
        .forEach((id, revocation) -> revoked.put(id.toString(), revocation.certificate()));
    return revoked;
  }

  private static List<DeliveredDropInfo> deliveredDrops(ClusterImage image) {
    return image.deliveredDrops().drops().stream()
        .map(
            drop ->
                new DeliveredDropInfo(
                    drop.pipeNumber(),
                    drop.regionId(),
                    drop.region().toString(),
                    drop.database(),
                    drop.createdAtMs(),
                    drop.index(),
                    ByteBuffer.wrap(drop.content().toArray())))
        .toList();
  }

  private static List<DataNodeLocation> dataNodes(ClusterImage image) {
    return image.nodes().dataNodes().values().stream().map(ImageConverter::location).toList();
  }

  private static List<RegionInfo> regions(ClusterImage image, List<Region> regions) {
    return regions.stream().map(region -> ImageConverter.region(image, region)).toList();
  }

  private static List<PartingRegion> pendingDrops(ClusterImage image) {
    return image.databases().pendingDrops().values().stream()
        .map(pendingDrop -> pendingDrop(image, pendingDrop))
        .toList();
  }

  private static PartingRegion pendingDrop(ClusterImage image, PendingDrop pendingDrop) {
    Region region = image.databases().regions().get(pendingDrop.regionId());
    PartingRegion view =
        new PartingRegion(ImageConverter.region(image, region), List.copyOf(pendingDrop.pipes()));
    return pendingDrop.ttlMs() == Database.NO_TTL ? view : view.setTtlMs(pendingDrop.ttlMs());
  }

  private static List<DatabaseInfo> databases(Collection<Database> databases) {
    return databases.stream().map(CatalogConverter::database).toList();
  }

  private static DatabaseInfo database(Database database) {
    DatabaseInfo info =
        new DatabaseInfo(
            database.name(),
            database.generation(),
            database.replicationFactor(),
            database.regionIds(),
            database.createdAtMs());
    return database.ttlMs() == Database.NO_TTL ? info : info.setTtlMs(database.ttlMs());
  }

  private static BackupRoundsInfo backups(ClusterImage image) {
    BackupsImage backups = image.backups();
    return new BackupRoundsInfo(
        backups.isScheduled()
            ? backups.history(image.identity().orElseThrow().clusterId()).toString()
            : "",
        backups.begun(),
        backups.soundRound());
  }
}
