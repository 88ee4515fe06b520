package io.sluice.sync.sender.port;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.concurrent.Executor;

/** The threads and sockets of a sender. A simulation replaces them. */
public interface SenderRuntime extends AutoCloseable {
  /** Returns the event loop for a new feed or connection. */
  EventLoop nextLoop();

  /** Returns a socket that is not connected yet. */
  Channel newSocket();

  /** Returns the workers that cut and open files. They reject tasks after {@link #close}. */
  Executor openers();

  /**
   * Returns a new serial executor, for work that must not wait for files. It ignores tasks after
   * {@link #close}.
   */
  Executor newLane(String name);

  /** Waits a limited time until no file is open. */
  @Override
  void close();
}
