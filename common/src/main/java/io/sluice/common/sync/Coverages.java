package io.sluice.common.sync;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the pipes of one source are known to have delivered (ADR 74). Forgetting an entry is safe,
 * because a point without one counts as new.
 *
 * @param entries the most recent last
 */
public record Coverages(List<Entry> entries) {
  public static final Coverages NONE = new Coverages(List.of());

  /** Bounds the size of a source checkpoint. */
  private static final int ENTRIES_MAX = 32;

  /**
   * Every covered point that was written up to a log index has arrived, or a change that replaces
   * it has.
   */
  public record Entry(Coverage coverage, long upTo) {}

  public Coverages {
    entries = List.copyOf(entries);
  }

  public Optional<Coverage> latest() {
    return entries.stream().map(Entry::coverage).reduce((earlier, later) -> later);
  }

  /** Returns the coverages under which all writes up to a log index were delivered. */
  public List<Coverage> reaching(long index) {
    return entries.stream().filter(entry -> index <= entry.upTo()).map(Entry::coverage).toList();
  }

  /** Records that a pipe has delivered everything in a coverage up to a log index. */
  public Coverages with(Coverage coverage, long upTo) {
    List<Entry> all = new ArrayList<>();
    long reached = upTo;
    for (Entry entry : entries) {
      if (entry.coverage().equals(coverage)) {
        reached = Math.max(reached, entry.upTo());
      } else {
        all.add(entry);
      }
    }
    all.add(new Entry(coverage, reached));
    boolean grown = all.size() > entries.size();
    while (grown
        && (all.size() > ENTRIES_MAX
            || all.stream().mapToInt(entry -> entry.coverage().bytes().length).sum()
                > Coverage.BYTES_MAX)) {
      all.remove(0);
    }
    return new Coverages(all);
  }

  /** Returns what still holds for a sender that has lost its log after an index. */
  public Coverages keptTo(long index) {
    return new Coverages(
        entries.stream()
            .filter(entry -> entry.coverage().basis() <= index)
            .map(entry -> new Entry(entry.coverage(), Math.min(entry.upTo(), index)))
            .toList());
  }

  /** Returns the entries of the pipes whose prefix gives the sender's database this name. */
  public Coverages of(String prefixedDatabase) {
    return new Coverages(
        entries.stream()
            .filter(entry -> entry.coverage().database().equals(prefixedDatabase))
            .toList());
  }

  void write(DataOutput out) throws IOException {
    out.writeByte(entries.size());
    for (Entry entry : entries) {
      out.write(entry.coverage().bytes());
      out.writeLong(entry.upTo());
    }
  }

  static Coverages read(DataInput in) throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (int left = in.readUnsignedByte(); left > 0; left--) {
      entries.add(new Entry(Coverage.read(in), in.readLong()));
    }
    return new Coverages(entries);
  }
}
