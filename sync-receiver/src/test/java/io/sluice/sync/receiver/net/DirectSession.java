package io.sluice.sync.receiver.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.time.TimePrecision;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.receiver.port.ChangesetSplitter;
import io.sluice.sync.receiver.port.SenderUsers;
import io.sluice.sync.receiver.port.TargetCluster;
import io.sluice.sync.receiver.staging.StagingArea;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** A session of the production receiver that runs on the caller's thread, without a network. */
public final class DirectSession implements AutoCloseable {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final List<Frame.FromReceiver> answers = new ArrayList<>();
  private final ReceiverSession session;
  private Optional<Frame.SeriesLimit> limit = Optional.empty();

  /** Begins a session in a version of the protocol. */
  public DirectSession(
      TargetCluster cluster,
      ChangesetSplitter splitter,
      StagingArea staging,
      long number,
      int version) {
    var host =
        new SessionHost(
            SyncReceiverOptions.DEFAULT,
            cluster,
            splitter,
            staging,
            tasks::add,
            () -> 0,
            () -> number,
            SenderUsers.NONE);
    var replies =
        new Replies() {
          @Override
          public int version() {
            return version;
          }

          @Override
          public void send(Frame.FromReceiver frame) {
            answers.add(frame);
          }

          @Override
          public void sendAndClose(Frame.FromReceiver last) {
            answers.add(last);
            if (last instanceof Frame.SeriesLimit reached) {
              limit = Optional.of(reached);
            }
          }
        };
    session =
        new ReceiverSession(
            host,
            tasks::add,
            replies,
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
            "",
            new SenderPrecision(TimePrecision.MILLISECOND));
  }

  /** Returns the answers to a frame, and fails if it is refused. */
  public List<Frame.FromReceiver> send(Frame.FromSender frame) {
    session.receive(frame);
    return answers();
  }

  /** Sends the content of a chunk. */
  public void sendContent(byte[] content) {
    session.content(Unpooled.wrappedBuffer(content));
    answers();
  }

  /** Lets the session do its periodic work. */
  public void tick() {
    session.tick();
    answers();
  }

  /** Returns the frame that has ended the session for lack of room. */
  public Optional<Frame.SeriesLimit> limit() {
    return limit;
  }

  private List<Frame.FromReceiver> answers() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
    List<Frame.FromReceiver> all = List.copyOf(answers);
    answers.clear();
    assertThat(all)
        .noneMatch(frame -> frame instanceof Frame.Refused || frame instanceof Frame.Conflict);
    return all;
  }

  @Override
  public void close() {
    session.disconnected();
    answers();
  }
}
