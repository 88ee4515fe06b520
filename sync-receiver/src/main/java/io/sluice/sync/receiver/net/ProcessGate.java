package io.sluice.sync.receiver.net;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.sluice.common.rpc.ProcessSighting;
import io.sluice.common.rpc.SenderProcessId;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.receiver.contact.ConnectedProcesses;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds back the first request of a connection until its process is admitted, and ends the
 * connection if that process turns out to be a copy (ADR 77). A connection that names no process
 * passes. Runs on the channel's event loop.
 */
public final class ProcessGate extends ChannelDuplexHandler {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  /** After this time without a verdict, the ConfigNodes are presumed to be unavailable. */
  private static final long VERDICT_MS_MAX = 4_000;

  private final SessionHost host;
  private final ConnectedProcesses processes;
  private final Verdicts verdicts = new Verdicts();
  private ChannelHandlerContext ctx;
  private String address = "";
  private int version;
  private long greetedAtMs;
  private String claimedUser = "";
  private String user = "";
  private Optional<HeartbeatInterval> heartbeats = Optional.empty();
  private OptionalLong checkedAtMs = OptionalLong.empty();
  private Phase phase = Phase.UNNAMED;

  /** Null in the phase UNNAMED. */
  private Frame.SenderProcess process;

  /** Null unless the phase is WAITING. */
  private Frame.FromSender held;

  private boolean historyRead;

  private enum Phase {
    UNNAMED,
    NAMED,
    WAITING,
    ADMITTED,
    ENDED
  }

  /** Creates the gate of one connection. */
  public ProcessGate(SessionHost host, ConnectedProcesses processes) {
    this.host = host;
    this.processes = processes;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    ctx = context;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The caller has the promise.
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (message instanceof Frame.Greeting greeting) {
      version = greeting.version();
      greetedAtMs = host.clock().nowMs();
      address = ((InetSocketAddress) ctx.channel().remoteAddress()).getAddress().getHostAddress();
    } else if (message instanceof Frame.Believed) {
      user = claimedUser;
    }
    ctx.write(message, promise);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof Frame.SenderProcess named
        && phase == Phase.UNNAMED
        && version >= Opening.VERSION_5) {
      // A peer that lacks the required credentials is refused later, and must not be recorded.
      if (!user.isEmpty() || host.users().requirement().isEmpty()) {
        process = named;
        phase = Phase.NAMED;
      }
    } else if (message instanceof Frame.Alive && checkedAtMs.isPresent()) {
      processes.alive(id(), checkedAtMs.getAsLong());
      checkedAtMs = OptionalLong.empty();
    } else if (phase == Phase.NAMED
        && message instanceof Frame.FromSender frame
        && isRequest(frame)) {
      phase = Phase.WAITING;
      held = frame;
      join(false);
    } else {
      pass(message);
    }
  }

  private void pass(Object message) {
    if (message instanceof Frame.Identify identify
        && phase == Phase.UNNAMED
        && claimedUser.isEmpty()) {
      claimedUser = identify.user();
    } else if (message instanceof Frame.Introduction introduction) {
      heartbeats = Optional.of(introduction.interval());
    } else if (message instanceof Frame.Heartbeat && phase == Phase.ADMITTED) {
      heartbeats.ifPresent(interval -> processes.heartbeat(id(), interval));
    } else if (phase == Phase.WAITING && !(message instanceof Frame.Ping)) {
      end(
          new Frame.Refused(
              Refusal.PROTOCOL, "a frame arrived before the previous request was answered"));
    }
    ctx.fireChannelRead(message);
  }

  private static boolean isRequest(Frame.FromSender frame) {
    return frame instanceof Frame.Hello
        || frame instanceof Frame.Notice
        || frame instanceof Frame.Heartbeat
        || frame instanceof Frame.RepeatDrop
        || ReceiverConnection.asks(frame);
  }

  private SenderProcessId id() {
    return new SenderProcessId(
        process.clusterId().toString(), process.dataNode(), user, process.number());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The timer does nothing once there is a verdict.
  private void join(boolean original) {
    long timeoutMs = heartbeats.orElse(HeartbeatInterval.DEFAULT).timeoutMs();
    processes.join(
        new ProcessSighting(
            id(),
            address,
            greetedAtMs,
            host.clock().nowMs(),
            timeoutMs,
            true,
            process.refusedBefore(),
            original),
        verdicts);
    ctx.executor()
        .schedule(
            () -> {
              if (phase == Phase.WAITING) {
                processes.arbiterUnavailable();
              }
            },
            VERDICT_MS_MAX,
            TimeUnit.MILLISECONDS);
  }

  private void admitted() {
    if (phase == Phase.WAITING) {
      Frame.FromSender request = held;
      held = null;
      phase = Phase.ADMITTED;
      pass(request);
      ctx.fireChannelReadComplete();
    }
  }

  private void refused(Frame.Refused refusal) {
    if (held instanceof Frame.Hello hello && refusal.code() == Refusal.DUPLICATE && !historyRead) {
      historyRead = true;
      host.workers()
          .execute(
              () -> {
                boolean original = isOriginal(hello);
                onLoop(
                    () -> {
                      if (original && phase == Phase.WAITING) {
                        join(true);
                      } else {
                        end(refusal);
                      }
                    });
              });
    } else {
      end(refusal);
    }
  }

  private boolean isOriginal(Frame.Hello hello) {
    try {
      return SourceAdmission.isOriginal(host, hello, address);
    } catch (TargetUnavailableException | RuntimeException e) {
      LOG.debug("The history of {} will be read again at its next attempt", hello.source(), e);
      return false;
    }
  }

  private void end(Frame.Refused refusal) {
    if (phase != Phase.ENDED) {
      phase = Phase.ENDED;
      held = null;
      ctx.fireUserEventTriggered(refusal);
    }
  }

  private void sendLivenessCheck() {
    if (phase == Phase.ADMITTED && heartbeats.isPresent() && checkedAtMs.isEmpty()) {
      checkedAtMs = OptionalLong.of(host.clock().nowMs());
      var unused = ctx.writeAndFlush(new Frame.LivenessCheck(), ctx.voidPromise());
    }
  }

  private void onLoop(Runnable task) {
    if (!ctx.executor().isShuttingDown()) {
      ctx.executor().execute(task);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (process != null) {
      processes.leave(id(), verdicts);
    }
    phase = Phase.ENDED;
    ctx.fireChannelInactive();
  }

  /** Moves the calls of other threads to the event loop. */
  private final class Verdicts implements ConnectedProcesses.Connection {
    @Override
    public void admit() {
      onLoop(ProcessGate.this::admitted);
    }

    @Override
    public void refuse(Frame.Refused refusal) {
      onLoop(() -> refused(refusal));
    }

    @Override
    public void checkLiveness() {
      onLoop(ProcessGate.this::sendLivenessCheck);
    }
  }
}
