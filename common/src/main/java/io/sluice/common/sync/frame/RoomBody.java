package io.sluice.common.sync.frame;

import io.sluice.common.sync.KnownSeries;
import io.sluice.common.sync.SeriesRoom;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Types and bodies of the frames about series for which the receiver has no room. */
final class RoomBody {
  static final int SERIES_LIMIT = 0x6D;
  static final int ROOM_WANTED = 0x6E;
  static final int ROOM = 0x6F;

  private RoomBody() {}

  static int type(Frame.OfRoom frame) {
    if (frame instanceof Frame.SeriesLimit) {
      return SERIES_LIMIT;
    }
    return frame instanceof Frame.Room ? ROOM : ROOM_WANTED;
  }

  static void write(Frame.OfRoom frame, DataOutput out) throws IOException {
    if (frame instanceof Frame.SeriesLimit limit) {
      out.writeLong(limit.end());
      out.writeUTF(FrameBody.shortened(limit.cause()));
      limit.known().write(out);
    } else if (frame instanceof Frame.Room answer) {
      out.writeLong(answer.room().devices());
      out.writeLong(answer.room().series());
      out.writeLong(answer.room().bytes());
    }
  }

  static Frame read(int type, DataInput in) throws IOException {
    return switch (type) {
      case SERIES_LIMIT -> new Frame.SeriesLimit(in.readLong(), in.readUTF(), KnownSeries.read(in));
      case ROOM -> new Frame.Room(new SeriesRoom(in.readLong(), in.readLong(), in.readLong()));
      default -> new Frame.RoomWanted();
    };
  }
}
