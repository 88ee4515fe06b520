package io.sluice.datanode.rights;

import io.sluice.common.feature.Feature;
import io.sluice.common.rights.Permission;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.ForwardingRegion;
import io.sluice.datanode.routing.ForwardingRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The cluster for a user who may change only some series of a device. The user's entries tell the
 * region's leader which series an alias may stand for, because an alias can be created after {@link
 * SchemaLookup} has looked for it. Thread-safe.
 */
public record RestrictedRegions(ClusterRegions regions, Rights rights)
    implements ForwardingRegions {
  /** Returns the regions themselves if no alias can lead outside the user's privileges. */
  public static ClusterRegions of(ClusterRegions regions, Rights rights) {
    return Need.THROUGH_ALIASES.stream().anyMatch(rights::splitsDevices)
            && regions.features().supports(Feature.RESTRICTED_ENTRIES)
        ? new RestrictedRegions(regions, rights)
        : regions;
  }

  @Override
  public RegionAccess read(RegionAccess region) {
    return new Region(region, rights);
  }

  @Override
  public RegionAccess regionForWriting(String device) throws StatusException {
    return read(regions.regionForWriting(device));
  }

  private record Region(RegionAccess region, Rights rights) implements ForwardingRegion {
    @Override
    public CompletableFuture<ApplyResult> propose(LogEntry entry) {
      return region.propose(
          privilegeFor(entry)
              .filter(rights::splitsDevices)
              .<LogEntry>map(privilege -> new LogEntry.Restricted(rights.on(privilege), entry))
              .orElse(entry));
    }
  }

  /** Returns empty for an entry that does not resolve aliases. */
  private static Optional<Permission> privilegeFor(LogEntry entry) {
    if (entry instanceof LogEntry.InsertRows || entry instanceof LogEntry.InsertTablet) {
      return Optional.of(Operation.WRITE_POINTS);
    } else if (entry instanceof LogEntry.DeleteData) {
      return Optional.of(Operation.DELETE_POINTS);
    } else if (entry instanceof LogEntry.DeleteSeries) {
      return Optional.of(Operation.DROP_SERIES);
    }
    return entry instanceof LogEntry.AlterSeries || entry instanceof LogEntry.SetDataType
        ? Optional.of(Privilege.ALTER_TIMESERIES)
        : Optional.empty();
  }
}
