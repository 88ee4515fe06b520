package io.sluice.datanode.pipe.incoming;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.SeriesRoom;
import io.sluice.datanode.quota.SpaceQuotas;
import io.sluice.datanode.request.SchemaShareRequest;
import io.sluice.datanode.request.SeriesNamesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.TargetRoom;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.util.UUID;
import java.util.function.Consumer;

/** Asks the leaders of a database's regions for their series and their room. */
record CatalogRoom(ClusterRegions regions, TargetCalls calls, String database)
    implements TargetRoom {
  @Override
  public void forEachDevice(String path, Consumer<DeviceSeries> visitor)
      throws TargetUnavailableException {
    try (TargetCalls.Call call = calls.begin("database " + database)) {
      for (RegionAccess region : regions.regions(database)) {
        for (var page = region.ask(new SeriesNamesRequest(path, ""));
            !page.isEmpty();
            page = region.ask(new SeriesNamesRequest(path, page.lastKey()))) {
          page.forEach((device, names) -> visitor.accept(new DeviceSeries(device, names)));
        }
      }
    } catch (StatusException e) {
      throw unavailable(e);
    }
  }

  /** The sender does not know which region gets a series, so the one with the least room counts. */
  @Override
  public SeriesRoom leftFor(UUID sender) throws TargetUnavailableException {
    try (TargetCalls.Call call = calls.begin("database " + database)) {
      SeriesRoom room = SpaceQuotas.room(regions, database);
      for (RegionAccess region : regions.regions(database)) {
        long bytes = region.ask(new SchemaShareRequest(sender));
        room = room.and(new SeriesRoom(Long.MAX_VALUE, Long.MAX_VALUE, bytes));
      }
      return room;
    } catch (StatusException e) {
      throw unavailable(e);
    }
  }

  private TargetUnavailableException unavailable(StatusException cause) {
    return new TargetUnavailableException(
        "database " + database + ": " + cause.getMessage(), cause);
  }
}
