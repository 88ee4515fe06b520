package io.sluice.confignode.format;

import static io.sluice.confignode.format.FieldBytes.readText;
import static io.sluice.confignode.format.FieldBytes.writeText;

import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.SavedView;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** The fields of the records about saved views: types 160 and 161. */
final class SavedViewPayload {
  private static final int SET = 160;
  private static final int GONE = 161;

  private SavedViewPayload() {}

  static int type(MetadataRecord.OfSavedViews record) {
    return record instanceof MetadataRecord.SavedViewSet ? SET : GONE;
  }

  static void write(DataOutput out, MetadataRecord.OfSavedViews record) throws IOException {
    if (record instanceof MetadataRecord.SavedViewSet set) {
      write(out, set.view());
    } else if (record instanceof MetadataRecord.SavedViewGone gone) {
      writeText(out, gone.key().user());
      writeText(out, gone.key().name());
    }
  }

  private static void write(DataOutput out, SavedView view) throws IOException {
    writeText(out, view.name());
    writeText(out, view.owner());
    out.writeBoolean(view.shared());
    FieldBytes.writeTexts(out, view.series());
    out.writeInt(view.settings().size());
    for (Map.Entry<String, String> setting : view.settings().entrySet()) {
      writeText(out, setting.getKey());
      writeText(out, setting.getValue());
    }
    out.writeLong(view.savedAtMs());
  }

  /** Returns null if the type is none of these. */
  static MetadataRecord readOrNull(DataInput in, int type) throws IOException {
    return switch (type) {
      case SET ->
          new MetadataRecord.SavedViewSet(
              new SavedView(
                  readText(in),
                  readText(in),
                  in.readBoolean(),
                  FieldBytes.readTexts(in),
                  readSettings(in),
                  in.readLong()));
      case GONE -> new MetadataRecord.SavedViewGone(new SavedView.Key(readText(in), readText(in)));
      default -> null;
    };
  }

  private static Map<String, String> readSettings(DataInput in) throws IOException {
    Map<String, String> settings = new HashMap<>();
    for (int left = FieldBytes.readCount(in, FieldBytes.LIST_ENTRIES_MAX); left > 0; left--) {
      settings.put(readText(in), readText(in));
    }
    return settings;
  }
}
