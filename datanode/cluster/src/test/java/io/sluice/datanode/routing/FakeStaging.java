package io.sluice.datanode.routing;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.read.ChunkPages;
import io.sluice.storage.tsfile.read.ChunkSpan;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import java.io.IOException;
import java.lang.reflect.Array;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The staged files of a {@link FakeRegionAccess}, decoded with the reader that regions use. */
final class FakeStaging {
  private final Map<String, Map<SeriesKey, Map<Long, Object>>> files = new ConcurrentHashMap<>();

  void stage(Path file, String name) throws StatusException {
    Map<SeriesKey, Map<Long, Object>> points = new HashMap<>();
    try (SealedFileReader reader = new SealedFileReader(ReadCacheOptions.DEFAULT)) {
      FileKey key = new FileKey(file, Files.size(file), DurableFiles.crc32c(file));
      for (SeriesInfo series : new ChunkCutter(SealOptions.DEFAULT).series(file)) {
        Map<Long, Object> values = new HashMap<>();
        for (ChunkSpan chunk : reader.chunks(key, series.key())) {
          ChunkPages pages = reader.pages(chunk);
          for (int page = 0; page < pages.count(); page++) {
            PointBatch batch = pages.read(page);
            for (int i = 0; i < batch.count(); i++) {
              values.put(batch.times()[i], Array.get(batch.values(), i));
            }
          }
        }
        points.put(series.key(), values);
      }
    } catch (IOException e) {
      throw new StatusException(StatusCode.INTERNAL_ERROR, e.toString(), e);
    }
    files.put(name, points);
  }

  /** Returns the points of a staged file, and forgets it. */
  Map<SeriesKey, Map<Long, Object>> take(String name) {
    return files.remove(name);
  }
}
