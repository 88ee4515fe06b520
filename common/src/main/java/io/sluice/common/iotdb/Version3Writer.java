package io.sluice.common.iotdb;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.tsfile.common.conf.TSFileConfig;
import org.apache.tsfile.file.MetaMarker;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.file.metadata.MetadataIndexConstructor;
import org.apache.tsfile.file.metadata.MetadataIndexNode;
import org.apache.tsfile.file.metadata.PlainDeviceID;
import org.apache.tsfile.file.metadata.TimeseriesMetadata;
import org.apache.tsfile.read.common.Path;
import org.apache.tsfile.utils.BloomFilter;
import org.apache.tsfile.utils.Pair;
import org.apache.tsfile.utils.ReadWriteIOUtils;
import org.apache.tsfile.write.writer.TsFileIOWriter;
import org.apache.tsfile.write.writer.TsFileOutput;
import org.apache.tsfile.write.writer.tsmiterator.TSMIterator;

/**
 * Writes a TsFile of format version 3, the newest that IoTDB 1.x reads. The library writes only
 * version 4.
 *
 * <p>Chunks are the same in both versions. Version 3 stores a device as one string, sorts devices
 * by that string, and has one index tree for all of them. The index stays in memory until the file
 * ends. Not thread-safe.
 */
public final class Version3Writer extends TsFileIOWriter {
  /** Starts a file. */
  public Version3Writer(TsFileOutput output) throws IOException {
    super(output);
  }

  @Override
  protected void startFile() throws IOException {
    out.write(MAGIC_STRING_BYTES);
    out.write(TSFileConfig.VERSION_NUMBER_V3);
  }

  @Override
  public int startChunkGroup(IDeviceID device) throws IOException {
    return super.startChunkGroup(new PlainDeviceID(device.toString()));
  }

  /** Does nothing, because the library cannot read these devices back from its temporary file. */
  @Override
  public int checkMetadataSizeAndMayFlush() {
    return 0;
  }

  @Override
  public void endFile() throws IOException {
    long separatorOffset = out.getPosition();
    out.write(MetaMarker.SEPARATOR);
    Map<IDeviceID, List<TimeseriesMetadata>> devices = seriesByDevice();
    MetadataIndexNode root = MetadataIndexConstructor.constructMetadataIndex(devices, out);

    OutputStream stream = out.wrapAsStream();
    long rootOffset = out.getPosition();
    root.serializeTo(stream);
    ReadWriteIOUtils.write(separatorOffset, stream);
    bloomFilter(devices).serialize(stream);
    ReadWriteIOUtils.write((int) (out.getPosition() - rootOffset), stream);
    out.write(MAGIC_STRING_BYTES);
    out.force();
    close();
  }

  private Map<IDeviceID, List<TimeseriesMetadata>> seriesByDevice() throws IOException {
    Map<IDeviceID, List<TimeseriesMetadata>> devices = new TreeMap<>();
    TSMIterator all = getTSMIterator();
    while (all.hasNext()) {
      Pair<Path, TimeseriesMetadata> series = all.next();
      devices
          .computeIfAbsent(series.left.getIDeviceID(), id -> new ArrayList<>())
          .add(series.right);
    }
    return devices;
  }

  private static BloomFilter bloomFilter(Map<IDeviceID, List<TimeseriesMetadata>> devices) {
    int count = devices.values().stream().mapToInt(List::size).sum();
    BloomFilter filter =
        BloomFilter.getEmptyBloomFilter(TS_FILE_CONFIG.getBloomFilterErrorRate(), count);
    devices.forEach(
        (device, series) ->
            series.forEach(one -> filter.add(device + "." + one.getMeasurementId())));
    return filter;
  }
}
