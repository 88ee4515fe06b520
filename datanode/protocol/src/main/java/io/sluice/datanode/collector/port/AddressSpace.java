package io.sluice.datanode.collector.port;

import io.sluice.datanode.collector.core.Reading;
import java.util.List;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/** The nodes of a server. Each method returns one result for each node, in order. Thread-safe. */
public interface AddressSpace {
  String OBJECTS_ID = "i=85";

  /** The objects Server and Aliases, which describe the server itself. */
  Set<String> STANDARD_IDS = Set.of("i=2253", "i=23470");

  /** An object or a variable. A property is a variable that describes its parent. */
  record Child(String nodeId, String name, boolean isVariable, boolean isProperty) {}

  /**
   * What can be stored of a variable.
   *
   * @param type UNKNOWN if each value has its own
   * @param defect null for none
   */
  record Shape(TSDataType type, Reading.Defect defect) {}

  List<List<Child>> children(List<String> nodeIds) throws ServerException;

  List<Shape> shapes(List<String> nodeIds) throws ServerException;

  /** Reads EngineeringUnits properties. A text is empty if there is no unit. */
  List<String> units(List<String> nodeIds) throws ServerException;

  /** Reads a value, and returns the size of the answer. No other request may be under way. */
  int answerBytes(String nodeId) throws ServerException;
}
