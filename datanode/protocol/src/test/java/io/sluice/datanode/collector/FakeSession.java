package io.sluice.datanode.collector;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.collector.core.Notification;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.collector.port.ServerSession;
import io.sluice.sync.sender.net.Feed;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;

/** A connection to a {@link FakePlc}. Any request, and any answer, can meet a fault. */
final class FakeSession implements ServerSession, AddressSpace {
  private final SimulatedPlant plant;
  private final FakePlc plc;
  private final FakePlc.Session session;
  private final boolean resumed;
  private final String ticket;
  private boolean closed;
  private int requested;

  FakeSession(SimulatedPlant plant, String earlierTicket) {
    this.plant = plant;
    plc = plant.plc;
    resumed = plc.sessions.containsKey(earlierTicket);
    session = resumed ? plc.sessions.remove(earlierTicket) : new FakePlc.Session();
    session.requests = 0;
    session.wire.clear();
    ticket = Long.toString(++plc.tickets);
    plc.sessions.put(ticket, session);
  }

  private <T> T call(Supplier<T> service) throws ServerException {
    transmit();
    T answer = service.get();
    transmit();
    return answer;
  }

  private void transmit() throws ServerException {
    plant.tempt();
    if (closed || !plc.sessions.containsKey(ticket)) {
      throw new ServerException(ServerException.Kind.CONNECTION, "closed");
    }
  }

  private FakePlc.Feed feed() throws ServerException {
    if (session.feed == null) {
      throw new ServerException(ServerException.Kind.SUBSCRIPTION_LOST, "expired");
    }
    return session.feed;
  }

  @Override
  public boolean isResumed() {
    return resumed;
  }

  @Override
  public String ticket() {
    return ticket;
  }

  @Override
  public String serverCertificate() {
    return "";
  }

  @Override
  public AddressSpace addressSpace() {
    return this;
  }

  @Override
  public List<String> namespaces() {
    return IntStream.rangeClosed(0, plc.namespace)
        .mapToObj(index -> index == plc.namespace ? "urn:plc" : "urn:library" + index)
        .toList();
  }

  @Override
  public void endPredecessor() {
    // All sessions have the same login.
  }

  @Override
  public List<Listing> children(List<String> nodeIds) throws ServerException {
    if (plant.refusesBrowsing) {
      throw new ServerException(ServerException.Kind.CONNECTION, "Bad_TooManyOperations");
    }
    return call(
        () ->
            nodeIds.stream()
                .map(
                    id ->
                        plant.cannotList
                            ? Listing.failed("Bad_NoCommunication")
                            : variables(name -> id.equals(OBJECTS_ID)))
                .toList());
  }

  @Override
  public List<Listing> describe(List<String> nodeIds) {
    return nodeIds.stream().map(id -> variables(name -> plc.idOf(name).equals(id))).toList();
  }

  private Listing variables(Predicate<String> names) {
    return Listing.of(
        plc.variables.keySet().stream()
            .filter(names)
            .map(name -> new Child(plc.idOf(name), name, "urn:plc", true, false))
            .toList());
  }

  @Override
  public List<Shape> shapes(List<String> nodeIds) {
    return nodeIds.stream()
        .map(id -> plc.arrays.containsKey(plc.variables.get(plc.variableOf(id))))
        .map(isArray -> new Shape(TSDataType.INT64, null, true, isArray))
        .toList();
  }

  @Override
  public List<String> units(List<String> nodeIds) {
    return List.of();
  }

  @Override
  public Probe probe(String nodeId) {
    return new Probe(0, null);
  }

  @Override
  public Status status() throws ServerException {
    return call(
        () -> new Status(new Subscription.Host("url", plc.startMs, namespaces()), plc.time()));
  }

  @Override
  public Created subscribe(Subscription.Timing wanted, int valuesPerMessage)
      throws ServerException {
    assertThat(session.feed).as("an earlier subscription of the session").isNull();
    return call(
        () -> {
          session.feed = plc.new Feed();
          session.feed.timing = plc.revise(wanted);
          session.feed.valuesPerMessage = valuesPerMessage;
          return new Created(session.feed.id, session.feed.timing, plc.sessionTimeoutMs * Ticks.MS);
        });
  }

  @Override
  public Subscription.Timing modify(
      Subscription subscription, Subscription.Timing wanted, int valuesPerMessage)
      throws ServerException {
    feed().timing = plc.revise(wanted);
    feed().valuesPerMessage = valuesPerMessage;
    return call(() -> plc.revise(wanted));
  }

  @Override
  public boolean transfer(long subscription) throws ServerException {
    return call(
        () -> {
          plc.sessions.forEach(
              (name, owner) -> {
                if (plc.traits.transfers()
                    && session.feed == null
                    && owner.feed != null
                    && owner.feed.id == subscription) {
                  assertThat(name).as("the owner of the subscription").isNotEqualTo("other");
                  session.feed = owner.feed;
                  owner.feed = null;
                }
              });
          return session.feed != null;
        });
  }

  @Override
  public List<Grant> monitor(long subscription, List<Request> requests) throws ServerException {
    FakePlc.Feed feed = feed();
    return call(() -> requests.stream().map(request -> grant(feed, request)).toList());
  }

  private Grant grant(FakePlc.Feed feed, Request request) {
    var item = new FakePlc.Item();
    item.nodeId = request.nodeId();
    if (plc.variableOf(item.nodeId).isEmpty()) {
      return new Grant(0, 0, 0, "Bad_NodeIdUnknown");
    } else if (feed.items.size() >= plc.itemsMax) {
      return new Grant(0, 0, 0, "Bad_TooManyMonitoredItems");
    } else if (plc.refusesDeadbands && request.deadband() > 0) {
      return new Grant(0, 0, 0, "Bad_FilterNotAllowed");
    }
    assertThat(feed.items.put(request.handle(), item)).as("an item with the same handle").isNull();
    feed.sample(item);
    return new Grant(
        request.handle(),
        Math.max(request.sampling(), plc.samplingMsMin * Ticks.MS),
        plc.traits.queueSize(),
        null);
  }

  @Override
  public void unmonitor(long subscription, List<Long> itemIds) throws ServerException {
    transmit();
    feed().items.keySet().removeIf(handle -> itemIds.contains((long) handle));
  }

  @Override
  public void request(long subscription, List<Long> acknowledged) {
    if (!closed && session.feed != null) {
      session.feed.unacknowledged.keySet().removeAll(acknowledged);
      session.requests += Notification.IN_FLIGHT_MAX - requested;
      requested = Notification.IN_FLIGHT_MAX;
      session.feed.publish(session);
    }
  }

  @Override
  public Optional<Notification> receive(long subscription, long timeoutMs) throws ServerException {
    for (long leftMs = timeoutMs;
        session.wire.isEmpty() && leftMs >= FakePlc.STEP_MS;
        leftMs -= FakePlc.STEP_MS) {
      plc.pass(FakePlc.STEP_MS);
    }
    transmit();
    assertThat(feed().id).isEqualTo(subscription);
    requested -= session.wire.isEmpty() ? 0 : 1;
    return Optional.ofNullable(session.wire.poll());
  }

  @Override
  public Optional<Notification> republish(long subscription, long number) throws ServerException {
    FakePlc.Feed feed = feed();
    return call(
        () ->
            Optional.ofNullable(feed.unacknowledged.get(number))
                .filter(any -> plc.traits.republishes())
                .map(
                    sent ->
                        new Notification(
                            number,
                            Notification.Kind.REPEATED,
                            plc.traits.datesRepeats() ? sent.publishTime() : Ticks.NONE,
                            sent.readings())));
  }

  @Override
  public void end() {
    if (!closed) {
      plc.sessions.remove(ticket);
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
