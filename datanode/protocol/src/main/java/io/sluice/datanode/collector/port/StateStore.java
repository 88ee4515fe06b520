package io.sluice.datanode.collector.port;

import io.sluice.datanode.collector.core.Progress;
import io.sluice.datanode.collector.core.Subscription;
import java.io.IOException;
import java.util.Optional;

/** What one collector keeps across restarts. A value is durable when its method returns. */
public interface StateStore {
  Progress progress();

  Optional<Subscription> subscription();

  /** Returns the ticket of the last session; empty for none. */
  String ticket();

  void save(Progress progress) throws IOException;

  void save(Subscription subscription) throws IOException;

  void saveTicket(String ticket) throws IOException;
}
