package io.sluice.storage.rollup;

import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SealedFile;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/** Copies what the rollups of a set know of some files into one rollup. It reads no TsFile. */
public record MergedRollups(RollupSet set, List<SealedFile> inputs)
    implements RollupWriter.Content {
  @Override
  public void addTo(RollupWriter writer) throws IOException {
    var queue = new PriorityQueue<Source>(Comparator.comparing(Source::series));
    for (Source source : sources()) {
      if (source.advance()) {
        queue.add(source);
      }
    }
    while (!queue.isEmpty()) {
      SeriesKey series = queue.element().series();
      long holders = 0;
      byte[][] segments = new byte[inputs.size()][];
      while (!queue.isEmpty() && queue.element().series().equals(series)) {
        Source source = queue.remove();
        holders |= source.copyTo(segments);
        if (source.advance()) {
          queue.add(source);
        }
      }
      if (holders != 0) {
        writer.add(series, holders, segments);
      }
    }
  }

  private Collection<Source> sources() throws IOException {
    Map<Rollup, Source> sources = new HashMap<>();
    for (int target = 0; target < inputs.size(); target++) {
      RollupSet.Place place = set.placeOf(inputs.get(target));
      if (place == null) {
        throw new IOException("the rollup of " + inputs.get(target).path() + " is damaged");
      }
      sources.computeIfAbsent(place.rollup(), Source::new).inputByTarget.put(target, place.input());
    }
    return sources.values();
  }

  private static final class Source {
    private final Rollup rollup;
    private final Map<Integer, Integer> inputByTarget = new HashMap<>();
    private Iterator<DirectoryEntry> block = Collections.emptyIterator();
    private int nextBlock;
    private DirectoryEntry entry;

    Source(Rollup rollup) {
      this.rollup = rollup;
    }

    SeriesKey series() {
      return entry.series();
    }

    boolean advance() throws IOException {
      if (!block.hasNext() && nextBlock < rollup.blockCount()) {
        block = rollup.readBlock(nextBlock++).iterator();
      }
      entry = block.hasNext() ? block.next() : null;
      return entry != null;
    }

    /** Returns a bit for each target that has the series. */
    long copyTo(byte[][] segments) throws IOException {
      byte[][] own = rollup.readSegments(entry);
      long holders = 0;
      for (Map.Entry<Integer, Integer> kept : inputByTarget.entrySet()) {
        segments[kept.getKey()] = own[kept.getValue()];
        holders |= entry.isIn(kept.getValue()) ? 1L << kept.getKey() : 0;
      }
      return holders;
    }
  }
}
