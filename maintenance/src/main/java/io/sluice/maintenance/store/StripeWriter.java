package io.sluice.maintenance.store;

import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Puts every chunk of a backup into a {@link Stripe}, and stores the parities. */
public final class StripeWriter {
  /** The parities then add about 6% to a backup. */
  static final int MEMBERS_MAX = 16;

  private static final int SMALLEST_CLASS_BYTES = 4 << 10;

  private final ChunkStore chunks;
  private final Map<Integer, Open> open = new TreeMap<>();
  private final List<Stripe> written = new ArrayList<>();

  private static final class Open {
    private final List<Chunk> members = new ArrayList<>();
    private byte[] sum = {};
  }

  public StripeWriter(ChunkStore chunks) {
    this.chunks = chunks;
  }

  /**
   * Adds a chunk whose content is at hand. It joins others of a similar length and lifetime.
   *
   * @param sealed whether its file never changes
   */
  public void add(Chunk chunk, byte[] content, boolean sealed) throws IOException {
    int classBytes = SMALLEST_CLASS_BYTES;
    while (classBytes < content.length) {
      classBytes *= 4;
    }
    int lane = sealed ? classBytes : -classBytes;
    Open stripe = open.computeIfAbsent(lane, first -> new Open());
    if (stripe.members.contains(chunk)) {
      return;
    }
    if (stripe.sum.length <= content.length) {
      stripe.sum = Arrays.copyOf(stripe.sum, content.length + 1);
    }
    Stripe.add(content, stripe.sum);
    stripe.members.add(chunk);
    if (stripe.members.size() == MEMBERS_MAX) {
      store(open.remove(lane));
    }
  }

  private void store(Open stripe) throws IOException {
    written.add(new Stripe(chunks.add(stripe.sum), List.copyOf(stripe.members)));
  }

  private void flush() throws IOException {
    for (Open stripe : open.values()) {
      store(stripe);
    }
    open.clear();
  }

  /**
   * Returns an index with stripes for all its chunks. A stripe is used only if the index has all
   * its members, so it never keeps deleted data in the store.
   *
   * @param earlier indexes whose stripes can be used again
   * @param content provides the chunks that are in no such stripe
   */
  public BackupIndex protect(BackupIndex index, List<BackupIndex> earlier, ChunkSource content)
      throws IOException {
    flush();
    List<Stripe> candidates = new ArrayList<>(written);
    earlier.forEach(other -> candidates.addAll(other.stripes()));
    var all = new ChunkSet(index.files());
    var covered = new BitSet();
    List<Stripe> stripes = new ArrayList<>();
    for (Stripe stripe : candidates) {
      int[] numbers = stripe.members().stream().mapToInt(all::numberOf).toArray();
      if (Arrays.stream(numbers).allMatch(number -> number >= 0)
          && !Arrays.stream(numbers).allMatch(covered::get)
          && chunks.contains(stripe.parity())) {
        stripes.add(stripe);
        Arrays.stream(numbers).forEach(covered::set);
      }
    }
    int firstNew = written.size();
    for (NodeBackup node : index.nodes()) {
      for (Map.Entry<String, StoredFile> file : node.files().entrySet()) {
        for (Chunk chunk : file.getValue().chunks()) {
          int number = all.numberOf(chunk);
          if (!covered.get(number)) {
            covered.set(number);
            add(chunk, content.read(chunk, file.getKey()), file.getKey().endsWith(".tsfile"));
          }
        }
      }
    }
    flush();
    stripes.addAll(written.subList(firstNew, written.size()));
    return new BackupIndex(index.clusterId(), index.nodes(), stripes);
  }
}
