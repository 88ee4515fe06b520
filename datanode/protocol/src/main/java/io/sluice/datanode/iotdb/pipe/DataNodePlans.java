package io.sluice.datanode.iotdb.pipe;

import static io.sluice.datanode.iotdb.pipe.WireReader.malformed;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.iotdb.pipe.SchemaChanges.NewSeries;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.sql.statement.SeriesStatement.Alteration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;

/** Decodes and applies one plan node of a DataNode: a deletion of points, or a schema change. */
final class DataNodePlans {
  private static final short CREATE_SERIES = 19;
  private static final short ALTER_SERIES = 21;
  private static final short CREATE_ALIGNED_SERIES = 22;
  private static final short CREATE_SERIES_OF_DEVICES = 39;
  private static final short DELETE_DATA = 44;
  private static final short AUTO_CREATE_SERIES = 52;
  private static final short ACTIVATE_TEMPLATE = 53;
  private static final short AUTO_ACTIVATE_TEMPLATES = 68;
  private static final short AUTO_CREATE_SERIES_OF_DEVICES = 69;
  private static final short ACTIVATE_TEMPLATES = 72;
  private static final short CREATE_VIEW = 73;
  private static final short ALTER_VIEW = 78;
  private static final short FIRST_TABLE_NODE = 900;

  /** Precedes the kind of an alteration if the series is a view. */
  private static final byte OF_VIEW = -1;

  private final WireReader in;
  private final SchemaChanges schema;

  /** The tags and attributes of the group of series that is being read. */
  private int groupEntries;

  @FunctionalInterface
  private interface Element<T> {
    T read() throws StatusException;
  }

  DataNodePlans(WireReader in, SchemaChanges schema) {
    this.in = in;
    this.schema = schema;
  }

  void apply() throws StatusException {
    short type = in.readShort();
    switch (type) {
      case DELETE_DATA -> deleteData();
      case CREATE_SERIES -> createSeries();
      case CREATE_ALIGNED_SERIES -> schema.create(in.readString(), true, readGroup());
      case CREATE_SERIES_OF_DEVICES -> {
        for (int left = in.readCount(); left > 0; left--) {
          schema.create(PathDecoder.read(in), false, readGroup());
        }
      }
      case AUTO_CREATE_SERIES -> {
        String device = PathDecoder.read(in);
        List<NewSeries> group = readGroup();
        schema.create(device, in.readBoolean(), group);
      }
      case AUTO_CREATE_SERIES_OF_DEVICES -> {
        for (int left = in.readCount(); left > 0; left--) {
          schema.create(PathDecoder.read(in), in.readBoolean(), readGroup());
        }
      }
      case ALTER_SERIES -> alterSeries();
      case ACTIVATE_TEMPLATE, ACTIVATE_TEMPLATES, AUTO_ACTIVATE_TEMPLATES ->
          schema.skip(SchemaChanges.TEMPLATES);
      case CREATE_VIEW, ALTER_VIEW -> schema.skip(SchemaChanges.VIEWS);
      default ->
          throw type >= FIRST_TABLE_NODE
              ? WireReader.tableModel()
              : malformed("plan node " + type + " is unknown");
    }
  }

  private void deleteData() throws StatusException {
    List<String> patterns = readList(in.readListSize(), () -> PathDecoder.read(in));
    TimeRange times = new TimeRange(in.readLong(), in.readLong());
    in.readNullableString(); // the ID of the node
    in.skip(Integer.BYTES); // the number of its children
    in.requireEnd();
    schema.deleteData(patterns, times);
  }

  private void createSeries() throws StatusException {
    List<String> nodes = LegalPath.pattern(in.readString()).nodes();
    int last = nodes.size() - 1;
    Column column = new Column(nodes.get(last), in.readType(), in.readByte(), in.readByte());
    String alias = in.readBoolean() ? in.readString() : null;
    readOptionalMap(); // Lossy compression, which the sender has applied already.
    NewSeries series = new NewSeries(column, alias, readOptionalMap(), readOptionalMap());
    schema.create(String.join(".", nodes.subList(0, last)), false, List.of(series));
  }

  /** Reads the series of one device, which come as parallel lists. */
  private List<NewSeries> readGroup() throws StatusException {
    int size = in.readListSize();
    groupEntries = 0;
    List<String> names = readList(size, in::readString);
    List<TSDataType> types = readList(size, in::readType);
    byte[] encodings = in.readArray(size);
    byte[] compressions = in.readArray(size);
    List<String> aliases = readOptionalList(size, in::readNullableString, null);
    List<Map<String, String>> tags = readOptionalList(size, this::readGroupMap, Map.of());
    List<Map<String, String>> attributes = readOptionalList(size, this::readGroupMap, Map.of());
    List<NewSeries> group = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      Column column = new Column(names.get(i), types.get(i), encodings[i], compressions[i]);
      group.add(new NewSeries(column, aliases.get(i), tags.get(i), attributes.get(i)));
    }
    return group;
  }

  private Map<String, String> readGroupMap() throws StatusException {
    Map<String, String> map = in.readMap();
    groupEntries += map.size();
    if (groupEntries > WireReader.ELEMENTS_MAX) {
      throw malformed("a plan has more than " + WireReader.ELEMENTS_MAX + " tags for one device");
    }
    return map;
  }

  private void alterSeries() throws StatusException {
    String path = in.readString();
    byte kind = in.readByte();
    if (kind == OF_VIEW) {
      schema.skip(SchemaChanges.VIEWS);
      return;
    }
    String alias = in.readBoolean() ? in.readString() : null;
    Map<String, String> entries = readOptionalMap();
    // An addition becomes an upsert, so that it can be repeated.
    Alteration alteration =
        switch (kind) {
          case 0 -> rename(entries);
          case 1 -> new Alteration.SetValues(entries);
          case 2 -> new Alteration.Drop(List.copyOf(entries.keySet()));
          case 3 -> new Alteration.Upsert(null, entries, Map.of());
          case 4 -> new Alteration.Upsert(null, Map.of(), entries);
          case 5 -> new Alteration.Upsert(alias, readOptionalMap(), readOptionalMap());
          default -> throw SchemaChanges.typeCannotChange();
        };
    schema.alter(path, alteration);
  }

  private static Alteration rename(Map<String, String> entries) throws StatusException {
    if (entries.size() != 1) {
      throw malformed("a renaming needs one pair of keys");
    }
    Map.Entry<String, String> keys = entries.entrySet().iterator().next();
    return new Alteration.Rename(keys.getKey(), keys.getValue());
  }

  /** The byte before it is -1 for null, 0 for empty, and 1 if entries follow. */
  private Map<String, String> readOptionalMap() throws StatusException {
    return in.readByte() == 1 ? in.readMap() : Map.of();
  }

  private <T> List<T> readOptionalList(int size, Element<T> element, T absent)
      throws StatusException {
    return in.readByte() == 1 ? readList(size, element) : Collections.nCopies(size, absent);
  }

  private static <T> List<T> readList(int size, Element<T> element) throws StatusException {
    List<T> list = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      list.add(element.read());
    }
    return list;
  }
}
