package io.sluice.common.sync.frame;

import io.sluice.common.sync.PropertyPosition;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Types and bodies of the frames that replicate tags, attributes and aliases. */
final class PropertyBody {
  static final int PROPERTIES_OFFERED = 0x34;
  static final int PROPERTY_POSITIONS = 0x35;
  static final int PROPERTIES = 0x36;
  static final int PROPERTY_WARNING = 0x37;

  private static final int POSITIONS_MAX = 4_000;

  private PropertyBody() {}

  static int type(Frame.OfProperties frame) {
    if (frame instanceof Frame.PropertiesOffered) {
      return PROPERTIES_OFFERED;
    } else if (frame instanceof Frame.PropertyPositions) {
      return PROPERTY_POSITIONS;
    }
    return frame instanceof Frame.Properties ? PROPERTIES : PROPERTY_WARNING;
  }

  static void write(Frame.OfProperties frame, DataOutput out) throws IOException {
    if (frame instanceof Frame.PropertyPositions told) {
      out.writeInt(told.positions().size());
      for (PropertyPosition position : told.positions()) {
        position.write(out);
      }
    } else if (frame instanceof Frame.Properties properties) {
      properties.position().write(out);
      byte[] content = new byte[properties.content().remaining()];
      properties.content().duplicate().get(content);
      out.writeInt(content.length);
      out.write(content);
    } else if (frame instanceof Frame.PropertyWarning warning) {
      out.writeUTF(FrameBody.shortened(warning.text()));
    }
  }

  static Frame read(int type, DataInput in) throws IOException {
    return switch (type) {
      case PROPERTIES_OFFERED -> new Frame.PropertiesOffered();
      case PROPERTY_POSITIONS -> {
        int count = DigestBody.readCount(in, POSITIONS_MAX);
        List<PropertyPosition> positions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
          positions.add(PropertyPosition.read(in));
        }
        yield new Frame.PropertyPositions(positions);
      }
      case PROPERTIES -> {
        PropertyPosition position = PropertyPosition.read(in);
        byte[] content = new byte[DigestBody.readCount(in, Frame.Properties.CONTENT_BYTES_MAX)];
        in.readFully(content);
        yield new Frame.Properties(position, ByteBuffer.wrap(content));
      }
      default -> new Frame.PropertyWarning(in.readUTF());
    };
  }
}
