package io.sluice.sync.receiver.contact;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.sluice.common.collect.LastUsed;
import io.sluice.common.device.DeviceReport;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.pipe.FindingConverter;
import io.sluice.common.problem.Finding;
import io.sluice.common.rpc.DeviceOverwrite;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.RefusedPeer;
import io.sluice.common.rpc.SenderBacklog;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderPeer;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.rpc.SenderState;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.time.WallClock;
import io.sluice.common.value.Fields;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Observes the frames of one connection in both directions and records who is at the other end.
 * What a peer says counts as a contact only after the receiver has accepted it. Runs on the
 * channel's event loop.
 */
public final class ContactRecorder extends ChannelDuplexHandler {
  private static final int NAME_CHARS_MAX = 256;
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

  /** A busy data connection is recorded at most once in this time. */
  private static final long RECORD_INTERVAL_MS = 500;

  private static final long NO_FILE = Long.MAX_VALUE;

  private final SenderContacts contacts;
  private final Supplier<String> verifiedSubject;
  private final Supplier<String> presentedSubject;
  private final SenderPeer peer = new SenderPeer("", "", "", "");

  private boolean sendsHeartbeats;
  private boolean greeted;
  private boolean authenticated;

  /** Whether the connection was refused or has closed. */
  private boolean ended;

  /** The pipe that the peer claims to send; null before HELLO or INTRODUCTION. */
  private SenderPipe pipe;

  private String channelId;
  private String database;
  private PipeCondition condition;
  private Frame.Notice notice;

  /** Null if the sender describes its problems only as the text of a cause. */
  private ReportedProblems problems;

  /** The encoded status of the sender; null until it has sent one. */
  private ByteBuffer status;

  /** The answers to inspections that the next heartbeat reports, by request. */
  private final Map<Long, ByteBuffer> answers = new LastUsed<>(Outcomes.REQUESTS_MAX);

  /** The latest report of devices; null if there was none. A heartbeat takes its changes. */
  private DeviceReport devices;

  /** The directives that were last sent on this connection; null if there were none. */
  private Frame.Directives directed;

  /** Whether the receiver has accepted the pipe's HELLO or heartbeat, and no NOTICE since. */
  private boolean accepted;

  private long recordedAtMs;

  /** When rows were last treated like an announced file. */
  private long rowsAtMs = Long.MIN_VALUE / 2;

  /** The ends of the first and the last announced file that are not known to be applied. */
  private long firstFileEnd = NO_FILE;

  private long lastFileEnd;

  /** A warning that the ConfigNode has decided on, and that is therefore sent at once. */
  record Confirmed(Frame.Shared warning) {}

  /**
   * Creates a recorder for a new connection.
   *
   * @param verifiedSubject the subject of the peer's certificate if that is valid, otherwise empty
   * @param presentedSubject the subject of any certificate that the peer has presented
   */
  public ContactRecorder(
      SenderContacts contacts,
      Supplier<String> verifiedSubject,
      Supplier<String> presentedSubject) {
    this.contacts = contacts;
    this.verifiedSubject = verifiedSubject;
    this.presentedSubject = presentedSubject;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (message instanceof Opening opening) {
      opened(opening, (InetSocketAddress) ctx.channel().remoteAddress());
    } else if (greeted && !ended) {
      received(message);
    }
    ctx.fireChannelRead(message);
  }

  private void opened(Opening opening, InetSocketAddress address) {
    peer.setAddress(address == null ? "" : address.getAddress().getHostAddress());
    sendsHeartbeats = opening.highestVersion() >= Opening.VERSION_4;
    if (opening.highestVersion() == Opening.VERSION_MIN) {
      // These releases do not name their version, but they offer different ranges.
      boolean first = opening.lowestVersion() < Opening.VERSION_MIN;
      peer.setVersion(
          FeatureLevels.version(first ? FeatureLevels.OF_0_1_0 : FeatureLevels.OF_0_2_0));
    }
  }

  private void received(Object message) {
    if (message instanceof Frame.Identify identify && peer.getUser().isEmpty()) {
      peer.setUser(name(identify.user()));
    } else if (message instanceof Frame.Hello hello && pipe == null) {
      database = name(hello.database());
      channelId = hello.source().regionId().toString();
      pipe =
          pipe(hello.source().clusterId(), hello.pipeName(), hello.pipeNumber())
              .setCreatedAtMs(hello.pipeCreatedAtMs());
    } else if (message instanceof Frame.Introduction sender && pipe == null) {
      channelId = UUID.randomUUID().toString();
      peer.setVersion(name(sender.version()));
      pipe =
          pipe(sender.clusterId(), sender.pipeName(), sender.pipeNumber())
              .setCreatedAtMs(sender.pipeCreatedAtMs())
              .setClusterName(name(sender.clusterName()))
              .setPrefix(name(sender.prefix()))
              .setHeartbeatIntervalSeconds(sender.interval().seconds());
    } else if (message instanceof Frame.Heartbeat heartbeat) {
      condition = heartbeat.condition();
    } else if (message instanceof Frame.Problems report) {
      problems = new ReportedProblems(report, contacts.nowMs());
    } else if (message instanceof Frame.Devices frame) {
      devices = frame.report();
    } else if (message instanceof Frame.Inspected answer) {
      answers.put(answer.requestId(), answer.table());
    } else if (message instanceof Frame.Status report) {
      status = Fields.encode(out -> ManagementBytes.write(out, report.status()));
      // A sender that opts out discards its directives.
      directed = report.status().isManaged() ? directed : null;
    } else if (message instanceof Frame.Notice told) {
      notice = told;
    } else if (message instanceof Frame.FileBegin file) {
      firstFileEnd = Math.min(firstFileEnd, file.end());
      lastFileEnd = file.end();
    } else if (message instanceof Frame.RowRange rows
        && contacts.nowMs() - rowsAtMs >= RECORD_INTERVAL_MS) {
      rowsAtMs = contacts.nowMs();
      firstFileEnd = Math.min(firstFileEnd, rows.end());
      lastFileEnd = rows.end();
    } else if (accepted
        && condition == null
        && contacts.nowMs() - recordedAtMs >= RECORD_INTERVAL_MS) {
      contacts.add(heard());
    }
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The caller has the promise.
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    if ((message instanceof Frame.Shared shared && !ended && reportAndHoldBack(shared, ctx))
        || (message instanceof Frame.Directives directives && !isNews(directives))) {
      promise.trySuccess();
      return;
    }
    if (!ended) {
      sent(message, ctx);
    }
    ctx.write(message instanceof Confirmed confirmed ? confirmed.warning() : message, promise);
  }

  /** The link may be metered, so a connection does not carry the same directives twice in a row. */
  private boolean isNews(Frame.Directives directives) {
    boolean news = !ended && !directives.equals(directed);
    directed = directives;
    return news;
  }

  /**
   * Reports a shared device, and returns whether the warning must wait for the ConfigNode, which
   * alone knows if this sender has replaced the other one (ADR 54).
   */
  private boolean reportAndHoldBack(Frame.Shared shared, ChannelHandlerContext ctx) {
    var overwrite =
        new DeviceOverwrite(
            shared.otherClusterId().toString(), shared.device(), pipe.getClusterId());
    boolean holdsBack = sendsHeartbeats && contacts.reported();
    if (holdsBack) {
      // The ConfigNode addresses its decision to the sending cluster.
      contacts.opened(pipe.getClusterId(), ctx.channel());
    }
    contacts.add(overwrite);
    return holdsBack;
  }

  private void sent(Object message, ChannelHandlerContext ctx) {
    if (message instanceof Frame.Greeting) {
      greeted = true;
      peer.setCertificate(name(verifiedSubject.get()));
    } else if (message instanceof Frame.Believed) {
      authenticated = true;
    } else if (message instanceof Frame.Welcome) {
      accepted = true;
      contacts.add(heard());
    } else if (message instanceof Frame.HeartbeatAck) {
      accepted = true;
      contacts.opened(channelId, ctx.channel());
      SenderContact heartbeat = heartbeat();
      if (status != null) {
        heartbeat.setReport(status);
        answers.forEach(heartbeat::putToAnswers);
        answers.clear();
        contacts
            .takeDirectives(heartbeat)
            .filter(this::isNews)
            .ifPresent(
                open -> {
                  var unused = ctx.write(open, ctx.voidPromise());
                });
      }
      if (devices != null) {
        heartbeat.addToDevices(Fields.encode(devices::write));
        contacts
            .takeDevices(heartbeat, devices)
            .ifPresent(
                list -> {
                  var unused = ctx.write(list, ctx.voidPromise());
                });
        devices = devices.unchanged();
      }
      contacts.add(heartbeat);
    } else if (message instanceof Frame.Applied applied && applied.end() >= firstFileEnd) {
      firstFileEnd = applied.end() < lastFileEnd ? applied.end() + 1 : NO_FILE;
      contacts.add(heard().setDataAtMs(contacts.nowMs()));
    } else if (message instanceof Frame.NoticeDone) {
      noticeDone();
    } else if (message instanceof Frame.Refused refusal) {
      ended = true;
      if (needsOperator(refusal.code())) {
        refused(refusal);
      }
    }
  }

  private SenderContact heartbeat() {
    SenderContact contact = heard().setCause(text(condition.cause(), Integer.MAX_VALUE));
    if (problems != null) {
      List<Finding> findings = problems.findings(contacts.nowMs(), WallClock.SYSTEM.nowMs());
      contact
          .setCause(condition.describing(findings).cause())
          .setFindings(FindingConverter.toWire(findings))
          .setSummarySeconds(problems.frame().summarySeconds());
    }
    condition
        .backlog()
        .map(
            left ->
                new SenderBacklog(left.bytes(), left.unsealedRows(), left.seconds())
                    .setLiveSeconds(left.liveSeconds()))
        .ifPresent(contact::setBacklog);
    return switch (condition.state()) {
      case CURRENT -> contact.setState(SenderState.ONLINE);
      case BEHIND -> contact.setState(SenderState.BEHIND);
      case REFUSED -> contact.setState(SenderState.REFUSED);
      case STOPPED -> contact.setState(SenderState.BEHIND).setStatus(PipeStatus.STOP);
      case DROPPED -> contact.setState(SenderState.SILENT).setStatus(PipeStatus.DROP);
    };
  }

  private void noticeDone() {
    accepted = false;
    boolean dropped = notice.what() == Frame.Notice.What.DROP;
    contacts.add(
        new SenderContact(
                notice.source().regionId().toString(),
                pipe(notice.source().clusterId(), "", notice.pipeNumber()),
                new SenderPeer(peer),
                dropped ? PipeStatus.DROP : PipeStatus.STOP,
                false)
            .setHeardAtMs(contacts.nowMs()));
  }

  private static boolean needsOperator(Refusal code) {
    return switch (code) {
      case TOO_MANY_CONNECTIONS, SHAKE_AGAIN, UNAVAILABLE, CHECKSUM, PROTOCOL, STOPPING -> false;
      case SAME_CLUSTER -> false; // The pipe is this cluster's own, so SHOW PIPES reports it.
      default -> true;
    };
  }

  private void refused(Frame.Refused refusal) {
    String cause = text(refusal.text(), PipeCondition.CAUSE_CHARS_MAX);
    boolean admittedWithoutUser =
        greeted
            && peer.getUser().isEmpty()
            && refusal.code() != Refusal.CREDENTIALS
            && refusal.code() != Refusal.WHITE_LIST;
    // A copy gets a row of its own. The row with its cluster ID belongs to the accepted sender.
    boolean copy = sendsHeartbeats && refusal.code() == Refusal.DUPLICATE;
    if (!copy && (accepted || authenticated || admittedWithoutUser)) {
      if (pipe != null) {
        contacts.add(heard().setOpen(false).setRefusal(cause));
      }
    } else if (!greeted
        || !sendsHeartbeats
        || (pipe != null && pipe.getHeartbeatIntervalSeconds() > 0)) {
      // The data connections of a sender with heartbeats would only repeat its refusal.
      SenderPeer claimed = new SenderPeer(peer).setCertificate(name(presentedSubject.get()));
      boolean byAddress = refusal.code() == Refusal.WHITE_LIST;
      contacts.add(new RefusedPeer(claimed, cause, contacts.nowMs(), byAddress).setClaimed(pipe));
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    if (accepted) {
      contacts.closed(channelId, ctx.channel());
      contacts.closed(pipe.getClusterId(), ctx.channel());
      contacts.add(contact().setOpen(false));
    }
    // Changesets that are still being applied must not make the connection look open again.
    ended = true;
    ctx.fireChannelInactive();
  }

  private SenderContact heard() {
    recordedAtMs = contacts.nowMs();
    return contact().setHeardAtMs(recordedAtMs);
  }

  private SenderContact contact() {
    return new SenderContact(channelId, pipe, new SenderPeer(peer), PipeStatus.RUNNING, true)
        .setDatabase(database);
  }

  private static SenderPipe pipe(UUID clusterId, String name, long number) {
    return new SenderPipe(clusterId.toString(), "", name(name), number, 0, "", 0);
  }

  static String name(String untrusted) {
    return text(untrusted, NAME_CHARS_MAX);
  }

  static String text(String untrusted, int charsMax) {
    String truncated = untrusted.substring(0, Math.min(untrusted.length(), charsMax));
    return CONTROL.matcher(truncated).replaceAll("?");
  }
}
