package io.sluice.datanode.iotdb.pipe;

import static io.sluice.datanode.iotdb.pipe.WireReader.malformed;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.iotdb.pipe.FileRequests.Seal;
import io.sluice.datanode.iotdb.pipe.FileRequests.SentFile;
import io.sluice.datanode.iotdb.pipe.SchemaChanges.NewSeries;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.sync.receiver.staging.IncomingFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates the series that a sender had before its pipe began. They come as the snapshot of a schema
 * region: a tree in pre-order, and a file of tags and attributes. The sender does not apply the
 * pipe's paths to it, so that is done here.
 */
final class SchemaSnapshot {
  private static final byte INTERNAL = 0;
  private static final byte DATABASE = 1;
  private static final byte MEASUREMENT = 2;
  private static final byte DEVICE = 3;
  private static final byte DATABASE_AND_DEVICE = 4;
  private static final byte VIEW = 5;
  private static final byte TABLE_DEVICE = 6;

  /** The number of the plan node that creates a series, if the pipe includes it. */
  private static final String CREATE_SERIES = "19";

  /** IoTDB's default for tag_attribute_total_size. It matters only for larger entries. */
  private static final int TAG_BLOCK_BYTES = 700;

  private static final int TAG_BLOCKS_MAX = 256;
  private static final int GROUP_SERIES_MAX = 1_000;
  private static final int GROUP_TAG_BYTES_MAX = 1 << 20;
  private static final int PATH_CHARS_MAX = 1 << 16;
  private static final Pattern WITH_EXCLUSION =
      Pattern.compile("INCLUSION\\((.*?)\\), EXCLUSION\\((.*)\\)");

  private final WireReader tree;
  private final ByteBuffer tags;
  private final SchemaChanges schema;
  private final List<PathPattern> included;
  private final List<PathPattern> excluded;

  /** The series of one device that have been read and not yet created. */
  private final List<NewSeries> group = new ArrayList<>();

  private long groupTagBytes;

  SchemaSnapshot(ByteBuffer tree, ByteBuffer tags, String paths, SchemaChanges schema)
      throws StatusException {
    this.tree = new WireReader(tree);
    this.tags = tags;
    this.schema = schema;
    if (paths.length() > PATH_CHARS_MAX) {
      throw malformed("the paths of the pipe are too long");
    }
    Matcher parts = WITH_EXCLUSION.matcher(paths);
    boolean excludes = parts.matches();
    this.included = patterns(excludes ? parts.group(1) : paths.isEmpty() ? "root.**" : paths);
    this.excluded = excludes ? patterns(parts.group(2)) : List.of();
  }

  static void apply(Seal seal, IncomingFiles files, SchemaChanges schema)
      throws StatusException, IOException {
    seal.requireComplete(files);
    Map<String, String> parameters = seal.parameters();
    String database = parameters.getOrDefault("Database", "");
    WireReader.requireTreeModel(database);
    if (("," + parameters.getOrDefault("Type", "") + ",").contains("," + CREATE_SERIES + ",")) {
      String paths = parameters.getOrDefault("PathPattern", "");
      new SchemaSnapshot(map(seal, 0, files), map(seal, 1, files), paths, schema).apply(database);
    }
  }

  private static ByteBuffer map(Seal seal, int index, IncomingFiles files) throws IOException {
    SentFile sent = index < seal.files().size() ? seal.files().get(index) : null;
    if (sent == null || !sent.hasContent()) {
      return ByteBuffer.allocate(0);
    }
    if (sent.lengthBytes() > Integer.MAX_VALUE) {
      throw new IOException("the schema snapshot " + sent.name() + " is larger than 2 GB");
    }
    try (FileChannel file = FileChannel.open(files.path(sent.name()))) {
      return file.map(FileChannel.MapMode.READ_ONLY, 0, sent.lengthBytes());
    }
  }

  /** Splits at the commas outside back-quotes. */
  private static List<PathPattern> patterns(String text) throws StatusException {
    List<PathPattern> patterns = new ArrayList<>();
    boolean quoted = false;
    int start = 0;
    for (int i = 0; i <= text.length(); i++) {
      if (i == text.length() || (text.charAt(i) == ',' && !quoted)) {
        patterns.add(LegalPath.pattern(text.substring(start, i).strip()));
        start = i + 1;
      } else if (text.charAt(i) == '`') {
        quoted = !quoted;
      }
    }
    return patterns;
  }

  void apply(String database) throws StatusException {
    tree.skip(1); // version
    byte kind = tree.readByte();
    int children = tree.readCount();
    tree.readString(); // the last node of the database
    readBranch(kind, LegalPath.of(database), children, 0);
    tree.requireEnd();
  }

  /** Reads what follows the name of a node that has children. */
  private void readBranch(byte kind, String path, int children, int depth) throws StatusException {
    if (depth == PathDecoder.DEPTH_MAX || path.length() > PATH_CHARS_MAX) {
      throw malformed("a path of the schema is too long");
    }
    tree.skip(Integer.BYTES + 1); // the template, and whether it is active
    boolean aligned =
        switch (kind) {
          case INTERNAL, DATABASE -> false;
          case DEVICE, DATABASE_AND_DEVICE -> tree.readByte() == 1;
          case TABLE_DEVICE -> throw WireReader.tableModel();
          default -> throw malformed("kind " + kind + " of schema node is unknown");
        };
    for (int i = 0; i < children; i++) {
      byte childKind = tree.readByte();
      if (childKind == MEASUREMENT) {
        readSeries(path);
      } else if (childKind == VIEW) {
        throw new StatusException(
            StatusCode.UNSUPPORTED,
            ("Sluice cannot read the sender's schema because %s has a view. Create the pipe with"
                    + " 'inclusion'='data'.")
                .formatted(path));
      } else {
        createGroup(path, aligned);
        int grandchildren = tree.readCount();
        readBranch(childKind, path + "." + tree.readString(), grandchildren, depth + 1);
      }
      if (group.size() == GROUP_SERIES_MAX || groupTagBytes > GROUP_TAG_BYTES_MAX) {
        createGroup(path, aligned);
      }
    }
    createGroup(path, aligned);
  }

  private void createGroup(String device, boolean aligned) throws StatusException {
    if (!group.isEmpty()) {
      schema.create(device, aligned, group);
      group.clear();
      groupTagBytes = 0;
    }
  }

  private void readSeries(String device) throws StatusException {
    tree.readString(); // the measurement, which its schema repeats
    Column column = Column.read(tree);
    String alias = tree.readNullableString();
    long tagOffset = tree.readLong();
    boolean beingDeleted = tree.readBoolean();
    String path = LegalPath.of(device + "." + column.name());
    if (beingDeleted || !matches(included, path) || matches(excluded, path)) {
      return;
    }
    if (tagOffset < 0) {
      group.add(new NewSeries(column, alias, Map.of(), Map.of()));
    } else {
      WireReader entry = tagEntry(tagOffset);
      group.add(new NewSeries(column, alias, entry.readMap(), entry.readMap()));
      groupTagBytes += entry.position();
    }
  }

  private static boolean matches(List<PathPattern> patterns, String path) {
    return patterns.stream().anyMatch(pattern -> pattern.matches(path));
  }

  /**
   * Returns a reader at the tags of a series. An entry that exceeds a block begins with the negated
   * number of its blocks and the offsets of the further ones.
   */
  private WireReader tagEntry(long offset) throws StatusException {
    int blocks = -tagsFrom(offset).readInt();
    if (blocks <= 1) {
      return tagsFrom(offset);
    }
    if (blocks > TAG_BLOCKS_MAX) {
      throw malformed("the tags of a series are too large");
    }
    ByteBuffer joined = ByteBuffer.allocate(blocks * TAG_BLOCK_BYTES);
    joined.put(tagsFrom(offset).readBytes(TAG_BLOCK_BYTES));
    for (int i = 1; i < blocks; i++) {
      long next = joined.getLong(Integer.BYTES + (i - 1) * Long.BYTES);
      joined.put(tagsFrom(next).readBytes(TAG_BLOCK_BYTES));
    }
    return new WireReader(joined.position(Integer.BYTES + (blocks - 1) * Long.BYTES));
  }

  private WireReader tagsFrom(long offset) throws StatusException {
    WireReader all = new WireReader(tags);
    all.skip(offset);
    return new WireReader(all.readRest());
  }
}
