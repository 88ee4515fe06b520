package io.sluice.sync.receiver.net;

import io.sluice.common.sync.KnownSeries;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.SenderUsers;
import io.sluice.sync.receiver.port.TargetCluster;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the sender of one session which of its series must wait, and when there is room for them
 * (ADR 110). Used on the session's lane.
 *
 * @param database the one that takes the points
 */
record RoomHandler(
    TargetCluster cluster, SenderIdentity identity, Frame.Hello hello, String database) {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  /**
   * Returns the last frame of the session. A sender before version 7 repeats the whole changeset.
   */
  Frame.FromReceiver complete(Frame.SeriesLimit limit, int version) {
    if (version >= Opening.VERSION_7) {
      try {
        return new Frame.SeriesLimit(limit.end(), limit.cause(), knownSeries());
      } catch (TargetUnavailableException e) {
        LOG.info("cannot list the series of {}: {}", hello.database(), e.getMessage());
      }
    }
    return new Frame.Refused(Refusal.UNAVAILABLE, limit.cause());
  }

  /** The filter reveals nothing about series that the sender may not write. */
  private KnownSeries knownSeries() throws TargetUnavailableException {
    LongStream.Builder hashes = LongStream.builder();
    cluster
        .room(database)
        .forEachDevice(
            hello.database(),
            device -> {
              boolean all = mayWrite(device);
              for (String name : device.measurements()) {
                if (all || mayWrite(new DeviceSeries(device.device(), List.of(name)))) {
                  hashes.add(KnownSeries.hash(device.device() + "." + name));
                }
              }
            });
    return KnownSeries.of(hashes.build().toArray(), ThreadLocalRandom.current().nextLong());
  }

  private boolean mayWrite(DeviceSeries series) {
    return identity.lacking(Stream.of(series), SenderUsers.Act.WRITE) == null;
  }

  /** A failure must not end the session, which carries the other series. The sender asks again. */
  Optional<Frame.Room> answer() {
    try {
      return Optional.of(
          new Frame.Room(cluster.room(database).leftFor(hello.source().clusterId())));
    } catch (TargetUnavailableException e) {
      LOG.debug("cannot measure the room in {}", database, e);
      return Optional.empty();
    }
  }
}
