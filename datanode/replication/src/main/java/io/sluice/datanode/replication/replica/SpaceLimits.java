package io.sluice.datanode.replication.replica;

import io.sluice.common.status.StatusException;
import io.sluice.storage.region.image.SchemaGrowth;
import java.util.Optional;

/** The space quotas that a leader checks before it appends an entry. No method may block. */
public interface SpaceLimits {
  SpaceLimits NONE =
      new SpaceLimits() {
        @Override
        public void checkGrowth(String database, SchemaGrowth growth) {}

        @Override
        public Optional<String> diskRefusal(String database) {
          return Optional.empty();
        }
      };

  /** Rejects new devices and series that the database has no room for. */
  void checkGrowth(String database, SchemaGrowth growth) throws StatusException;

  /** Returns why the database accepts no points, or nothing if it accepts them. */
  Optional<String> diskRefusal(String database);
}
