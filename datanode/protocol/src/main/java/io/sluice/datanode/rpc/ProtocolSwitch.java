package io.sluice.datanode.rpc;

import io.netty.channel.Channel;
import io.sluice.sync.receiver.ForeignSender;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** What else than client calls may arrive on the client port. */
public sealed interface ProtocolSwitch {

  /**
   * A connection whose first four bytes, big-endian, are {@code magic} is another cluster's sender:
   * {@code attach} adds its handlers to the channel's pipeline, on the channel's event loop, and
   * then sees the stream from its first byte, the magic included. IoTDB's senders make client calls
   * instead, which {@code foreign} subjects to the same rules.
   */
  record Sync(
      int magic,
      Consumer<Channel> attach,
      Function<Channel, ForeignSender> foreign,
      Map<Integer, Consumer<Channel>> others)
      implements ProtocolSwitch {
    /** Creates a switch without other protocols. */
    public Sync(int magic, Consumer<Channel> attach, Function<Channel, ForeignSender> foreign) {
      this(magic, attach, foreign, Map.of());
    }

    /** Returns what attaches the protocol that begins with these bytes, or null. */
    Consumer<Channel> protocolOf(int firstBytes) {
      return firstBytes == magic ? attach : others.get(firstBytes);
    }
  }

  /** Client calls only. */
  record None() implements ProtocolSwitch {}
}
