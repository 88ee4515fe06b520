package io.sluice.it;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Prevents tests that use a browser from running beside tests that start containers.
 *
 * <p>Each container adds a network interface to the host. Chromium then aborts its pending requests
 * with {@code ERR_NETWORK_CHANGED}, even those to the loopback address. Test classes run in several
 * processes, so they coordinate through a file lock. Waiting for it does not count against the
 * timeout of a test.
 */
public abstract sealed class HostInterfaces implements BeforeAllCallback {
  /** For a class that adds or removes interfaces. Several such classes can run at once. */
  public static final class Changing extends HostInterfaces {}

  /** For a class during which no interface may be added or removed. */
  public static final class Stable extends HostInterfaces {}

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    var store = context.getStore(ExtensionContext.Namespace.create(HostInterfaces.class));
    Path file = Build.root().resolve("integration-test/target/interfaces.lock");
    // A nested class finds the channel of its enclosing class.
    if (store.get(file) == null) {
      FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE);
      // JUnit closes the channel when the class ends, which releases the lock.
      store.put(file, channel);
      channel.lock(0, Long.MAX_VALUE, /* shared= */ this instanceof Changing);
    }
  }
}
