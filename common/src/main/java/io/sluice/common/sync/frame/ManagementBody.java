package io.sluice.common.sync.frame;

import io.sluice.common.sync.manage.ManagementBytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Types and bodies of the frames by which a receiver manages a sender. */
final class ManagementBody {
  static final int STATUS = 0x78;
  static final int DIRECTIVES = 0x79;

  private ManagementBody() {}

  static int type(Frame.OfManagement frame) {
    return frame instanceof Frame.Status ? STATUS : DIRECTIVES;
  }

  static void write(Frame.OfManagement frame, DataOutput out) throws IOException {
    if (frame instanceof Frame.Status report) {
      ManagementBytes.write(out, report.status());
    } else if (frame instanceof Frame.Directives directives) {
      ManagementBytes.write(out, directives.open());
    }
  }

  static Frame read(int type, DataInput in) throws IOException {
    return type == STATUS
        ? new Frame.Status(ManagementBytes.readStatus(in))
        : new Frame.Directives(ManagementBytes.readDirectives(in));
  }
}
