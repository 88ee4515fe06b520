package io.sluice.storage.region.entry;

import io.sluice.common.sync.Route;
import io.sluice.common.sync.SyncBytes;
import io.sluice.storage.point.PropertyLayer;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SeriesInfo;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Encodes replicated properties for frames, log entries and manifests. */
public final class PropertyUpdateFields {
  /** An empty route, an empty alias and three empty maps. */
  public static final int LAYER_BYTES_MIN = 1 + 4 * Integer.BYTES;

  private PropertyUpdateFields() {}

  /** Writes the series, and then the layers of each in the same order. */
  public static void write(DataOutputStream out, List<PropertyUpdate> updates) throws IOException {
    EntryFields.writeSeries(out, updates.stream().map(PropertyUpdate::series).toList());
    for (PropertyUpdate update : updates) {
      out.writeInt(update.layers().size());
      for (PropertyLayer layer : update.layers()) {
        writeLayer(out, layer);
      }
    }
  }

  /** Reads updates. Malformed input causes the same exceptions as in {@link EntryFields}. */
  public static List<PropertyUpdate> read(ByteBuffer in) throws IOException {
    List<PropertyUpdate> updates = new ArrayList<>();
    for (SeriesInfo series : EntryFields.readSeries(in)) {
      int count = EntryFields.readCount(in, LAYER_BYTES_MIN);
      List<PropertyLayer> layers = new ArrayList<>(count);
      for (int i = 0; i < count; i++) {
        layers.add(readLayer(in));
      }
      updates.add(new PropertyUpdate(series, layers));
    }
    return updates;
  }

  public static void writeLayer(DataOutputStream out, PropertyLayer layer) throws IOException {
    SyncBytes.write(out, layer.route());
    PropertyFields.write(out, layer.properties());
  }

  public static PropertyLayer readLayer(ByteBuffer in) throws IOException {
    Route route = SyncBytes.readRoute(new DataInputStream(new ByteBufferStream(in)));
    return new PropertyLayer(route, PropertyFields.read(in));
  }
}
