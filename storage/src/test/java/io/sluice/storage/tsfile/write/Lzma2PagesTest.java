package io.sluice.storage.tsfile.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.tsfile.compress.IUnCompressor;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tukaani.xz.XZInputStream;

/**
 * A compressor needs more than ten times its dictionary, and several regions write files at once.
 */
class Lzma2PagesTest {
  private static final int DECODER_KB_MAX = 256;

  @Test
  void pageHasASmallDictionaryAndTheLibraryReadsIt(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("1.tsfile");
    var spec = new SeriesSpec("s", TSDataType.INT64, TSEncoding.PLAIN, CompressionType.LZMA2);
    long[] times = {1, 2, 3};
    var column =
        new SealedFileWriter.Column(
            spec, new PointBatch(TSDataType.INT64, times, times, times.length));
    new TsFileSealer(SealOptions.DEFAULT)
        .write(
            file,
            List.of(new SealedFileWriter.DevicePoints("root.a.d", false, List.of(column)))
                .iterator());

    try (OpenTsFile open = OpenTsFile.open(file)) {
      var chunk = DeviceIndex.read(open, DeviceIds.of("root.a.d")).series().get(0).chunks().get(0);
      ChunkLayout.Page page = ChunkLayout.read(open, ChunkFacts.of(chunk)).pages().get(0);
      byte[] packed = open.read(page.offset(), page.storedBytes()).array();

      assertThat(new XZInputStream(new ByteArrayInputStream(packed), DECODER_KB_MAX).readAllBytes())
          .hasSize(page.plainBytes())
          .isEqualTo(IUnCompressor.getUnCompressor(CompressionType.LZMA2).uncompress(packed));
    }
  }
}
