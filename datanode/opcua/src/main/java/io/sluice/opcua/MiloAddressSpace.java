package io.sluice.opcua;

import static org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.Unsigned.uint;

import io.sluice.common.net.LogText;
import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.collector.port.ServerSession;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.eclipse.milo.opcua.sdk.core.ValueRanks;
import org.eclipse.milo.opcua.stack.core.AttributeId;
import org.eclipse.milo.opcua.stack.core.NamespaceTable;
import org.eclipse.milo.opcua.stack.core.OpcUaDataType;
import org.eclipse.milo.opcua.stack.core.StatusCodes;
import org.eclipse.milo.opcua.stack.core.UaSerializationException;
import org.eclipse.milo.opcua.stack.core.types.builtin.ByteString;
import org.eclipse.milo.opcua.stack.core.types.builtin.DataValue;
import org.eclipse.milo.opcua.stack.core.types.builtin.DateTime;
import org.eclipse.milo.opcua.stack.core.types.builtin.ExtensionObject;
import org.eclipse.milo.opcua.stack.core.types.builtin.NodeId;
import org.eclipse.milo.opcua.stack.core.types.builtin.QualifiedName;
import org.eclipse.milo.opcua.stack.core.types.builtin.StatusCode;
import org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.UInteger;
import org.eclipse.milo.opcua.stack.core.types.enumerated.BrowseDirection;
import org.eclipse.milo.opcua.stack.core.types.enumerated.BrowseResultMask;
import org.eclipse.milo.opcua.stack.core.types.enumerated.NodeClass;
import org.eclipse.milo.opcua.stack.core.types.enumerated.TimestampsToReturn;
import org.eclipse.milo.opcua.stack.core.types.structured.BrowseDescription;
import org.eclipse.milo.opcua.stack.core.types.structured.BrowseNextRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.BrowseNextResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.BrowseRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.BrowseResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.BrowseResult;
import org.eclipse.milo.opcua.stack.core.types.structured.EUInformation;
import org.eclipse.milo.opcua.stack.core.types.structured.ReadRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.ReadResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.ReadValueId;
import org.eclipse.milo.opcua.stack.core.types.structured.ReferenceDescription;
import org.eclipse.milo.opcua.stack.core.types.structured.ViewDescription;

/**
 * Browses and reads nodes. The IDs are numbers here, because Milo's constants would load ten
 * thousand others.
 */
final class MiloAddressSpace implements AddressSpace {
  private static final NodeId HIERARCHICAL_REFERENCES = new NodeId(0, 33);
  private static final NodeId HAS_SUBTYPE = new NodeId(0, 45);
  private static final NodeId HAS_PROPERTY = new NodeId(0, 46);

  /** HasEventSource and HasNotifier, which would give variables a second path. */
  private static final Set<NodeId> EVENT_REFERENCES = Set.of(new NodeId(0, 36), new NodeId(0, 48));

  /** Any other failure must not make variables seem to be removed. */
  private static final Set<Long> NO_CHILDREN =
      Set.of(
          StatusCodes.Bad_NodeIdUnknown,
          StatusCodes.Bad_NodeIdInvalid,
          StatusCodes.Bad_UserAccessDenied,
          StatusCodes.Bad_SecurityModeInsufficient,
          StatusCodes.Bad_NotReadable,
          StatusCodes.Bad_NotSupported,
          StatusCodes.Bad_NotImplemented,
          StatusCodes.Bad_NothingToDo);

  private static final NodeId ENUMERATION = new NodeId(0, 29);
  private static final String START_TIME = "i=2257";
  private static final String NAMESPACE_ARRAY = "i=2255";
  private static final Shape UNSUPPORTED =
      scalar(TSDataType.UNKNOWN, Reading.Defect.UNSUPPORTED, false);
  private static final Shape ANY = scalar(TSDataType.UNKNOWN, null, false);
  private static final Set<TSDataType> NUMBERS =
      Set.of(TSDataType.INT32, TSDataType.INT64, TSDataType.FLOAT, TSDataType.DOUBLE);
  private static final int REFERENCES_PER_NODE = 1_000;
  private static final int NODES_PER_REQUEST = 50;
  private static final int REFERENCES_MAX = 100_000;
  private static final int SUPERTYPES_MAX = 16;
  private static final int UNIT_CHARS_MAX = 100;

  private final Connection connection;
  private final Map<NodeId, Shape> dataTypes = new ConcurrentHashMap<>();
  private volatile List<String> namespaces = List.of();
  private volatile NamespaceTable table = new NamespaceTable();

  @FunctionalInterface
  private interface Service<O, R> {
    R[] call(List<O> operations, long timeoutMs) throws ServerException;
  }

  MiloAddressSpace(Connection connection) {
    this.connection = connection;
    for (OpcUaDataType builtIn : OpcUaDataType.values()) {
      TSDataType type = Values.seriesType(builtIn);
      dataTypes.put(
          new NodeId(0, builtIn.getTypeId()),
          type == null ? UNSUPPORTED : scalar(type, null, NUMBERS.contains(type)));
    }
    dataTypes.put(new NodeId(0, OpcUaDataType.Variant.getTypeId()), ANY);
    dataTypes.put(ENUMERATION, scalar(TSDataType.INT32, null, false));
  }

  private static Shape scalar(TSDataType type, Reading.Defect defect, boolean isNumber) {
    return new Shape(type, defect, isNumber, /* isArray= */ false);
  }

  @Override
  public List<String> namespaces() {
    return namespaces;
  }

  @Override
  public List<Listing> children(List<String> nodeIds) throws ServerException {
    List<Listing> listings = new ArrayList<>();
    int room = REFERENCES_MAX;
    for (int from = 0; from < nodeIds.size() && room > 0; from += NODES_PER_REQUEST) {
      List<BrowseDescription> nodes =
          nodeIds.stream()
              .skip(from)
              .limit(NODES_PER_REQUEST)
              .map(
                  id ->
                      along(
                          NodeId.parse(id),
                          BrowseDirection.Forward,
                          HIERARCHICAL_REFERENCES,
                          NodeClass.Object.getValue() | NodeClass.Variable.getValue()))
              .toList();
      List<BrowseResult> results = browse(nodes);
      for (BrowseResult result : results) {
        if (room > 0) {
          listings.add(follow(result));
          room -= listings.get(listings.size() - 1).nodes().size();
        } else if (!result.getContinuationPoint().isNullOrEmpty()) {
          browseNext(result.getContinuationPoint(), /* release= */ true);
        }
      }
      // A server has few continuation points. They are free again now.
      for (int i = 0; from + i < listings.size(); i++) {
        if (results.get(i).getStatusCode().value() == StatusCodes.Bad_NoContinuationPoints) {
          if (room <= 0 && from + i > 0) {
            return listings.subList(0, from + i);
          }
          listings.set(from + i, follow(browse(List.of(nodes.get(i))).get(0)));
          room -= listings.get(from + i).nodes().size();
        }
      }
    }
    return listings;
  }

  private static BrowseDescription along(
      NodeId node, BrowseDirection direction, NodeId references, int nodeClasses) {
    return new BrowseDescription(
        node,
        direction,
        references,
        true,
        uint(nodeClasses),
        uint(
            BrowseResultMask.ReferenceTypeId.getValue()
                | BrowseResultMask.NodeClass.getValue()
                | BrowseResultMask.BrowseName.getValue()));
  }

  private List<BrowseResult> browse(List<BrowseDescription> nodes) throws ServerException {
    var view = new ViewDescription(NodeId.NULL_VALUE, DateTime.NULL_VALUE, uint(0));
    return isolating(
        nodes,
        (part, timeoutMs) ->
            connection
                .call(
                    new BrowseRequest(
                        connection.header(timeoutMs),
                        view,
                        uint(REFERENCES_PER_NODE),
                        part.toArray(BrowseDescription[]::new)),
                    BrowseResponse.class)
                .getResults(),
        MiloAddressSpace::failedBrowse);
  }

  private BrowseResult browseNext(ByteString point, boolean release) throws ServerException {
    return isolating(
            List.of(point),
            (part, timeoutMs) ->
                connection
                    .call(
                        new BrowseNextRequest(
                            connection.header(timeoutMs), release, part.toArray(ByteString[]::new)),
                        BrowseNextResponse.class)
                    .getResults(),
            MiloAddressSpace::failedBrowse)
        .get(0);
  }

  private static BrowseResult failedBrowse(StatusCode status) {
    return new BrowseResult(status, ByteString.NULL_VALUE, null);
  }

  /**
   * Returns one result for each operation. If a request fails although the session works, its
   * operations are repeated one by one, so that no node can fail the others.
   */
  private <O, R> List<R> isolating(
      List<O> operations, Service<O, R> service, Function<StatusCode, R> failed)
      throws ServerException {
    long timeoutMs = operations.size() > 1 ? Connection.BULK_TIMEOUT_MS : Connection.TIMEOUT_MS;
    try {
      return connection.inParts(operations, part -> service.call(part, timeoutMs));
    } catch (ServerException failure) {
      requireWorkingSession(failure);
      if (operations.size() == 1) {
        long code = Failures.code(failure);
        return List.of(
            failed.apply(new StatusCode(code == 0 ? StatusCodes.Bad_UnknownResponse : code)));
      }
      List<R> results = new ArrayList<>();
      for (O one : operations) {
        results.addAll(isolating(List.of(one), service, failed));
      }
      return Collections.unmodifiableList(results);
    }
  }

  private void requireWorkingSession(ServerException failure) throws ServerException {
    try {
      read(List.of(START_TIME), AttributeId.Value, Connection.TIMEOUT_MS);
    } catch (ServerException e) {
      failure.addSuppressed(e);
      throw failure;
    }
  }

  private Listing follow(BrowseResult first) throws ServerException {
    List<Child> children = new ArrayList<>();
    BrowseResult page = first;
    for (int pages = 0; ; pages++) {
      long status = page.getStatusCode().value();
      if (page.getStatusCode().isBad() && (pages > 0 || !NO_CHILDREN.contains(status))) {
        return Listing.failed(Failures.name(status));
      }
      for (ReferenceDescription reference : Values.list(page.getReferences())) {
        if (!EVENT_REFERENCES.contains(reference.getReferenceTypeId())) {
          target(reference)
              .map(
                  id ->
                      child(
                          id.toParseableString(),
                          reference.getBrowseName(),
                          reference.getNodeClass(),
                          reference.getReferenceTypeId().equals(HAS_PROPERTY)))
              .ifPresent(children::add);
        }
      }
      boolean tooMany = children.size() + pages > REFERENCES_MAX;
      if (!page.getContinuationPoint().isNullOrEmpty()) {
        page = browseNext(page.getContinuationPoint(), /* release= */ tooMany);
      } else if (!tooMany) {
        return Listing.of(children);
      }
      if (tooMany) {
        return Listing.failed("it has more than " + REFERENCES_MAX + " nodes");
      }
    }
  }

  private Child child(String nodeId, QualifiedName name, NodeClass kind, boolean isProperty) {
    List<String> uris = namespaces;
    int index = name.namespaceIndex().intValue();
    return new Child(
        nodeId,
        Objects.toString(name.name(), ""),
        index < uris.size() ? uris.get(index) : "",
        kind == NodeClass.Variable,
        isProperty);
  }

  /** Is empty for a node of another server. */
  private Optional<NodeId> target(ReferenceDescription reference) {
    return reference.getNodeId().toNodeId(table);
  }

  @Override
  public List<Listing> describe(List<String> nodeIds) throws ServerException {
    List<DataValue> names = read(nodeIds, AttributeId.BrowseName);
    List<DataValue> kinds = read(nodeIds, AttributeId.NodeClass);
    List<Listing> listings = new ArrayList<>();
    for (int i = 0; i < nodeIds.size(); i++) {
      if (names.get(i).value().value() instanceof QualifiedName name
          && kinds.get(i).value().value() instanceof Integer kind) {
        listings.add(Listing.of(List.of(child(nodeIds.get(i), name, NodeClass.from(kind), false))));
      } else if (Values.reading(0, names.get(i)).defect() == Reading.Defect.REMOVED) {
        listings.add(Listing.of(List.of()));
      } else {
        DataValue failed = names.get(i).statusCode().isBad() ? names.get(i) : kinds.get(i);
        listings.add(Listing.failed(Failures.name(failed.statusCode().value())));
      }
    }
    return listings;
  }

  @Override
  public List<Shape> shapes(List<String> nodeIds) throws ServerException {
    List<DataValue> types = read(nodeIds, AttributeId.DataType);
    List<Integer> ranks =
        read(nodeIds, AttributeId.ValueRank).stream()
            .map(data -> data.value().value() instanceof Integer rank ? rank : ValueRanks.Scalar)
            .toList();
    Iterator<DataValue> dimensions =
        read(
                IntStream.range(0, nodeIds.size())
                    .filter(i -> ranks.get(i) >= 0)
                    .mapToObj(nodeIds::get)
                    .toList(),
                AttributeId.ArrayDimensions)
            .iterator();
    List<Shape> shapes = new ArrayList<>();
    for (int i = 0; i < nodeIds.size(); i++) {
      Shape shape = types.get(i).value().value() instanceof NodeId type ? shapeOf(type, 0) : ANY;
      int rank = ranks.get(i);
      shapes.add(
          rank < 0 ? withoutDimensions(shape, rank) : arrayOf(shape, rank, dimensions.next()));
    }
    return shapes;
  }

  /**
   * With the ranks Any and ScalarOrOneDimension, each value can be an array, which has no deadband.
   */
  static Shape withoutDimensions(Shape element, int rank) {
    return scalar(
        element.type(), element.defect(), element.isNumber() && rank == ValueRanks.Scalar);
  }

  /** A server need not state the length, so each value is checked too. */
  private static Shape arrayOf(Shape element, int rank, DataValue dimensions) {
    boolean tooLarge =
        rank > 1
            || (dimensions.value().value() instanceof UInteger[] lengths
                && (lengths.length > 1
                    || Stream.of(lengths).anyMatch(one -> one.longValue() > Reading.ELEMENTS_MAX)));
    return new Shape(
        element.type(),
        tooLarge ? Reading.Defect.ARRAY : element.defect(),
        element.isNumber(),
        /* isArray= */ true);
  }

  /** A derived type is stored as its built-in supertype. */
  private Shape shapeOf(NodeId type, int depth) throws ServerException {
    if (!dataTypes.containsKey(type)) {
      Optional<NodeId> parent =
          Values.list(
                  browse(
                          List.of(
                              along(
                                  type,
                                  BrowseDirection.Inverse,
                                  HAS_SUBTYPE,
                                  NodeClass.DataType.getValue())))
                      .get(0)
                      .getReferences())
              .stream()
              .findFirst()
              .flatMap(this::target);
      dataTypes.put(
          type,
          parent.isPresent() && depth < SUPERTYPES_MAX ? shapeOf(parent.get(), depth + 1) : ANY);
    }
    return dataTypes.get(type);
  }

  @Override
  public List<String> units(List<String> nodeIds) throws ServerException {
    return read(nodeIds, AttributeId.Value).stream()
        .map(data -> LogText.sanitize(unit(data.value().value()), UNIT_CHARS_MAX))
        .toList();
  }

  private static String unit(Object property) {
    try {
      if (property instanceof ExtensionObject encoded
          && encoded.decode(Codecs.CONTEXT) instanceof EUInformation unit) {
        return unit.getDisplayName().text();
      }
    } catch (UaSerializationException | IndexOutOfBoundsException e) {
      return "";
    }
    return property instanceof String text ? text : "";
  }

  @Override
  public Probe probe(String nodeId) throws ServerException {
    DataValue value = read(List.of(nodeId), AttributeId.Value).get(0);
    return new Probe(connection.lastMessageBytes(), Values.reading(0, value).defect());
  }

  private List<DataValue> read(List<String> nodeIds, AttributeId attribute) throws ServerException {
    return isolating(
        nodeIds,
        (part, timeoutMs) -> read(part, attribute, timeoutMs).getResults(),
        DataValue::new);
  }

  private ReadResponse read(List<String> nodeIds, AttributeId attribute, long timeoutMs)
      throws ServerException {
    return connection.call(
        new ReadRequest(
            connection.header(timeoutMs),
            0.0,
            TimestampsToReturn.Neither,
            nodeIds.stream().map(id -> attribute(id, attribute)).toArray(ReadValueId[]::new)),
        ReadResponse.class);
  }

  static ReadValueId attribute(String nodeId, AttributeId attribute) {
    return new ReadValueId(NodeId.parse(nodeId), attribute.uid(), null, QualifiedName.NULL_VALUE);
  }

  ServerSession.Status status() throws ServerException {
    ReadResponse response =
        read(List.of(START_TIME, NAMESPACE_ARRAY), AttributeId.Value, Connection.TIMEOUT_MS);
    List<DataValue> values = Values.list(response.getResults());
    if (values.size() != 2 || !(values.get(1).value().value() instanceof String[] uris)) {
      throw new ServerException(
          ServerException.Kind.CONNECTION,
          "the server does not list its namespaces. Let the user read the object Server");
    }
    List<String> names = Stream.of(uris).map(String::valueOf).toList();
    namespaces = names;
    table = new NamespaceTable(names.stream().skip(1).toArray(String[]::new));
    long startTime =
        values.get(0).value().value() instanceof DateTime time ? Values.ticks(time) : Ticks.NONE;
    return new ServerSession.Status(
        new Subscription.Host(connection.getEndpoint().getEndpointUrl(), startTime, names),
        Values.timeOf(response));
  }
}
