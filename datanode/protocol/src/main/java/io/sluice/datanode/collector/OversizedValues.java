package io.sluice.datanode.collector;

import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.collector.search.Found;
import io.sluice.datanode.collector.search.SearchResult;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tsfile.enums.TSDataType;

/**
 * Finds the variables that have made a message too large or unreadable. Reading one of them can end
 * the connection, so the knowledge lasts until the configuration is loaded again. Thread-safe.
 */
final class OversizedValues {
  private static final Set<TSDataType> UNBOUNDED =
      Set.of(TSDataType.TEXT, TSDataType.BLOB, TSDataType.UNKNOWN);

  /** What an answer can have besides its value. */
  private static final int OVERHEAD_BYTES = 512;

  /** The first values of all variables may come in one message. */
  private static final int TOTAL_BYTES_MAX = 2 << 20;

  private final Map<String, String> causes = new ConcurrentHashMap<>();
  private final AtomicInteger failures = new AtomicInteger();
  private volatile String lastUnreadable = "";

  void messageFailed() {
    failures.incrementAndGet();
  }

  void messageArrived() {
    failures.set(0);
  }

  void add(Variable variable, Reading.Defect defect) {
    causes.put(variable.path(), defect.cause());
  }

  void forget() {
    causes.clear();
  }

  /**
   * Reads the likely culprits after one failure, and all variables after more. No subscription may
   * be running.
   */
  void probe(SearchResult search, AddressSpace space) throws ServerException {
    Map<String, Integer> sizes = new HashMap<>();
    for (Found found : search.found().values()) {
      if (failures.get()
              > (found.shape().isArray() || UNBOUNDED.contains(found.shape().type()) ? 0 : 1)
          && !causes.containsKey(found.variable().path())) {
        sizes.put(found.variable().path(), size(found.variable(), space));
      }
    }
    long total = 0;
    for (Map.Entry<String, Integer> size :
        sizes.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
      total += size.getValue();
      if (size.getValue() > Reading.VALUE_BYTES_MAX) {
        causes.put(size.getKey(), Reading.Defect.TOO_LARGE.cause());
      } else if (total > TOTAL_BYTES_MAX && failures.get() > 1) {
        causes.put(size.getKey(), "its value does not fit into one message with the others");
      }
    }
  }

  private int size(Variable variable, AddressSpace space) throws ServerException {
    try {
      AddressSpace.Probe probe = space.probe(variable.nodeId());
      return probe.defect() == Reading.Defect.TOO_LARGE
          ? TOTAL_BYTES_MAX
          : Math.max(0, probe.answerBytes() - OVERHEAD_BYTES);
    } catch (ServerException e) {
      if (e.kind() == ServerException.Kind.TOO_LARGE) {
        causes.put(variable.path(), Reading.Defect.TOO_LARGE.cause());
      } else if (lastUnreadable.equals(variable.path())) {
        causes.put(variable.path(), "its value cannot be read");
      }
      lastUnreadable = variable.path();
      throw e;
    }
  }

  /** Moves the known culprits of a search to its rejected variables. */
  void reject(SearchResult search) {
    causes.forEach(
        (path, cause) -> {
          if (search.found().remove(path) != null) {
            search.rejected().put(path, cause + ". LOAD CONFIGURATION tries it again");
          }
        });
  }
}
