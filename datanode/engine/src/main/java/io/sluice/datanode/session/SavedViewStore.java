package io.sluice.datanode.session;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.rights.Account;
import io.sluice.datanode.rights.CatalogRights;
import io.sluice.datanode.rights.Rights;
import io.sluice.datanode.routing.ClusterRegions;

/** Where the saved views and the privileges of their users are. */
public record SavedViewStore(ConfigNodeClient configNode, ClusterRegions regions) {
  /** The ConfigNode knows users by name only, and another node may just have recreated one. */
  Rights currentRights(Account account) throws StatusException {
    regions.refresh();
    regions.features().require(Feature.SAVED_VIEWS);
    return new CatalogRights(regions::catalog).of(account);
  }
}
