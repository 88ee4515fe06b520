package io.sluice.datanode.iotdb.pipe;

import static io.sluice.datanode.iotdb.pipe.WireReader.malformed;

import io.sluice.common.status.StatusException;
import java.util.List;
import org.apache.thrift.protocol.TType;

/**
 * Decodes and applies one plan of a ConfigNode. A plan is skipped only if it is known to neither
 * carry nor delete points.
 */
final class ConfigNodePlans {
  private static final short CREATE_DATABASE = 200;
  private static final short SET_TTL = 201;
  private static final short DELETE_DATABASE = 206;
  private static final short ALTER_DATABASE = 210;
  private static final short UNSET_TEMPLATE = 1701;
  private static final short DELETE_SERIES = 1702;
  private static final short DELETE_VIEWS = 1703;
  private static final short DEACTIVATE_TEMPLATE = 1704;
  private static final short SET_TTL_BY_PIPE = 1705;
  private static final short CREATE_TABLE = 1706;
  private static final short DELETE_TABLE_DEVICES = 1707;
  private static final short ALTER_ENCODING = 1708;
  private static final short ALTER_TYPE = 1709;

  private final WireReader in;
  private final SchemaChanges schema;

  ConfigNodePlans(WireReader in, SchemaChanges schema) {
    this.in = in;
    this.schema = schema;
  }

  void apply() throws StatusException {
    short type = in.readShort();
    switch (type) {
      case CREATE_DATABASE -> schema.createDatabase(readDatabaseSchema());
      case DELETE_DATABASE -> schema.deleteDatabase(readDatabase());
      case DELETE_SERIES ->
          schema.deleteSeries(PathDecoder.readTree(new WireReader(in.readBinary())));
      case DEACTIVATE_TEMPLATE -> schema.deleteSeries(readTemplateSeries());
      case SET_TTL, SET_TTL_BY_PIPE -> schema.skip("TTLs");
      case ALTER_DATABASE, ALTER_ENCODING -> schema.skip("storage settings");
      case UNSET_TEMPLATE -> schema.skip(SchemaChanges.TEMPLATES);
      case DELETE_VIEWS -> schema.skip(SchemaChanges.VIEWS);
      case CREATE_TABLE, DELETE_TABLE_DEVICES -> throw WireReader.tableModel();
      case ALTER_TYPE -> throw SchemaChanges.typeCannotChange();
      default -> applyByRange(type);
    }
  }

  /** IoTDB numbers its plans by topic. */
  private void applyByRange(short type) throws StatusException {
    if ((type >= 600 && type < 700) || (type >= 2100 && type < 2200)) {
      schema.skip("users, roles and privileges");
    } else if (type >= 800 && type < 850) {
      schema.skip(SchemaChanges.TEMPLATES);
    } else if (type >= 850 && type < 900) {
      throw WireReader.tableModel();
    } else {
      throw malformed("plan " + type + " is unknown");
    }
  }

  /** Reads the name, which is the first field of a struct in binary Thrift. */
  private String readDatabaseSchema() throws StatusException {
    if (in.readByte() != TType.STRING || in.readShort() != 1) {
      throw malformed("a database has no name");
    }
    return readDatabase();
  }

  private String readDatabase() throws StatusException {
    String name = in.readString();
    WireReader.requireTreeModel(name);
    return name;
  }

  /** Reads patterns of devices with their templates, and returns the patterns of their series. */
  private List<String> readTemplateSeries() throws StatusException {
    PathDecoder.Patterns series = new PathDecoder.Patterns();
    for (int patterns = in.readCount(); patterns > 0; patterns--) {
      String devices = PathDecoder.read(in);
      for (int templates = in.readCount(); templates > 0; templates--) {
        in.readInt(); // ID
        in.readString(); // name
        in.readBoolean(); // alignment
        for (int measurements = in.readCount(); measurements > 0; measurements--) {
          series.add(devices + "." + in.readString());
          in.skip(1); // kind of schema
          in.readString(); // the measurement again
          in.skip(3); // type, encoding and compression
        }
      }
    }
    in.requireEnd();
    return series.list();
  }
}
