package io.sluice.datanode.verify;

import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.digest.DigestLimits;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.sync.digest.RowDigest;
import io.sluice.common.sync.digest.RowPage;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.digest.DigestAnswer;
import io.sluice.storage.digest.DigestQuery;
import io.sluice.storage.digest.SpanDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToLongFunction;

/** Either side of a comparison, with rows in maps. Its answers are short, to test paging. */
final class MapSide implements Here, Receiver {
  private static final int ANSWER_CUTS = 7;
  private static final int PAGE_ROWS = 50;

  final UUID id = UUID.randomUUID();
  final Map<String, TreeMap<Long, Long>> devices = new HashMap<>();

  /** Rows that arrived through the other cluster's pipes, by device. */
  final Map<String, TreeMap<Long, Long>> brought = new HashMap<>();

  long hashesAsked;
  long rowsAsked;

  TreeMap<Long, Long> device(String name) {
    return devices.computeIfAbsent(name, key -> new TreeMap<>());
  }

  private NavigableMap<Long, Long> within(DigestPart part, TimeRange span) {
    return device(part.device()).subMap(span.first(), true, span.last(), true);
  }

  private static RangeHash hash(NavigableMap<Long, Long> rows) {
    if (rows.isEmpty()) {
      return RangeHash.NONE;
    }
    long hash = 7;
    for (Map.Entry<Long, Long> row : rows.entrySet()) {
      hash = hash * 1_000_003 + row.getKey() * 31 + row.getValue();
    }
    return new RangeHash(rows.size(), hash, 0);
  }

  @Override
  public DigestAnswer digest(DigestQuery query) {
    TimeRange span = query.spans().get(0);
    NavigableMap<Long, Long> rows = new TreeMap<>(within(query.part(), span));
    if (query.withoutOrigin() != null) {
      rows.entrySet()
          .removeAll(brought.getOrDefault(query.part().device(), new TreeMap<>()).entrySet());
    }
    List<SpanDigest> digests = new ArrayList<>();
    switch (query.cut()) {
      case AS_ASKED -> digests.add(new SpanDigest(span, hash(rows)));
      case ROWS -> {
        for (Map.Entry<Long, Long> row : rows.entrySet()) {
          if (digests.size() == PAGE_ROWS) {
            return new DigestAnswer(digests, false);
          }
          TimeRange one = new TimeRange(row.getKey(), row.getKey());
          digests.add(new SpanDigest(one, new RangeHash(1, row.getValue(), 0)));
        }
      }
      case EVERY_ROWS -> {
        long from = span.first();
        NavigableMap<Long, Long> cut = new TreeMap<>();
        for (Map.Entry<Long, Long> row : rows.entrySet()) {
          if (cut.size() == query.rowsPerCut()) {
            digests.add(new SpanDigest(new TimeRange(from, cut.lastKey()), hash(cut)));
            from = cut.lastKey() + 1;
            cut.clear();
            if (digests.size() == ANSWER_CUTS) {
              return new DigestAnswer(digests, false);
            }
          }
          cut.put(row.getKey(), row.getValue());
        }
        digests.add(new SpanDigest(new TimeRange(from, span.last()), hash(cut)));
      }
    }
    return new DigestAnswer(digests, true);
  }

  @Override
  public UUID clusterId() {
    return id;
  }

  @Override
  public String named() {
    return "map";
  }

  @Override
  public List<RangeHash> ranges(List<DigestSpans> parts) {
    List<RangeHash> hashes = new ArrayList<>();
    int asked = 0;
    for (DigestSpans part : parts) {
      for (TimeRange span : part.spans()) {
        asked++;
        if (hashes.size() < ANSWER_CUTS) {
          hashes.add(hash(within(part.part(), span)));
        }
      }
    }
    if (asked > DigestLimits.SPANS_MAX) {
      throw new IllegalArgumentException(asked + " spans");
    }
    hashesAsked += hashes.size();
    return hashes;
  }

  @Override
  public RowPage rows(DigestPart part, TimeRange span) {
    List<RowDigest> page =
        within(part, span).entrySet().stream()
            .limit(PAGE_ROWS)
            .map(row -> new RowDigest(row.getKey(), row.getValue()))
            .toList();
    rowsAsked += page.size();
    return new RowPage(page, page.size() == within(part, span).size());
  }

  @Override
  public Optional<ToLongFunction<String>> cutoffs() {
    return Optional.empty();
  }

  @Override
  public List<CorruptFile> corrupt() {
    return List.of();
  }

  @Override
  public OptionalLong unselectedSeries(CorruptFile file, PipeScope scope) {
    return OptionalLong.of(0);
  }

  @Override
  public Repaired repair(CorruptFile file, RowsFiles.Written rows, long sentFromMs, boolean force) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long exchangedBytes() {
    return hashesAsked * 40 + rowsAsked * 16;
  }

  @Override
  public void close() {}
}
