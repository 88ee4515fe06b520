package io.sluice.datanode;

import io.sluice.common.thread.Lane;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Everything that a DataNode has opened. Closes it in the reverse order. Not thread-safe. */
final class Resources implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Resources.class);

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  /** Registers a resource and returns it. */
  <T extends AutoCloseable> T add(T resource) {
    opened.push(resource);
    return resource;
  }

  /** Returns a new serial lane, whose running task is interrupted at close. */
  Lane addLane(String name) {
    Lane lane = Lane.serial(name);
    opened.push(lane::shutdownNow);
    return lane;
  }

  @Override
  public void close() {
    while (!opened.isEmpty()) {
      AutoCloseable resource = opened.pop();
      try {
        resource.close();
      } catch (Exception e) {
        LOG.error("could not close {} cleanly; acknowledged writes are in the log", resource, e);
      }
    }
  }
}
