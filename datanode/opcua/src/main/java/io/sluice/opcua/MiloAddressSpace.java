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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.eclipse.milo.opcua.stack.core.AttributeId;
import org.eclipse.milo.opcua.stack.core.NamespaceTable;
import org.eclipse.milo.opcua.stack.core.OpcUaDataType;
import org.eclipse.milo.opcua.stack.core.StatusCodes;
import org.eclipse.milo.opcua.stack.core.UaException;
import org.eclipse.milo.opcua.stack.core.UaSerializationException;
import org.eclipse.milo.opcua.stack.core.types.builtin.ByteString;
import org.eclipse.milo.opcua.stack.core.types.builtin.DataValue;
import org.eclipse.milo.opcua.stack.core.types.builtin.DateTime;
import org.eclipse.milo.opcua.stack.core.types.builtin.ExtensionObject;
import org.eclipse.milo.opcua.stack.core.types.builtin.NodeId;
import org.eclipse.milo.opcua.stack.core.types.builtin.QualifiedName;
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
      new Shape(TSDataType.UNKNOWN, Reading.Defect.UNSUPPORTED);
  private static final Shape ANY = new Shape(TSDataType.UNKNOWN, null);
  private static final int REFERENCES_PER_NODE = 1_000;
  private static final int NODES_PER_REQUEST = 50;
  private static final int REFERENCES_MAX = 100_000;
  private static final int SUPERTYPES_MAX = 16;
  private static final int UNIT_CHARS_MAX = 100;

  private final Connection connection;
  private final Map<NodeId, Shape> dataTypes = new ConcurrentHashMap<>();
  private volatile NamespaceTable namespaces = new NamespaceTable();

  MiloAddressSpace(Connection connection) {
    this.connection = connection;
    for (OpcUaDataType builtIn : OpcUaDataType.values()) {
      TSDataType type = Values.seriesType(builtIn);
      dataTypes.put(
          new NodeId(0, builtIn.getTypeId()), type == null ? UNSUPPORTED : new Shape(type, null));
    }
    dataTypes.put(new NodeId(0, OpcUaDataType.Variant.getTypeId()), ANY);
    dataTypes.put(ENUMERATION, new Shape(TSDataType.INT32, null));
  }

  @Override
  public List<List<Child>> children(List<String> nodeIds) throws ServerException {
    List<List<Child>> children = new ArrayList<>();
    int room = REFERENCES_MAX;
    for (int from = 0; from < nodeIds.size(); from += NODES_PER_REQUEST) {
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
        children.add(
            result.getStatusCode().value() == StatusCodes.Bad_NoContinuationPoints
                ? List.of()
                : follow(result, room));
        room -= children.get(children.size() - 1).size();
      }
      // A server has few continuation points. They are free again now.
      for (int i = 0; i < nodes.size(); i++) {
        if (results.get(i).getStatusCode().value() == StatusCodes.Bad_NoContinuationPoints) {
          children.set(from + i, follow(browse(List.of(nodes.get(i))).get(0), room));
          room -= children.get(from + i).size();
        }
      }
    }
    return children;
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
    return connection.inParts(
        nodes,
        part ->
            connection
                .call(
                    new BrowseRequest(
                        connection.header(Connection.BULK_TIMEOUT_MS),
                        view,
                        uint(REFERENCES_PER_NODE),
                        part.toArray(BrowseDescription[]::new)),
                    BrowseResponse.class)
                .getResults());
  }

  private List<Child> follow(BrowseResult first, int room) throws ServerException {
    List<Child> children = new ArrayList<>();
    BrowseResult page = first;
    for (int pages = 0; children.size() + pages <= room; pages++) {
      if (page.getStatusCode().isBad() && !NO_CHILDREN.contains(page.getStatusCode().value())) {
        throw Failures.of(
            connection.getEndpoint().getEndpointUrl(), new UaException(page.getStatusCode()));
      }
      for (ReferenceDescription reference : Values.list(page.getReferences())) {
        if (!EVENT_REFERENCES.contains(reference.getReferenceTypeId())) {
          target(reference)
              .ifPresent(
                  id ->
                      children.add(
                          new Child(
                              id.toParseableString(),
                              Objects.toString(reference.getBrowseName().name(), ""),
                              reference.getNodeClass() == NodeClass.Variable,
                              reference.getReferenceTypeId().equals(HAS_PROPERTY))));
        }
      }
      if (page.getContinuationPoint().isNullOrEmpty()) {
        return children;
      }
      page =
          connection
              .inParts(
                  List.of(page.getContinuationPoint()),
                  part ->
                      connection
                          .call(
                              new BrowseNextRequest(
                                  connection.header(Connection.BULK_TIMEOUT_MS),
                                  false,
                                  part.toArray(ByteString[]::new)),
                              BrowseNextResponse.class)
                          .getResults())
              .get(0);
    }
    throw new ServerException(
        ServerException.Kind.REFUSED,
        "the selected folders have more than " + REFERENCES_MAX + " nodes. Select fewer");
  }

  /** Is empty for a node of another server. */
  private Optional<NodeId> target(ReferenceDescription reference) {
    return reference.getNodeId().toNodeId(namespaces);
  }

  @Override
  public List<Shape> shapes(List<String> nodeIds) throws ServerException {
    List<DataValue> types = read(nodeIds, AttributeId.DataType);
    List<DataValue> ranks = read(nodeIds, AttributeId.ValueRank);
    List<Shape> shapes = new ArrayList<>();
    for (int i = 0; i < nodeIds.size(); i++) {
      if (ranks.get(i).value().value() instanceof Integer rank && rank >= 0) {
        shapes.add(new Shape(TSDataType.UNKNOWN, Reading.Defect.ARRAY));
      } else {
        shapes.add(types.get(i).value().value() instanceof NodeId type ? shapeOf(type, 0) : ANY);
      }
    }
    return shapes;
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
  public int answerBytes(String nodeId) throws ServerException {
    DataValue value = read(List.of(nodeId), AttributeId.Value).get(0);
    return Values.reading(0, value).defect() == Reading.Defect.TOO_LARGE
        ? Codecs.MESSAGE_BYTES_MAX
        : connection.lastMessageBytes();
  }

  private List<DataValue> read(List<String> nodeIds, AttributeId attribute) throws ServerException {
    return connection.inParts(
        nodeIds, part -> read(part, attribute, Connection.BULK_TIMEOUT_MS).getResults());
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
    namespaces = new NamespaceTable(names.stream().skip(1).toArray(String[]::new));
    long startTime =
        values.get(0).value().value() instanceof DateTime time ? Values.ticks(time) : Ticks.NONE;
    return new ServerSession.Status(
        new Subscription.Host(connection.getEndpoint().getEndpointUrl(), startTime, names),
        Values.timeOf(response));
  }
}
