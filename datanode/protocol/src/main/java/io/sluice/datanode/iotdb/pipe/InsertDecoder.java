package io.sluice.datanode.iotdb.pipe;

import static io.sluice.datanode.iotdb.pipe.WireReader.malformed;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.Tablet;
import java.nio.ByteBuffer;

/** Decodes the requests that carry points: plan nodes, WAL entries, raw tablets and batches. */
final class InsertDecoder {
  private static final short INSERT_TABLET = 13;
  private static final short INSERT_ROW = 14;
  private static final short INSERT_ROWS = 15;
  private static final short INSERT_ROWS_OF_ONE_DEVICE = 16;
  private static final short INSERT_TABLETS = 17;
  private static final short FIRST_TABLE_NODE = 2000;

  private final WireReader in;
  private final Writes out;

  /** Whether each element is followed by its database, as in the request types of 2.x. */
  private final boolean withDatabases;

  /** Whether the columns of raw tablets have a category, as in the TsFile library of 2.x. */
  private final boolean withCategories;

  private InsertDecoder(Request request, boolean withCategories, Writes out) {
    this.in = request.reader();
    this.out = out;
    this.withDatabases = isOfVersion2(request);
    this.withCategories = withCategories;
  }

  private static boolean isOfVersion2(Request request) {
    return request.type() >= Request.INSERT_NODE_V2;
  }

  /**
   * Passes on nothing unless the whole request is well-formed and belongs to the tree model. It is
   * read twice for that, so that its rows need not be held in memory all at once.
   */
  static void decode(Request request, Writes out) throws StatusException {
    new InsertDecoder(request, hasCategories(request), out).read(request.type());
  }

  /** Validates the request. Version 2.x can also send the request types of 1.3. */
  private static boolean hasCategories(Request request) throws StatusException {
    boolean expected = isOfVersion2(request);
    try {
      new InsertDecoder(request, expected, Writes.DISCARDED).read(request.type());
      return expected;
    } catch (StatusException first) {
      if (expected || first.code() == StatusCode.UNSUPPORTED) {
        throw first;
      }
      try {
        new InsertDecoder(request, true, Writes.DISCARDED).read(request.type());
        return true;
      } catch (StatusException second) {
        first.addSuppressed(second);
        throw first;
      }
    }
  }

  private void read(short type) throws StatusException {
    switch (type) {
      case Request.INSERT_NODE, Request.INSERT_NODE_V2 -> readPlanNode();
      case Request.RAW_TABLET, Request.RAW_TABLET_V2 -> readRawTablet();
      case Request.WAL_ENTRY -> readWalEntry(in.readRest());
      case Request.WAL_ENTRY_V2 -> readWalEntry(in.readBinary());
      default -> readBatch();
    }
    in.requireEnd();
  }

  private void readBatch() throws StatusException {
    for (int left = in.readCount(); left > 0; left--) {
      readWalEntry(in.readBinary());
    }
    for (int left = in.readCount(); left > 0; left--) {
      readPlanNode();
    }
    for (int left = in.readCount(); left > 0; left--) {
      readRawTablet();
    }
  }

  private void readRawTablet() throws StatusException {
    Tablet tablet = TabletDecoder.readRaw(in, withCategories);
    readDatabase();
    add(tablet);
  }

  private void readPlanNode() throws StatusException {
    short type = in.readShort();
    switch (type) {
      case INSERT_TABLET -> add(TabletDecoder.readPlanNode(in));
      case INSERT_ROW -> readPlanRow(null);
      case INSERT_ROWS -> readPlanRows(null);
      case INSERT_ROWS_OF_ONE_DEVICE -> readPlanRows(in.readString());
      case INSERT_TABLETS -> {
        int count = in.readCount();
        for (int i = 0; i < count; i++) {
          add(TabletDecoder.readPlanNode(in));
        }
        skipIndexes(count);
      }
      default -> throw unknown(type);
    }
    in.readNullableString(); // the ID of the node
    if (in.readInt() != 0) {
      throw malformed("an insert node has children");
    }
    readDatabase();
  }

  /** Reads rows of the given device, or rows that name their devices if it is null. */
  private void readPlanRows(String device) throws StatusException {
    int count = in.readCount();
    for (int i = 0; i < count; i++) {
      readPlanRow(device);
    }
    skipIndexes(count);
  }

  private void readPlanRow(String device) throws StatusException {
    long time = in.readLong();
    RowDecoder.readPlanNode(in, device == null ? in.readString() : device, time, out);
  }

  /** Skips the positions that the elements had in the client's statement. */
  private void skipIndexes(int count) throws StatusException {
    in.skip((long) count * Integer.BYTES);
  }

  private void readWalEntry(ByteBuffer bytes) throws StatusException {
    WireReader entry = new WireReader(bytes);
    entry.skip(Byte.BYTES + Long.BYTES); // the kind of entry and its memtable
    short type = entry.readShort();
    entry.skip(Long.BYTES); // the index in the consensus log
    switch (type) {
      case INSERT_TABLET -> add(TabletDecoder.readWalEntry(entry));
      case INSERT_ROW -> RowDecoder.readWalEntry(entry, out);
      case INSERT_ROWS -> {
        for (int left = entry.readCount(); left > 0; left--) {
          RowDecoder.readWalEntry(entry, out);
        }
      }
      default -> throw unknown(type);
    }
    entry.requireEnd();
    readDatabase();
  }

  private void readDatabase() throws StatusException {
    if (withDatabases) {
      WireReader.requireTreeModel(in.readNullableString());
    }
  }

  private void add(Tablet tablet) throws StatusException {
    if (tablet.rows() > 0 && !tablet.types().isEmpty()) {
      out.add(tablet);
    }
  }

  private static StatusException unknown(short type) {
    return type >= FIRST_TABLE_NODE
        ? WireReader.tableModel()
        : malformed("plan node " + type + " is no insertion");
  }
}
