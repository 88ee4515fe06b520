package io.sluice.sync.sender.sim;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.sluice.sync.sender.port.SenderRuntime;
import java.util.concurrent.Executor;

/** Runs a sender on one loop, with all its connections on one link. */
public record VirtualRuntime(VirtualLoop loop, VirtualLink link, Thread thread)
    implements SenderRuntime {
  /** Work takes some time, so that other events can come in between. */
  private static final double WORK_MS = 2;

  @Override
  public EventLoop nextLoop() {
    return loop;
  }

  @Override
  public Channel newSocket() {
    // The probe for IoTDB blocks on a thread of its own, which must not touch the loop.
    if (!thread.equals(Thread.currentThread())) {
      throw new IllegalStateException("only the thread of the simulation can connect");
    }
    return link.newSocket();
  }

  @Override
  public Executor openers() {
    return task -> loop.after(WORK_MS, task);
  }

  @Override
  public Executor newLane(String name) {
    return loop;
  }

  @Override
  public void close() {
    link.reset();
    loop.run(1_000);
  }
}
