package io.sluice.sync.receiver.net;

import io.netty.util.NetUtil;
import io.sluice.common.sync.Claimant;
import io.sluice.common.sync.CloneMessages;
import io.sluice.common.sync.Coverages;
import io.sluice.common.sync.PipeId;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.SourceHistory;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.receiver.core.FormerSenders;
import io.sluice.sync.receiver.core.Handshake;
import io.sluice.sync.receiver.core.SourceState;
import io.sluice.sync.receiver.net.SessionOpening.Refused;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a sender may feed a source that another pipe or another copy of the sender has
 * fed before (ADR 53). An instance serves one handshake.
 */
final class SourceAdmission {

  private final SessionHost host;
  private final Source source;
  private final Claimant claimant;

  private final SourceState state;

  /** Null if the source has no checkpoint. */
  private final SourceCheckpoint checkpoint;

  private FormerSenders formerSenders;

  SourceAdmission(SessionHost host, Frame.Hello hello, String address, SourceState state) {
    this.host = host;
    this.source = hello.source();
    PipeId pipe = new PipeId(hello.pipeNumber(), hello.pipeCreatedAtMs());
    this.claimant = new Claimant(pipe, hello.epochs(), hello.logEnd(), address);
    this.state = state;
    this.checkpoint = state.checkpoint();
    this.formerSenders = state.formerSenders();
  }

  /**
   * Returns whether a sender fed its source before the present sender did. Blocks; changes nothing.
   */
  static boolean isOriginal(SessionHost host, Frame.Hello hello, String address)
      throws TargetUnavailableException {
    Optional<String> database = host.cluster().existingDatabase(hello.database());
    List<TargetRegion> targets =
        database.isEmpty() ? List.of() : host.cluster().targets(database.get());
    if (targets.isEmpty()) {
      return false;
    }
    var admission =
        new SourceAdmission(
            host, hello, address, new SourceTargets(hello.source(), targets).read());
    return admission.checkpoint != null
        && admission.formerSenders.precedes(admission.claimant, Claimant.of(admission.checkpoint));
  }

  /** Returns a refusal if the source belongs to another user. */
  Optional<Refused> foreign(SourceOwner owner) {
    return owner.accepts(state, claimant)
        ? Optional.empty()
        : Optional.of(new Refused(Refusal.CREDENTIALS, owner.refusal()));
  }

  /** Returns the history to store after {@link #admit} has accepted the sender. */
  SourceHistory history(SourceOwner owner, String database, long start) {
    SourceHistory history =
        state
            .continuedBy(claimant, start)
            .withFormerSenders(formerSenders.senders())
            .withCoverages(checkpoint == null ? coverages() : Coverages.NONE);
    // A log without an epoch has sent nothing, and could not be recognized under another user.
    return owner.user().isEmpty() || claimant.epochs().spans().isEmpty()
        ? history
        : history.boundTo(owner.user(), database);
  }

  /** Returns a refusal if the receiver has seen the sender's pipe replaced or dropped. */
  Optional<Refused> superseded(Handshake decided) {
    String cause;
    if (decided instanceof Handshake.OldPipe old) {
      cause = "is below " + old.knownPipeNumber() + ", which has shipped from this source";
    } else if (checkpoint != null
        && checkpoint.pipeNumber() == claimant.pipe().number()
        && !Claimant.of(checkpoint).pipe().equals(claimant.pipe())) {
      cause = "of this source belongs to another pipe, " + checkpoint.pipe().name();
    } else if (decided instanceof Handshake.Dropped) {
      cause = "of this source has been dropped";
    } else {
      return Optional.empty();
    }
    String remedy =
        ". A restored sender of version 0.3.0 or later continues automatically. With an older one,"
            + " drop the pipe and create it again, repeatedly if necessary.";
    String text =
        "pipe number " + claimant.pipe().number() + " " + cause + remedy + CloneMessages.REMEDY;
    return Optional.of(new Refused(Refusal.OLD_PIPE, text));
  }

  /**
   * Whether the sender's current metadata has its pipe, and not the one that replaced it here. The
   * replacement then happened in a history that the sender has lost, or in a copy of the sender.
   */
  boolean isConfirmedBy(List<PipeId> currentPipes) {
    return currentPipes.contains(claimant.pipe())
        && (checkpoint == null
            || Claimant.of(checkpoint).pipe().equals(claimant.pipe())
            || !currentPipes.contains(Claimant.of(checkpoint).pipe()));
  }

  /**
   * Admits the sender, unless it is the later of two copies and the other one is still active.
   *
   * @param reclaims whether the sender's pipe was superseded and is confirmed
   * @param living the session that feeds the source at this node now; null for none
   */
  Optional<Refused> admit(boolean reclaims, InetSocketAddress sender, ReceiverSession living) {
    if (checkpoint == null) {
      return Optional.empty();
    }
    Claimant present = Claimant.of(checkpoint);

    // Newer senders are told apart by their processes, and two of their nodes may overlap briefly.
    boolean displacesOld = living != null && living.version() < Opening.VERSION_5;
    boolean contested =
        host.displacements().isContested(source, displacesOld, host.clock().nowMs());
    boolean rival =
        contested
            || reclaims
            || !claimant.continues(present)
            || formerSenders.contradicts(claimant, present);
    if (rival && formerSenders.precedes(claimant, present)) {
      formerSenders = formerSenders.returned(claimant);
      return Optional.empty();
    }
    if (rival && living != null) {
      return Optional.of(duplicate(NetUtil.toSocketAddressString(living.sender()), sender));
    }
    if (rival && !host.divergences().accept(source, checkpoint.session(), host.clock().nowMs())) {
      return Optional.of(duplicate(present.address(), sender));
    }
    if (rival
        || !claimant.pipe().equals(present.pipe())
        || !claimant.address().equals(present.address())) {
      formerSenders = formerSenders.with(present);
    }
    return Optional.empty();
  }

  private Refused duplicate(String other, InetSocketAddress sender) {
    return new Refused(
        Refusal.DUPLICATE,
        CloneMessages.PREFIX
            + "%s and %s both send as region %s of cluster %s."
                .formatted(
                    other,
                    NetUtil.toSocketAddressString(sender),
                    source.regionId(),
                    source.clusterId())
            + CloneMessages.REMEDY);
  }

  /** Returns the index up to which pipes have delivered this sender's log. */
  long deliveredTo() {
    return state.deliveredTo(claimant);
  }

  /** Returns what is known to be delivered of this sender's log. */
  Coverages coverages() {
    return state.coverages(claimant);
  }

  boolean hasLostEntries() {
    return state.hasLostEntries(claimant);
  }
}
