package io.sluice.datanode.pipe.history;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.sluice.common.rpc.SenderBacklog;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.FrameDecoder;
import io.sluice.common.sync.frame.FrameEncoder;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.receiver.contact.ContactRecorder;
import io.sluice.sync.receiver.contact.SenderContacts;
import io.sluice.sync.receiver.net.ReceiverConnection;
import io.sluice.sync.receiver.net.SessionHost;
import io.sluice.sync.receiver.port.SenderUsers;
import io.sluice.sync.receiver.staging.StagingArea;
import io.sluice.sync.sender.sim.VirtualLoop;
import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The production receiver of a {@link VirtualNode}, from TLS to the stores. */
final class VirtualReceiver implements ReceiverConnection.Admission {
  private final SessionHost host;
  private final SenderContacts contacts;
  private final Optional<SslContext> tls;
  private long contentBytes;
  private long reportFrames;

  VirtualReceiver(VirtualLoop loop, VirtualNode node, Optional<SslContext> tls) throws IOException {
    var cluster = new DirectCloud(node.clusterId(), node::region);
    this.tls = tls;
    this.contacts = new SenderContacts(loop);
    this.host =
        new SessionHost(
            SyncReceiverOptions.DEFAULT,
            cluster,
            cluster,
            StagingArea.open(node.home.resolve("staging"), 1 << 30),
            loop,
            loop,
            new AtomicLong()::incrementAndGet,
            SenderUsers.NONE);
  }

  void accept(Channel channel) {
    channel
        .pipeline()
        .addLast(new IdleStateHandler(host.options().silenceMsMax(), 0, 0, TimeUnit.MILLISECONDS));
    if (tls.isPresent()) {
      SslHandler handler = tls.get().newHandler(channel.alloc());
      handler.setHandshakeTimeout(2, TimeUnit.MINUTES);
      channel.pipeline().addLast(handler);
    }
    channel
        .pipeline()
        .addLast(
            new FrameDecoder(true),
            new FrameEncoder(),
            new ContentCounter(),
            new ContactRecorder(contacts, () -> "", () -> ""),
            new ReceiverConnection(host, this));
  }

  /**
   * Returns the bytes of all files and rows that have arrived, whether or not they were applied.
   */
  long contentBytes() {
    return contentBytes;
  }

  long reportFrames() {
    return reportFrames;
  }

  /** Returns what SHOW SENDERS shows, if a heartbeat has arrived since the last call. */
  Optional<SenderBacklog> takeHeartbeat() {
    return contacts.take().stream()
        .flatMap(report -> report.getContacts().stream())
        .filter(contact -> contact.isSetBacklog() && contact.isSetHeardAtMs())
        .max(Comparator.comparingLong(SenderContact::getHeardAtMs))
        .map(SenderContact::getBacklog);
  }

  private final class ContentCounter extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      if (message instanceof ByteBuf chunk) {
        contentBytes += chunk.readableBytes();
      } else if (message instanceof Frame.RowRange rows) {
        contentBytes += rows.content().remaining();
      } else if (message instanceof Frame.RowPart rows) {
        contentBytes += rows.content().remaining();
      } else if (message instanceof Frame.DeliveryReport) {
        reportFrames++;
      }
      ctx.fireChannelRead(message);
    }
  }

  @Override
  public Frame.Refused admit(Channel channel) {
    return null;
  }

  @Override
  public String subject(Channel channel) {
    return "";
  }

  @Override
  public boolean isNews(Frame.Refused refused) {
    return true;
  }

  @Override
  public void left(Channel channel) {}
}
