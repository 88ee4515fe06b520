package io.sluice.datanode.write.collision;

import io.sluice.common.rpc.ClaimReq;
import io.sluice.common.rpc.ClaimResp;
import io.sluice.common.rpc.ClaimedDevice;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.RowDecision;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.internal.server.PointClaims;
import io.sluice.datanode.request.LedRegion;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.datanode.request.RegionRequest;
import io.sluice.datanode.routing.ElsewhereException;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.routing.RegionLeaders;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.thrift.TException;

/** Lets the leader of each device's region decide which points may be written. Thread-safe. */
public final class ClusterCollisions implements PointClaims {
  /** Limits the calls of one write beyond one for each region, which changing leaders cause. */
  private static final int REPEATED_CALLS_MAX = 20;

  private final Collisions collisions;
  private final RegionLeaders leaders;
  private final OpenWrites writes;
  private final LeaderClaims here;

  /** Finds the regions to which a writer writes. */
  @FunctionalInterface
  public interface Regions {
    /** Returns null if the device can have no region, which its write will report. */
    RegionAccess of(String device) throws StatusException;
  }

  /** The devices of one write that belong to one region. */
  private record Share(RegionAccess region, List<ClaimedDevice> devices) {}

  public ClusterCollisions(
      Collisions collisions, Collisions.Store store, RegionLeaders leaders, MonotonicClock clock) {
    this.collisions = collisions;
    this.leaders = leaders;
    this.writes = new OpenWrites(clock);
    this.here = new LeaderClaims(collisions, store, leaders, writes, clock);
  }

  /**
   * Moves the rows that need a free timestamp, and marks the points that must not be written. It
   * blocks, and usually calls each leading DataNode once.
   *
   * @param devices as from {@link SentRow#byDevice}
   * @throws StatusException if a leader cannot decide. Nothing must be written then.
   */
  public Permit admit(
      List<? extends List<? extends SentRow>> devices, Collisions.Writer writer, Regions regions)
      throws StatusException {
    if (!leaders.decideCollisions()) {
      return here.admitAlone(devices, writer);
    }
    Map<String, List<? extends SentRow>> claimed = new HashMap<>();
    Map<String, Share> shares = new HashMap<>();
    for (List<? extends SentRow> all : devices) {
      List<? extends SentRow> rows = writer.permitted(all);
      RegionAccess region = rows.isEmpty() ? null : regions.of(rows.get(0).device);
      if (region != null) {
        String id = region.id().toString();
        claimed.put(rows.get(0).device, rows);
        shares
            .computeIfAbsent(id, first -> new Share(region, new ArrayList<>()))
            .devices()
            .add(ClaimMessages.toWire(id, rows, writes.process));
      }
    }
    OpenWrites.Write write = writes.begin();
    try {
      decide(write, shares)
          .forEach((device, decisions) -> ClaimMessages.apply(decisions, claimed.get(device)));
      return () -> finish(write);
    } catch (StatusException | RuntimeException e) {
      finish(write);
      throw e;
    }
  }

  /** Returns the decisions for each device. */
  private Map<String, List<RowDecision>> decide(OpenWrites.Write write, Map<String, Share> shares)
      throws StatusException {
    Map<String, List<RowDecision>> decisions = new HashMap<>();
    for (int call = 0; call < shares.size() + REPEATED_CALLS_MAX; call++) {
      Set<String> undecided = writes.undecided(write, shares.keySet());
      if (undecided.isEmpty()) {
        return decisions;
      }
      ClaimResp answer = askOneLeader(write, undecided.stream().map(shares::get).toList());
      answer.getTenures().forEach((region, tenure) -> writes.admit(write, region, tenure));
      decisions.putAll(answer.getDecisions());
    }
    throw new StatusException(
        StatusCode.DISPATCH_ERROR,
        "Cannot check for colliding points, because the leader of a region keeps changing. Try again.");
  }

  /** Sends the first share to its leader, together with those that probably have the same. */
  private ClaimResp askOneLeader(OpenWrites.Write write, List<Share> shares)
      throws StatusException {
    RegionAccess first = shares.get(0).region();
    int leader = leaders.presumedLeader(first.id());
    List<ClaimedDevice> devices = new ArrayList<>(shares.get(0).devices());
    for (Share share : shares.subList(1, shares.size())) {
      if (leaders.presumedLeader(share.region().id()) == leader) {
        devices.addAll(share.devices());
      }
    }
    return first.ask(
        new Request(
            new ClaimReq(first.id().toString(), write.number, writes.unfinished(), devices)));
  }

  /** Other leaders learn of it from the next claim that they get from this node. */
  private void finish(OpenWrites.Write write) {
    writes.finish(write);
    here.update(writes.unfinished());
  }

  @Override
  public ClaimResp claim(ClaimReq request) throws StatusException, ElsewhereException {
    return here.claim(request);
  }

  @Override
  public boolean beginTenures(Map<String, Long> tenures) {
    return writes.beginTenures(tenures);
  }

  @Override
  public void written(LogEntry entry) {
    collisions.written(entry);
  }

  private final class Request implements RegionRequest<ClaimResp> {
    private final ClaimReq request;

    Request(ClaimReq request) {
      this.request = request;
    }

    @Override
    public ClaimResp answer(LedRegion leader) throws StatusException {
      try {
        return here.claim(request);
      } catch (ElsewhereException justDeposed) {
        return new ClaimResp(RegionMessages.OK).setTenures(Map.of()).setDecisions(Map.of());
      }
    }

    @Override
    public Reply<ClaimResp> ask(DataNodeService.Iface node, String region) throws TException {
      ClaimResp answer = node.claimPoints(request);
      return new Reply<>(answer.getStatus(), () -> answer);
    }
  }
}
