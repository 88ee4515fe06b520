package io.sluice.opcua.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.milo.opcua.sdk.core.Reference;
import org.eclipse.milo.opcua.sdk.server.ManagedNamespaceWithLifecycle;
import org.eclipse.milo.opcua.sdk.server.OpcUaServer;
import org.eclipse.milo.opcua.sdk.server.items.DataItem;
import org.eclipse.milo.opcua.sdk.server.items.MonitoredItem;
import org.eclipse.milo.opcua.sdk.server.model.variables.BaseAnalogType;
import org.eclipse.milo.opcua.sdk.server.nodes.UaFolderNode;
import org.eclipse.milo.opcua.sdk.server.nodes.UaVariableNode;
import org.eclipse.milo.opcua.stack.core.NodeIds;
import org.eclipse.milo.opcua.stack.core.types.builtin.DataValue;
import org.eclipse.milo.opcua.stack.core.types.builtin.DateTime;
import org.eclipse.milo.opcua.stack.core.types.builtin.LocalizedText;
import org.eclipse.milo.opcua.stack.core.types.builtin.NodeId;
import org.eclipse.milo.opcua.stack.core.types.builtin.StatusCode;
import org.eclipse.milo.opcua.stack.core.types.builtin.Variant;
import org.eclipse.milo.opcua.stack.core.types.structured.EUInformation;

/**
 * The objects and variables of the simulator. Every change is reported, whatever the sampling
 * interval.
 */
final class Machines extends ManagedNamespaceWithLifecycle {
  private static final Pattern SPACES = Pattern.compile("\\s+");
  private static final Pattern FIELD = Pattern.compile("(\\w+)(?:\\[(.+)])?=(.+)");
  private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");
  private static final Pattern DECIMAL = Pattern.compile("-?\\d+\\.\\d+([eE]-?\\d+)?");

  private final Map<String, UaFolderNode> folders = new HashMap<>();
  private final Map<NodeId, UaVariableNode> variables = new HashMap<>();
  private final Map<NodeId, List<DataItem>> items = new HashMap<>();

  Machines(OpcUaServer server) {
    super(server, "urn:sluice:simulator");
  }

  /** Applies a line such as {@code Press Force[kN]=12.5 Strokes=17}, and creates what is new. */
  synchronized void apply(String line) {
    List<String> words = SPACES.splitAsStream(line.strip()).toList();
    DateTime now = DateTime.now();
    for (String word : words.subList(1, words.size())) {
      Matcher field = FIELD.matcher(word);
      if (!field.matches()) {
        throw new IllegalArgumentException(
            "'" + word + "' is neither NAME=VALUE nor NAME[UNIT]=VALUE");
      }
      var value = new DataValue(new Variant(parse(field.group(3))), StatusCode.GOOD, now, now);
      NodeId id = newNodeId(words.get(0) + " " + field.group(1));
      variables
          .computeIfAbsent(id, first -> addVariable(id, words.get(0), field, value))
          .setValue(value);
      items.getOrDefault(id, List.of()).forEach(item -> item.setValue(value));
    }
  }

  private static Object parse(String text) {
    if (INTEGER.matcher(text).matches()) {
      return Long.valueOf(text);
    } else if (DECIMAL.matcher(text).matches()) {
      return Double.valueOf(text);
    }
    return text.equals("true") || text.equals("false") ? Boolean.valueOf(text) : text;
  }

  private UaVariableNode addVariable(NodeId id, String folder, Matcher field, DataValue value) {
    UaVariableNode variable =
        new UaVariableNode.UaVariableNodeBuilder(getNodeContext())
            .setNodeId(id)
            .setBrowseName(newQualifiedName(field.group(1)))
            .setDisplayName(LocalizedText.english(field.group(1)))
            .setDataType(value.value().getDataType().orElseThrow().getNodeId())
            .setTypeDefinition(NodeIds.BaseDataVariableType)
            .buildAndAdd();
    if (field.group(2) != null) {
      variable.setProperty(
          BaseAnalogType.ENGINEERING_UNITS,
          new EUInformation(
              null, -1, LocalizedText.english(field.group(2)), LocalizedText.NULL_VALUE));
    }
    folders.computeIfAbsent(folder, this::addFolder).addOrganizes(variable);
    return variable;
  }

  private UaFolderNode addFolder(String name) {
    var folder =
        new UaFolderNode(
            getNodeContext(), newNodeId(name), newQualifiedName(name), LocalizedText.english(name));
    getNodeManager().addNode(folder);
    folder.addReference(
        new Reference(
            folder.getNodeId(),
            NodeIds.Organizes,
            NodeIds.ObjectsFolder.expanded(),
            Reference.Direction.INVERSE));
    return folder;
  }

  @Override
  public synchronized void onDataItemsCreated(List<DataItem> created) {
    for (DataItem item : created) {
      NodeId id = item.getReadValueId().getNodeId();
      items.computeIfAbsent(id, first -> new ArrayList<>()).add(item);
      Optional.ofNullable(variables.get(id))
          .ifPresent(variable -> item.setValue(variable.getValue()));
    }
  }

  @Override
  public synchronized void onDataItemsDeleted(List<DataItem> deleted) {
    deleted.forEach(item -> items.get(item.getReadValueId().getNodeId()).remove(item));
  }

  @Override
  public void onDataItemsModified(List<DataItem> modified) {}

  @Override
  public void onMonitoringModeChanged(List<MonitoredItem> changed) {}
}
