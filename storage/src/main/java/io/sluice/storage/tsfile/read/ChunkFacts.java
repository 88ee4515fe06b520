package io.sluice.storage.tsfile.read;

import io.sluice.common.time.TimeRange;
import org.apache.tsfile.file.metadata.IChunkMetadata;

/**
 * The entry of one chunk in a file's index.
 *
 * @param offset file offset of its header
 * @param firstTime smallest time stamp, {@code lastTime} the largest; both inclusive
 * @param points how many it holds (rows, for a time chunk)
 */
public record ChunkFacts(long offset, long firstTime, long lastTime, int points) {
  public static ChunkFacts of(IChunkMetadata chunk) {
    return new ChunkFacts(
        chunk.getOffsetOfChunkHeader(),
        chunk.getStartTime(),
        chunk.getEndTime(),
        chunk.getStatistics().getCount());
  }

  public TimeRange times() {
    return new TimeRange(firstTime, lastTime);
  }
}
