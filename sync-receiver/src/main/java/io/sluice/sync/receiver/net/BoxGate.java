package io.sluice.sync.receiver.net;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.sluice.common.sync.BoxName;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.receiver.port.EnrolledBoxes;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.UUID;

/**
 * Guards a connection that was admitted because of a box's certificate. The certificate counts only
 * while its key is enrolled, and only with the box's own user, name and cluster ID (ADR 79). Runs
 * on the channel's event loop.
 */
public final class BoxGate extends ChannelDuplexHandler {
  private final EnrolledBoxes boxes;
  private final X509Certificate certificate;

  /** Null until the sender has named it. */
  private UUID cluster;

  private boolean authenticated;

  /** Creates the gate for a certificate that the cluster's authority has issued. */
  public BoxGate(EnrolledBoxes boxes, X509Certificate certificate) {
    this.boxes = boxes;
    this.certificate = certificate;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The caller has the promise.
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    authenticated |= message instanceof Frame.Believed;
    ctx.write(message, promise);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    Object passed = message;
    if (message instanceof Frame.FromSender frame) {
      cluster = RevocationGate.clusterOf(frame).orElse(cluster);
      Optional<EnrolledBoxes.Box> box = boxes.ownerOf(certificate.getPublicKey());
      if (frame instanceof Frame.Introduction sender
          && box.stream().allMatch(known -> known.clusterId().equals(cluster))) {
        // The rest is checked with the next frame, so that SHOW SENDERS can list a refusal.
        passed =
            box.map(EnrolledBoxes.Box::name)
                .or(() -> BoxName.ofSubject(certificate.getSubjectX500Principal().getName()))
                .map(name -> named(sender, name))
                .orElse(sender);
      } else {
        problem(frame, box)
            .ifPresent(
                why -> ctx.fireUserEventTriggered(new Frame.Refused(Refusal.CREDENTIALS, why)));
      }
    }
    ctx.fireChannelRead(passed);
  }

  private Optional<String> problem(Frame.FromSender frame, Optional<EnrolledBoxes.Box> enrolled) {
    if (enrolled.isEmpty()) {
      return Optional.of(
          "this box is not enrolled at the receiver: it was revoked or replaced, or its user was dropped. To admit it again, run ./sluice join with a new token. A revoked box first needs ./sluice new-identity, and a token that has replace=true.");
    }
    EnrolledBoxes.Box box = enrolled.get();
    if (cluster != null && !cluster.equals(box.clusterId())) {
      return Optional.of(
          "the certificate of box %s belongs to another cluster ID. After ./sluice new-identity, run ./sluice join again."
              .formatted(box.name()));
    }
    boolean ownUser =
        frame instanceof Frame.Identify identify
            ? identify.user().equals(box.name())
            : authenticated || frame instanceof Frame.Proof || frame instanceof Frame.Ping;
    if (!ownUser) {
      return Optional.of(
          "the certificate of box %1$s is valid only with the user %1$s. Run ./sluice join again to restore the sink."
              .formatted(box.name()));
    }
    return frame instanceof Frame.Identify ? outOfDate(box) : Optional.empty();
  }

  private Optional<String> outOfDate(EnrolledBoxes.Box box) {
    try {
      certificate.checkValidity();
      return Optional.empty();
    } catch (CertificateException e) {
      return Optional.of(
          "the certificate of box %s is valid from %s to %s, which is not now by the receiver's clock. The box renews it automatically."
              .formatted(
                  box.name(),
                  certificate.getNotBefore().toInstant(),
                  certificate.getNotAfter().toInstant()));
    }
  }

  private static Frame.Introduction named(Frame.Introduction sender, String name) {
    return new Frame.Introduction(
        sender.clusterId(),
        name,
        sender.version(),
        sender.pipeName(),
        sender.pipeNumber(),
        sender.pipeCreatedAtMs(),
        sender.prefix(),
        sender.interval());
  }
}
