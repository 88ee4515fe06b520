package io.sluice.confignode.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.CatalogChange;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.thrift.CatalogConverter;
import java.util.List;
import java.util.TreeMap;

/** What a DataNode makes of a change of its catalog, written as plainly as can be. */
final class CatalogModel {
  private CatalogModel() {}

  /** Who takes the change over has what the whole would have given. */
  static void check(ClusterImage before, ClusterImage image, long seed) {
    CatalogChange change = CatalogConverter.change(before, image);
    Catalog catalog = CatalogConverter.whole(before);
    assertThat(change.getSince()).isEqualTo(catalog.getVersion());
    TreeMap<String, DatabaseInfo> databases = new TreeMap<>();
    catalog.getDatabases().forEach(one -> databases.put(one.getName(), one));
    change.getDatabasesGone().forEach(databases::remove);
    change.getDatabases().forEach(one -> databases.put(one.getName(), one));
    TreeMap<Integer, RegionInfo> regions = new TreeMap<>();
    catalog.getRegions().forEach(one -> regions.put(one.getId(), one));
    change.getRegionsGone().forEach(regions::remove);
    change.getRegions().forEach(one -> regions.put(one.getId(), one));
    catalog
        .setVersion(change.getVersion())
        .setDatabases(List.copyOf(databases.values()))
        .setRegions(List.copyOf(regions.values()));
    if (change.isSetDataNodes()) {
      catalog.setDataNodes(change.getDataNodes());
    }
    if (change.isSetConfigNodes()) {
      catalog.setConfigNodes(change.getConfigNodes());
    }
    if (change.isSetUsers()) {
      catalog.setUsers(change.getUsers()).setRoles(change.getRoles());
    }
    if (change.isSetJoins()) {
      catalog.setJoins(change.getJoins());
    }
    if (change.isSetRevoked()) {
      catalog.setRevoked(change.getRevoked());
    }
    if (change.isSetDeliveredDrops()) {
      catalog.setDeliveredDrops(change.getDeliveredDrops());
    }
    if (change.isSetPartings()) {
      catalog.setPartings(change.getPartings());
    }
    if (change.isSetTemplates()) {
      catalog.setTemplates(change.getTemplates()).setTemplatePaths(change.getTemplatePaths());
    }
    assertThat(catalog).as("seed %d", seed).isEqualTo(CatalogConverter.whole(image));
  }
}
