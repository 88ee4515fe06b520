package io.sluice.opcua;

import static org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.Unsigned.ubyte;
import static org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.Unsigned.uint;

import io.netty.buffer.Unpooled;
import io.sluice.datanode.collector.core.Notification;
import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.collector.port.ServerSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.eclipse.milo.opcua.stack.core.AttributeId;
import org.eclipse.milo.opcua.stack.core.StatusCodes;
import org.eclipse.milo.opcua.stack.core.UaSerializationException;
import org.eclipse.milo.opcua.stack.core.encoding.binary.OpcUaBinaryDecoder;
import org.eclipse.milo.opcua.stack.core.types.UaRequestMessageType;
import org.eclipse.milo.opcua.stack.core.types.UaResponseMessageType;
import org.eclipse.milo.opcua.stack.core.types.builtin.ByteString;
import org.eclipse.milo.opcua.stack.core.types.builtin.ExtensionObject;
import org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.UInteger;
import org.eclipse.milo.opcua.stack.core.types.enumerated.DataChangeTrigger;
import org.eclipse.milo.opcua.stack.core.types.enumerated.DeadbandType;
import org.eclipse.milo.opcua.stack.core.types.enumerated.MonitoringMode;
import org.eclipse.milo.opcua.stack.core.types.enumerated.TimestampsToReturn;
import org.eclipse.milo.opcua.stack.core.types.structured.CloseSessionRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.CloseSessionResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.CreateMonitoredItemsRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.CreateMonitoredItemsResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.CreateSubscriptionRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.CreateSubscriptionResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.DataChangeFilter;
import org.eclipse.milo.opcua.stack.core.types.structured.DataChangeNotification;
import org.eclipse.milo.opcua.stack.core.types.structured.DeleteMonitoredItemsRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.DeleteMonitoredItemsResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.ModifySubscriptionRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.ModifySubscriptionResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.MonitoredItemCreateRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.MonitoringParameters;
import org.eclipse.milo.opcua.stack.core.types.structured.NotificationMessage;
import org.eclipse.milo.opcua.stack.core.types.structured.PublishRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.PublishResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.RepublishRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.RepublishResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.StatusChangeNotification;
import org.eclipse.milo.opcua.stack.core.types.structured.SubscriptionAcknowledgement;
import org.eclipse.milo.opcua.stack.core.types.structured.TransferSubscriptionsRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.TransferSubscriptionsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The services of one session. A message is acknowledged only when the collector asks for that. */
final class MiloSession implements ServerSession {
  private static final Logger LOG = LoggerFactory.getLogger(MiloSession.class);

  /** Not every server honours the request for small messages. */
  private static final int VALUES_PER_MESSAGE_MAX = 200_000;

  private static final long CLOSE_TIMEOUT_MS = 2_000;

  private final Connection connection;
  private final MiloAddressSpace addressSpace;
  private final String ticket;
  private final boolean resumed;
  private final long timeout;
  private final String serverCertificate;
  private final BlockingQueue<CompletableFuture<PublishResponse>> answers =
      new LinkedBlockingQueue<>();
  private final List<SubscriptionAcknowledgement> acknowledgements = new ArrayList<>();
  private Runnable predecessor = () -> {};
  private int requested;
  private int requestedMax = Notification.IN_FLIGHT_MAX;

  /** A new session has its timeout in ticks. That of a resumed one is unknown, and 0. */
  MiloSession(
      Connection connection,
      String ticket,
      boolean resumed,
      long timeout,
      String serverCertificate) {
    this.connection = connection;
    this.addressSpace = new MiloAddressSpace(connection);
    this.ticket = ticket;
    this.resumed = resumed;
    this.timeout = timeout;
    this.serverCertificate = serverCertificate;
  }

  void succeed(Runnable endOfPredecessor) {
    predecessor = endOfPredecessor;
  }

  @Override
  public void endPredecessor() {
    predecessor.run();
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
    return serverCertificate;
  }

  @Override
  public AddressSpace addressSpace() {
    return addressSpace;
  }

  @Override
  public Status status() throws ServerException {
    return addressSpace.status();
  }

  @Override
  public Created subscribe(Subscription.Timing wanted, int valuesPerMessage)
      throws ServerException {
    CreateSubscriptionResponse granted =
        connection.call(
            new CreateSubscriptionRequest(
                connection.header(),
                ms(wanted.publishing()),
                cycles(wanted.lifetime(), wanted),
                cycles(wanted.keepAlive(), wanted),
                uint(valuesPerMessage),
                true,
                ubyte(0)),
            CreateSubscriptionResponse.class);
    return new Created(
        granted.getSubscriptionId().longValue(),
        timing(
            granted.getRevisedPublishingInterval(),
            granted.getRevisedMaxKeepAliveCount(),
            granted.getRevisedLifetimeCount()),
        timeout);
  }

  @Override
  public Subscription.Timing modify(
      Subscription subscription, Subscription.Timing wanted, int valuesPerMessage)
      throws ServerException {
    return unlessRefused(
            new ModifySubscriptionRequest(
                connection.header(),
                uint(subscription.id()),
                ms(wanted.publishing()),
                cycles(wanted.lifetime(), wanted),
                cycles(wanted.keepAlive(), wanted),
                uint(valuesPerMessage),
                ubyte(0)),
            ModifySubscriptionResponse.class)
        .map(
            granted ->
                timing(
                    granted.getRevisedPublishingInterval(),
                    granted.getRevisedMaxKeepAliveCount(),
                    granted.getRevisedLifetimeCount()))
        .orElse(subscription.timing());
  }

  private static double ms(long ticks) {
    return (double) ticks / Ticks.MS;
  }

  private static UInteger cycles(long interval, Subscription.Timing timing) {
    return uint(Math.max(1, interval / timing.publishing()));
  }

  private static Subscription.Timing timing(
      double publishingMs, UInteger keepAlives, UInteger lifetime) {
    long publishing = (long) (publishingMs * Ticks.MS);
    return new Subscription.Timing(
        publishing, publishing * keepAlives.longValue(), publishing * lifetime.longValue());
  }

  @Override
  public boolean transfer(long subscription) throws ServerException {
    return unlessRefused(
            new TransferSubscriptionsRequest(
                connection.header(), new UInteger[] {uint(subscription)}, false),
            TransferSubscriptionsResponse.class)
        .stream()
        .flatMap(response -> Values.list(response.getResults()).stream())
        .anyMatch(result -> result.getStatusCode().isGood());
  }

  @Override
  public List<Grant> monitor(long subscription, List<Request> requests) throws ServerException {
    return connection.inParts(requests, part -> monitorPart(subscription, part));
  }

  private Grant[] monitorPart(long subscription, List<Request> part) throws ServerException {
    var request =
        new CreateMonitoredItemsRequest(
            connection.header(Connection.BULK_TIMEOUT_MS),
            uint(subscription),
            TimestampsToReturn.Both,
            part.stream().map(MiloSession::item).toArray(MonitoredItemCreateRequest[]::new));
    try {
      return Values.list(connection.call(request, CreateMonitoredItemsResponse.class).getResults())
          .stream()
          .map(
              result ->
                  new Grant(
                      result.getMonitoredItemId().longValue(),
                      (long) (result.getRevisedSamplingInterval() * Ticks.MS),
                      result.getRevisedQueueSize().longValue(),
                      result.getStatusCode().isBad()
                          ? Failures.name(result.getStatusCode().value())
                          : null))
          .toArray(Grant[]::new);
    } catch (ServerException e) {
      if (!Failures.isRefusal(e)
          || e.kind() == ServerException.Kind.SUBSCRIPTION_LOST
          || (part.size() > 1 && Failures.asksForLess(e))) {
        throw e;
      }
      // Some servers refuse a whole request because of one item or its filter.
      boolean conclusive =
          part.size() == 1 || Failures.code(e) == StatusCodes.Bad_TooManyMonitoredItems;
      List<Grant> grants = new ArrayList<>();
      for (Request one : part) {
        grants.add(
            conclusive
                ? new Grant(0, 0, 0, Failures.name(Failures.code(e)))
                : monitor(subscription, List.of(one)).get(0));
      }
      return grants.toArray(Grant[]::new);
    }
  }

  private static MonitoredItemCreateRequest item(Request request) {
    ExtensionObject filter =
        request.deadband() == 0
            ? null
            : ExtensionObject.encode(
                Codecs.CONTEXT,
                new DataChangeFilter(
                    DataChangeTrigger.StatusValue,
                    uint(DeadbandType.Absolute.getValue()),
                    request.deadband()));
    return new MonitoredItemCreateRequest(
        MiloAddressSpace.attribute(request.nodeId(), AttributeId.Value),
        MonitoringMode.Reporting,
        new MonitoringParameters(
            uint(request.handle()),
            ms(request.sampling()),
            filter,
            uint(request.queueSize()),
            /* discardOldest= */ true));
  }

  @Override
  public void unmonitor(long subscription, List<Long> itemIds) throws ServerException {
    connection.inParts(
        itemIds,
        part ->
            connection
                .call(
                    new DeleteMonitoredItemsRequest(
                        connection.header(Connection.BULK_TIMEOUT_MS),
                        uint(subscription),
                        part.stream().map(UInteger::valueOf).toArray(UInteger[]::new)),
                    DeleteMonitoredItemsResponse.class)
                .getResults());
  }

  @Override
  public void request(long subscription, List<Long> acknowledged) {
    acknowledged.forEach(
        number ->
            acknowledgements.add(
                new SubscriptionAcknowledgement(uint(subscription), uint(number))));
    for (; requested < requestedMax; requested++) {
      CompletableFuture<PublishResponse> answer =
          connection.send(
              new PublishRequest(
                  connection.header(0),
                  acknowledgements.toArray(SubscriptionAcknowledgement[]::new)),
              PublishResponse.class);
      acknowledgements.clear();
      var unused = answer.whenComplete((response, failure) -> answers.add(answer));
    }
  }

  @Override
  public Optional<Notification> receive(long subscription, long timeoutMs) throws ServerException {
    for (var answer = nextAnswer(timeoutMs); answer != null; answer = nextAnswer(timeoutMs)) {
      requested--;
      try {
        PublishResponse response = connection.await(answer, 0);
        if (response.getSubscriptionId().longValue() == subscription) {
          return Optional.of(
              decode(
                  response.getNotificationMessage(),
                  response.getMoreNotifications()
                      ? Notification.Kind.PARTIAL
                      : Notification.Kind.COMPLETE,
                  Values.timeOf(response)));
        }
      } catch (ServerException e) {
        if (Failures.code(e) == StatusCodes.Bad_TooManyPublishRequests) {
          requestedMax = Math.max(1, requestedMax - 1);
        } else if (Failures.code(e) != StatusCodes.Bad_Timeout) {
          throw e;
        }
      }
    }
    return Optional.empty();
  }

  /** Returns null if none arrives in time. */
  private CompletableFuture<PublishResponse> nextAnswer(long timeoutMs) throws ServerException {
    try {
      return answers.poll(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Failures.of(connection.getEndpoint().getEndpointUrl(), e);
    }
  }

  @Override
  public Optional<Notification> republish(long subscription, long number) throws ServerException {
    // Some servers answer with an empty message instead of an error.
    Optional<NotificationMessage> message =
        unlessRefused(
                new RepublishRequest(connection.header(), uint(subscription), uint(number)),
                RepublishResponse.class)
            .map(RepublishResponse::getNotificationMessage)
            .filter(
                one ->
                    one.getSequenceNumber().longValue() == number
                        && !Values.list(one.getNotificationData()).isEmpty());
    return message.isEmpty()
        ? Optional.empty()
        : Optional.of(decode(message.get(), Notification.Kind.REPEATED, Ticks.NONE));
  }

  private Notification decode(NotificationMessage message, Notification.Kind usual, long sentAt)
      throws ServerException {
    List<ExtensionObject> parts = Values.list(message.getNotificationData());
    Notification.Kind kind = parts.isEmpty() ? Notification.Kind.KEEP_ALIVE : usual;
    List<Reading> readings = new ArrayList<>();
    for (ExtensionObject part : parts) {
      if (part.getEncodingOrTypeId().equalTo(DataChangeNotification.BINARY_ENCODING_ID)) {
        decodeValues((ByteString) part.getBody(), readings);
      } else if (part.getEncodingOrTypeId().equalTo(StatusChangeNotification.BINARY_ENCODING_ID)) {
        kind = Notification.Kind.FINAL;
      }
    }
    long published = Values.ticks(message.getPublishTime());
    return new Notification(
        message.getSequenceNumber().longValue(),
        kind,
        published == Ticks.NONE ? sentAt : published,
        readings);
  }

  /** Decodes one value at a time, because Milo's objects take ten times the size of a message. */
  private void decodeValues(ByteString body, List<Reading> readings) throws ServerException {
    OpcUaBinaryDecoder decoder =
        new OpcUaBinaryDecoder(Codecs.CONTEXT)
            .setBuffer(Unpooled.wrappedBuffer(body.bytesOrEmpty()));
    try {
      int values = readings.size();
      for (int left = decoder.decodeInt32(); left > 0; left--) {
        Reading reading = Values.reading(decoder.decodeInt32(), decoder.decodeDataValue());
        readings.add(reading);
        values += reading.value() instanceof List<?> elements ? Math.max(1, elements.size()) : 1;
        if (left - 1 > VALUES_PER_MESSAGE_MAX - values) {
          throw new ServerException(
              ServerException.Kind.SUBSCRIPTION_LOST,
              "a message has more than " + VALUES_PER_MESSAGE_MAX + " values");
        }
      }
    } catch (UaSerializationException | IndexOutOfBoundsException e) {
      throw new ServerException(
          ServerException.Kind.TOO_LARGE, "a message is malformed: " + e.getMessage(), e);
    }
  }

  /** Calls a service that a server need not provide. */
  private <R extends UaResponseMessageType> Optional<R> unlessRefused(
      UaRequestMessageType request, Class<R> type) throws ServerException {
    try {
      return Optional.of(connection.call(request, type));
    } catch (ServerException e) {
      if (!Failures.isRefusal(e)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  @Override
  public void end() {
    closeSession(connection);
  }

  static void closeSession(Connection connection) {
    try {
      connection.call(
          new CloseSessionRequest(
              connection.header(CLOSE_TIMEOUT_MS), /* deleteSubscriptions= */ true),
          CloseSessionResponse.class);
    } catch (ServerException e) {
      LOG.debug("The session is left to expire", e);
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
