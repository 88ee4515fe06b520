package io.sluice.datanode.routing;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.ttl.ExpiryCutoffs;
import java.util.List;
import java.util.Optional;

/** A wrapper of the cluster's regions that changes how they are read; writes are forwarded. */
public interface ForwardingRegions extends ClusterRegions {
  /** The regions themselves. */
  ClusterRegions regions();

  /** The wrapper through which a region is read. */
  RegionAccess read(RegionAccess region);

  @Override
  default Catalog catalog() {
    return regions().catalog();
  }

  @Override
  default long confirmedMsAgo() {
    return regions().confirmedMsAgo();
  }

  @Override
  default ClusterFeatures features() {
    return regions().features();
  }

  @Override
  default List<String> databasesOf(List<PathPattern> patterns) {
    return regions().databasesOf(patterns);
  }

  @Override
  default List<RegionAccess> regions(String database) throws StatusException {
    return regions().regions(database).stream().map(this::read).toList();
  }

  @Override
  default Optional<RegionAccess> region(int number) {
    return regions().region(number).map(this::read);
  }

  @Override
  default RegionAccess regionOf(String device) throws StatusException {
    return read(regions().regionOf(device));
  }

  @Override
  default RegionAccess regionForWriting(String device) throws StatusException {
    return regions().regionForWriting(device);
  }

  @Override
  default long firstShownTime(String device) {
    return regions().firstShownTime(device);
  }

  @Override
  default ExpiryCutoffs cutoffs(String database) {
    return regions().cutoffs(database);
  }

  @Override
  default <A, B> List<B> each(List<A> all, ParallelCalls.Call<A, B> call) throws StatusException {
    return regions().each(all, call);
  }

  @Override
  default void refresh() throws StatusException {
    regions().refresh();
  }

  @Override
  default void refreshIfReachable() {
    regions().refreshIfReachable();
  }

  @Override
  default void refreshForRead(List<PathPattern> patterns) throws StatusException {
    regions().refreshForRead(patterns);
  }

  @Override
  default void refreshForDeletion(List<PathPattern> patterns) throws StatusException {
    regions().refreshForDeletion(patterns);
  }

  @Override
  default void requireAnnounced() throws StatusException {
    regions().requireAnnounced();
  }

  @Override
  default TimePrecision precision() {
    return regions().precision();
  }
}
