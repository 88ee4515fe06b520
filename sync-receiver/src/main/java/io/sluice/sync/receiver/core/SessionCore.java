package io.sluice.sync.receiver.core;

import io.sluice.common.sync.SharedDevice;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import java.util.List;
import java.util.UUID;

/**
 * One sender's connection, once it is let in, as a state machine: what is allowed when, what is
 * refused and why, what to do next; {@link SessionPhase} has its table. Does no I/O and reads no
 * clock; owned by one thread. A session keeps nothing that must survive: applied positions and
 * checkpoint are the targets'.
 */
public final class SessionCore {
  /** Of a pipe or a database: they are kept in checkpoints. */
  private static final int NAME_CHARS_MAX = 4_096;

  /** Between two words that a changeset is being worked on. */
  private static final long PATIENCE_MS = 2_000;

  private final SyncReceiverOptions options;
  private final UUID cluster;
  private final Outbox out = new Outbox();

  private SessionPhase phase = SessionPhase.GREETED;

  /** Null until a HELLO has named it. */
  private Source source;

  /** Null until a handshake has succeeded. */
  private ChangesetFlow changesets;

  /** It waits for this session's checkpoint to be written; null for none. */
  private Frame.Notice notice;

  /** When it was asked for last, or there was no need to. */
  private long patienceAskedAtMs;

  /**
   * @param cluster the one this receiver is of
   */
  public SessionCore(SyncReceiverOptions options, UUID cluster) {
    this.options = options;
    this.cluster = cluster;
  }

  /** What to do now; in this order. */
  public List<SessionEffect> step(SessionEvent event, long nowMs) {
    switch (phase.fit(event)) {
      case EXPECTED -> happened(event, nowMs);
      case LATE -> {}
      case IMPOSSIBLE -> impossible(event);
    }
    if (out.closed()) {
      leave();
    }
    return out.take();
  }

  private void impossible(SessionEvent event) {
    out.want(new SessionEffect.Log("passed over in phase " + phase + ": " + event));
    assert false : event + " in phase " + phase;
  }

  private void happened(SessionEvent event, long nowMs) {
    if (event instanceof SessionEvent.Received received) {
      received(received.frame(), nowMs);
    } else if (event instanceof SessionEvent.Opened opened) {
      opened(opened);
    } else if (event instanceof SessionEvent.Failed failed) {
      out.refuse(failed.why(), failed.text());
    } else if (event instanceof SessionEvent.Superseded) {
      out.refuse(Refusal.SHAKE_AGAIN, "the source is fed over another connection");
    } else if (event instanceof SessionEvent.CheckpointLost lost) {
      out.refuse(Refusal.SHAKE_AGAIN, lost.text());
    } else if (event instanceof SessionEvent.CheckpointWritten) {
      heedNotice();
    } else if (event instanceof SessionEvent.NoticeHeeded heeded) {
      out.say(new Frame.NoticeDone(heeded.pipeNumber()));
    } else if (event instanceof SessionEvent.DeviceShared device) {
      shared(device.shared());
    } else if (event instanceof SessionEvent.Tick) {
      tick(nowMs);
    } else if (event instanceof SessionEvent.Disconnected) {
      disconnected();
    } else if (changesets != null) {
      move(event, nowMs);
    }
  }

  // ---------------------------------------------------------------- what the sender says

  private void received(Frame.FromSender frame, long nowMs) {
    if (frame instanceof Frame.Hello hello) {
      hello(hello);
    } else if (frame instanceof Frame.Notice told) {
      notice = told;
      if (phase == SessionPhase.OPEN && source.equals(told.source())) {
        out.want(new SessionEffect.WriteCheckpoint());
      } else {
        heedNotice();
      }
    } else if (phase != SessionPhase.OPEN) {
      out.refuse(Refusal.PROTOCOL, frame.getClass().getSimpleName() + " before HELLO");
    } else {
      changesets.receive(frame, nowMs);
    }
  }

  private void hello(Frame.Hello hello) {
    if (phase != SessionPhase.GREETED) {
      out.refuse(Refusal.PROTOCOL, "a second HELLO");
    } else if (hello.source().clusterId().equals(cluster)) {
      out.refuse(Refusal.SAME_CLUSTER, "sender and receiver are one cluster, " + cluster);
    } else if (hello.pipeName().length() > NAME_CHARS_MAX
        || hello.database().length() > NAME_CHARS_MAX) {
      out.refuse(Refusal.PROTOCOL, "a name of more than " + NAME_CHARS_MAX + " characters");
    } else {
      phase = SessionPhase.OPENING;
      source = hello.source();
      out.want(new SessionEffect.Open(hello));
    }
  }

  private void opened(SessionEvent.Opened opened) {
    phase = SessionPhase.OPEN;
    changesets =
        new ChangesetFlow(options.loadMsMax(), opened.positions(), opened.checkpoint(), out);
    out.say(
        new Frame.Welcome(
            opened.checkpoint().session(),
            opened.checkpoint().position(),
            opened.diverged(),
            opened.receivers()));
  }

  /** The checkpoint has all that this session applied: from here on it is the notice's to write. */
  private void heedNotice() {
    Frame.Notice heeded = notice;
    notice = null;
    if (heeded != null) {
      if (phase == SessionPhase.OPEN && source.equals(heeded.source())) {
        leave();
      }
      out.want(new SessionEffect.HeedNotice(heeded));
    }
  }

  // ---------------------------------------------------------------- changesets

  private void move(SessionEvent event, long nowMs) {
    if (event instanceof SessionEvent.RoomAgain) {
      changesets.admitWaiting(nowMs);
    } else if (event instanceof SessionEvent.Admitted admitted) {
      changesets.admitted(admitted.end(), admitted.heldBytes(), nowMs);
    } else if (event instanceof SessionEvent.NoRoom none) {
      changesets.noRoom(none.end(), nowMs);
    } else if (event instanceof SessionEvent.TooLarge file) {
      changesets.tooLarge(file.end(), file.text());
    } else if (event instanceof SessionEvent.ContentTaken content) {
      changesets.contentTaken(content.chunk(), content.good(), nowMs);
    } else if (event instanceof SessionEvent.Finished finished) {
      changesets.finished(finished.end(), finished.good(), nowMs);
    } else {
      changesets.loading(event, nowMs);
    }
  }

  /** Both are kept; the sender is to know. */
  private void shared(SharedDevice device) {
    out.say(new Frame.Shared(device.device(), device.otherClusterId()));
  }

  // ---------------------------------------------------------------- time and ends

  private void tick(long nowMs) {
    if (phase != SessionPhase.OPEN) {
      return;
    }
    changesets.endOverdue(nowMs);
    // What takes long here is not taken for a receiver that is stuck.
    if (!changesets.working()) {
      patienceAskedAtMs = nowMs;
    } else if (nowMs - patienceAskedAtMs >= PATIENCE_MS) {
      patienceAskedAtMs = nowMs;
      out.say(new Frame.Wait());
    }
  }

  /** What is being applied is finished; the rest stays in staging. */
  private void disconnected() {
    out.close();
    leave();
    if (changesets != null) {
      out.want(new SessionEffect.WriteCheckpoint());
    }
  }

  private void leave() {
    if (phase == SessionPhase.OVER) {
      return;
    }
    phase = SessionPhase.OVER;
    notice = null;
    out.want(new SessionEffect.Leave());
    if (changesets != null) {
      changesets.end();
    }
  }

  /** Whether it takes no more frames. */
  public boolean over() {
    return phase == SessionPhase.OVER;
  }

  /** Whether hands are shaken, and it takes changesets. */
  public boolean open() {
    return phase == SessionPhase.OPEN;
  }
}
