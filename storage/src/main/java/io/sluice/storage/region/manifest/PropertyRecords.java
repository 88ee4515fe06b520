package io.sluice.storage.region.manifest;

import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.SyncBytes;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.entry.EntryFields;
import io.sluice.storage.region.entry.PropertyFields;
import io.sluice.storage.region.entry.PropertyUpdateFields;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.PropertyJournal.Revision;
import io.sluice.storage.region.image.PropertySources;
import io.sluice.storage.region.image.PropertySources.Received;
import io.sluice.storage.region.image.PropertySources.Skipped;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The manifest records for replicated tags, attributes and aliases. */
final class PropertyRecords {
  static final int JOURNAL_STARTED = 34;
  static final int REVISED = 35;
  static final int SOURCES_SET = 36;
  static final int POSITION_SET = 37;

  private PropertyRecords() {}

  static void write(DataOutputStream out, Change.OfReplicatedProperties change) throws IOException {
    if (change instanceof Change.PropertyJournalStarted) {
      out.writeByte(JOURNAL_STARTED);
    } else if (change instanceof Change.PropertiesRevised revised) {
      out.writeByte(REVISED);
      out.writeLong(revised.revision().number());
      out.writeLong(revised.revision().logIndex());
      writeKey(out, revised.revision().series());
    } else if (change instanceof Change.PropertySourcesSet set) {
      out.writeByte(SOURCES_SET);
      writeKey(out, set.series());
      writeSources(out, set.sources());
    } else if (change instanceof Change.PropertyPositionSet set) {
      out.writeByte(POSITION_SET);
      SyncBytes.write(out, set.source());
      set.position().write(out);
    }
  }

  /** Reads the fields of a record; {@code sync} is a stream over {@code in}. */
  static Change read(int kind, ByteBuffer in, DataInputStream sync) throws IOException {
    return switch (kind) {
      case JOURNAL_STARTED -> new Change.PropertyJournalStarted();
      case REVISED ->
          new Change.PropertiesRevised(new Revision(in.getLong(), in.getLong(), readKey(in)));
      case SOURCES_SET -> new Change.PropertySourcesSet(readKey(in), readSources(in, sync));
      default ->
          new Change.PropertyPositionSet(SyncBytes.readSource(sync), PropertyPosition.read(sync));
    };
  }

  private static void writeKey(DataOutputStream out, SeriesKey key) throws IOException {
    EntryFields.writeText(out, key.device());
    EntryFields.writeText(out, key.measurement());
  }

  private static SeriesKey readKey(ByteBuffer in) {
    return new SeriesKey(EntryFields.readText(in), EntryFields.readText(in));
  }

  private static void writeSources(DataOutputStream out, PropertySources sources)
      throws IOException {
    PropertyFields.write(out, sources.own());
    out.writeInt(sources.received().size());
    for (Received received : sources.received()) {
      SyncBytes.write(out, received.source());
      PropertyUpdateFields.writeLayer(out, received.layer());
    }
    out.writeBoolean(sources.skipped() != null);
    if (sources.skipped() != null) {
      SyncBytes.write(out, sources.skipped().source());
      EntryFields.writeText(out, sources.skipped().reason());
    }
  }

  private static PropertySources readSources(ByteBuffer in, DataInputStream sync)
      throws IOException {
    SeriesProperties own = PropertyFields.read(in);
    int count = EntryFields.readCount(in, PropertyUpdateFields.LAYER_BYTES_MIN);
    List<Received> received = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      received.add(new Received(SyncBytes.readSource(sync), PropertyUpdateFields.readLayer(in)));
    }
    Skipped skipped =
        EntryFields.readFlag(in)
            ? new Skipped(SyncBytes.readSource(sync), EntryFields.readText(in))
            : null;
    return new PropertySources(own, received, skipped);
  }
}
