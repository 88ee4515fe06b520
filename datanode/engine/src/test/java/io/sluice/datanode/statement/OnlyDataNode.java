package io.sluice.datanode.statement;

import io.sluice.datanode.routing.RegionLeaders;
import java.util.Map;
import java.util.UUID;

/** A DataNode that decides about collisions on its own. */
final class OnlyDataNode implements RegionLeaders {
  @Override
  public boolean decideCollisions() {
    return false;
  }

  @Override
  public int presumedLeader(UUID region) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long confirmedTerm(UUID region) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean beginTenures(Map<String, Long> tenures) {
    throw new UnsupportedOperationException();
  }
}
