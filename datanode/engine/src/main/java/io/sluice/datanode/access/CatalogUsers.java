package io.sluice.datanode.access;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.catalog.CatalogCache;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The users in this node's catalog. */
public record CatalogUsers(CatalogCache catalog, RootPassword root, BooleanSupplier closedToEdges)
    implements Users.Source {
  @Override
  public Optional<UserInfo> user(String name) {
    return catalog.user(name);
  }

  @Override
  public String initialRootPassword() {
    return root.initial();
  }

  @Override
  public long confirmedMsAgo() {
    return catalog.confirmedMsAgo();
  }

  @Override
  public void refresh() throws StatusException {
    catalog.refresh();
  }

  @Override
  public boolean mustWait(String user) {
    Catalog current = catalog.catalog();
    return closedToEdges.getAsBoolean()
        && current.isSetJoins()
        && current.getJoins().getBoxes().values().stream()
            .anyMatch(edge -> edge.getName().equals(user));
  }
}
