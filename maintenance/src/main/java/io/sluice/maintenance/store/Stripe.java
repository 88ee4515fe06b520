package io.sluice.maintenance.store;

import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chunks of which any one can be computed from the others (ADR 113).
 *
 * @param parity the exclusive or of the members, padded with zeros. It is one byte longer than the
 *     longest member, so it is a separate object even if there is only one member.
 */
public record Stripe(Chunk parity, List<Chunk> members) {
  /** Stands for a file name in messages about a stripe's chunks. */
  public static final String NAME = "the redundant data";

  /** Returns those of the stripes that have a chunk. */
  public static List<Stripe> having(Chunk chunk, List<Stripe> stripes) {
    return stripes.stream()
        .filter(stripe -> stripe.parity.equals(chunk) || stripe.members.contains(chunk))
        .toList();
  }

  /** Returns the members and the parity. */
  public Stream<Chunk> chunks() {
    return Stream.concat(members.stream(), Stream.of(parity));
  }

  /** Returns the chunks from which one can be computed. */
  public List<Chunk> without(Chunk lost) {
    return chunks().filter(chunk -> !chunk.equals(lost)).toList();
  }

  /**
   * Computes a member or the parity, and verifies the result.
   *
   * @throws DamagedBackupException if another chunk of the stripe is damaged too
   */
  public byte[] rebuild(Chunk lost, ChunkSource source) throws IOException {
    byte[] sum = new byte[parity.lengthBytes()];
    for (Chunk other : without(lost)) {
      add(source.read(other, NAME), sum);
    }
    byte[] content = Arrays.copyOf(sum, lost.lengthBytes());
    if (!lost.matches(content)) {
      throw new DamagedBackupException("The parity " + parity.hash() + " does not fit.");
    }
    return content;
  }

  static void add(byte[] content, byte[] sum) {
    for (int i = 0; i < content.length; i++) {
      sum[i] ^= content[i];
    }
  }
}
