package io.sluice.common.sync.frame;

import io.sluice.common.sync.SyncBytes;
import java.io.DataOutput;
import java.io.IOException;

/** The bodies of the frames that are {@link Frame.OfCoverage}. */
final class CoverageBody {
  static final int WRITTEN_UP_TO = 0x63;
  static final int KNOWN_COVERAGE = 0x64;
  static final int COVERS = 0x65;
  static final int COMPLETE = 0x66;
  static final int SETTLED = 0x67;

  private CoverageBody() {}

  static int type(Frame.OfCoverage frame) {
    if (frame instanceof Frame.WrittenUpTo) {
      return WRITTEN_UP_TO;
    } else if (frame instanceof Frame.KnownCoverage) {
      return KNOWN_COVERAGE;
    } else if (frame instanceof Frame.Settled) {
      return SETTLED;
    }
    return frame instanceof Frame.Covers ? COVERS : COMPLETE;
  }

  static void write(Frame.OfCoverage frame, DataOutput out) throws IOException {
    if (frame instanceof Frame.WrittenUpTo written) {
      out.writeLong(written.index());
    } else if (frame instanceof Frame.KnownCoverage known) {
      SyncBytes.write(out, known.fingerprint());
    } else if (frame instanceof Frame.Settled settled) {
      out.writeLong(settled.index());
    } else if (frame instanceof Frame.Covers covers) {
      out.write(covers.coverage().bytes());
    } else {
      out.writeBoolean(((Frame.Complete) frame).complete());
    }
  }
}
