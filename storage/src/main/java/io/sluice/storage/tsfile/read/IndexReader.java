package io.sluice.storage.tsfile.read;

import java.io.IOException;
import java.util.Set;
import org.apache.tsfile.file.IMetadataIndexEntry;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.file.metadata.MetadataIndexNode;
import org.apache.tsfile.file.metadata.enums.MetadataIndexNodeType;
import org.apache.tsfile.read.TsFileSequenceReader;
import org.apache.tsfile.utils.Pair;

/** The library's reader of a file's index, which can also measure the part of one device. */
final class IndexReader extends TsFileSequenceReader {
  /** In an index up to this size, measuring a device is not worth further reads. */
  private static final int SMALL_BYTES_MAX = 1 << 20;

  private final long rootOffset;

  IndexReader(ChannelInput input, long rootOffset, int rootBytes) {
    super(input, rootOffset, rootBytes);
    this.rootOffset = rootOffset;
  }

  /** The library throws a NullPointerException for a device with an unknown first segment. */
  boolean mayHold(IDeviceID device) throws IOException {
    Set<String> segments = readFileMetadata().getTableMetadataIndexNodeMap().keySet();
    return segments.contains(device.getTableName()) || segments.contains("");
  }

  /** Returns a limit for the bytes of a device's entries, without reading them. */
  long entryBytes(IDeviceID device) throws IOException {
    long allBytes = rootOffset - readFileMetadata().getMetaOffset();
    if (!mayHold(device)) {
      return 0;
    } else if (allBytes <= SMALL_BYTES_MAX) {
      return allBytes;
    }
    Pair<IMetadataIndexEntry, Long> place =
        getMetadataAndEndOffsetOfDeviceNode(
            readFileMetadata().getTableMetadataIndexNode(device.getTableName()),
            device,
            /* exactSearch= */ true);
    if (place == null) {
      return 0;
    }
    // The entries are contiguous, and the inner nodes of the device follow them.
    MetadataIndexNode root = node(place.left.getOffset(), place.right);
    MetadataIndexNode first = root;
    while (first.getNodeType() == MetadataIndexNodeType.INTERNAL_MEASUREMENT) {
      long end = first.getChildren().size() > 1 ? offsetOf(first, 1) : first.getEndOffset();
      first = node(offsetOf(first, 0), end);
    }
    return first.getChildren().isEmpty() ? 0 : root.getEndOffset() - offsetOf(first, 0);
  }

  private static long offsetOf(MetadataIndexNode node, int child) {
    return node.getChildren().get(child).getOffset();
  }

  private MetadataIndexNode node(long offset, long end) throws IOException {
    return MetadataIndexNode.deserializeFrom(readData(offset, end), false, getDeserializeContext());
  }
}
