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

  /**
   * An object or a variable. A property is a variable that describes its parent.
   *
   * @param namespace the URI that qualifies its name
   */
  record Child(
      String nodeId, String name, String namespace, boolean isVariable, boolean isProperty) {}

  /**
   * Some nodes, or the reason why the server cannot name them at present, which is null if it can.
   */
  record Listing(List<Child> nodes, String failure) {
    public static Listing of(List<Child> nodes) {
      return new Listing(nodes, null);
    }

    public static Listing failed(String failure) {
      return new Listing(List.of(), failure);
    }
  }

  /**
   * What can be stored of a variable.
   *
   * @param type UNKNOWN if each value has its own
   * @param defect null for none
   * @param isNumber whether a deadband can apply
   */
  record Shape(TSDataType type, Reading.Defect defect, boolean isNumber, boolean isArray) {}

  /** The size of the answer with a value, and the defect of that, which is null for none. */
  record Probe(int answerBytes, Reading.Defect defect) {}

  /** Returns the URIs of the namespaces by index, as of the session's latest status. */
  List<String> namespaces();

  /** Returns fewer listings if these have many nodes, but at least one. */
  List<Listing> children(List<String> nodeIds) throws ServerException;

  /** Lists each node itself, or nothing if it does not exist. */
  List<Listing> describe(List<String> nodeIds) throws ServerException;

  List<Shape> shapes(List<String> nodeIds) throws ServerException;

  /** Reads EngineeringUnits properties. A text is empty if there is no unit. */
  List<String> units(List<String> nodeIds) throws ServerException;

  /** Reads a value. No other request may be under way. */
  Probe probe(String nodeId) throws ServerException;
}
