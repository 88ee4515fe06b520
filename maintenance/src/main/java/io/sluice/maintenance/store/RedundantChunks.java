package io.sluice.maintenance.store;

import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads chunks, and rebuilds a damaged one from the rest of its stripe.
 *
 * @param rebuilt receives the damage of each chunk that was rebuilt
 */
public record RedundantChunks(
    ChunkSource source, List<Stripe> stripes, Consumer<DamagedBackupException> rebuilt)
    implements ChunkSource {

  @Override
  public byte[] read(Chunk chunk, String name) throws IOException {
    try {
      return source.read(chunk, name);
    } catch (DamagedBackupException damage) {
      return rebuild(chunk, damage).orElseThrow(() -> damage);
    }
  }

  /** Computes a chunk that is known to be damaged, if the rest of one of its stripes is intact. */
  public Optional<byte[]> rebuild(Chunk chunk, DamagedBackupException damage) throws IOException {
    for (Stripe stripe : Stripe.having(chunk, stripes)) {
      try {
        byte[] content = stripe.rebuild(chunk, source);
        rebuilt.accept(damage);
        return Optional.of(content);
      } catch (DamagedBackupException further) {
        damage.addSuppressed(further);
      }
    }
    return Optional.empty();
  }
}
