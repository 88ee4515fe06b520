package io.sluice.datanode.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.EntryParts;
import io.sluice.storage.region.entry.LogEntry.InsertTablet;
import io.sluice.storage.region.entry.LogEntryBytes;
import io.sluice.storage.region.image.WritePart;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class EntryEncoderTest {
  /** 32 MB, half of what a client may send at once. */
  @Test
  void aLargeTabletHasNoMorePartsThanAWriteMayHave() throws Exception {
    int rows = 500_000;
    List<EntryEncoder.Prepared> parts = EntryEncoder.prepare(Writes.tablet("root.a.d", 0, rows, 7));
    assertThat(parts).hasSizeLessThanOrEqualTo(WritePart.PARTS_MAX);
    int next = 0;
    for (EntryEncoder.Prepared part : parts) {
      InsertTablet tablet = (InsertTablet) LogEntryBytes.decode(whole(part));
      assertThat(tablet.times().duplicate().getLong()).isEqualTo(next);
      next += tablet.rows();
    }
    assertThat(next).isEqualTo(rows);
  }

  private static ByteBuffer whole(EntryEncoder.Prepared part) throws Exception {
    ByteBuffer first = part.messages().get(0).getContent().asReadOnlyByteBuffer();
    if (!EntryParts.isPart(first)) {
      return first;
    }
    EntryParts joined = new EntryParts();
    for (EncodedEntry message : part.messages()) {
      ByteBuffer bytes = message.getContent().asReadOnlyByteBuffer();
      assertThat(bytes.remaining()).isLessThanOrEqualTo(RatisSettings.ENTRY_BYTES_MAX);
      joined.add(bytes);
    }
    return joined.take();
  }
}
