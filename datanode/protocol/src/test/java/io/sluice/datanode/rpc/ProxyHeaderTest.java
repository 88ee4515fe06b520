package io.sluice.datanode.rpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.codec.LineBasedFrameDecoder;
import io.sluice.common.net.WhiteList;
import java.net.Socket;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProxyHeaderTest {
  private static final String VERSION_1 = "PROXY TCP4 192.0.2.7 192.0.2.1 5 443\r\n";
  private static final String SIGNATURE_2 = "0d0a0d0a000d0a515549540a";

  /**
   * Returns the peer and the first line as a listener sees them, or nothing if it closes the
   * connection.
   */
  private static String seen(String listed, String sent) throws Exception {
    var security = new PortSecurity(null, true, null, WhiteList.parse(listed), WhiteList.ALL);
    var loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try (var socket = new Socket()) {
      socket.connect(
          TcpListener.bind(
                  loops,
                  "127.0.0.1",
                  0,
                  () -> security,
                  channel ->
                      channel
                          .pipeline()
                          .addLast(
                              new LineBasedFrameDecoder(100),
                              new Echo(channel.remoteAddress().getAddress().getHostAddress())))
              .localAddress());
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(sent.getBytes(ISO_8859_1));
      return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    } finally {
      loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }

  private static String version2(String hex) {
    return new String(HexFormat.of().parseHex(SIGNATURE_2 + hex), ISO_8859_1);
  }

  @Test
  void aListedAddressNamesThePeerOnce() throws Exception {
    assertThat(seen("127.0.0.1", VERSION_1 + "hello\n")).isEqualTo("192.0.2.7 hello");
    assertThat(seen("127.0.0.1", version2("2111000cc0000208c0000201000501bb") + VERSION_1))
        .isEqualTo("192.0.2.8 " + VERSION_1.strip());
  }

  @Test
  void aLocalClientAndAHealthCheckKeepTheirAddress() throws Exception {
    assertThat(seen("127.0.0.1", "hello\n")).isEqualTo("127.0.0.1 hello");
    assertThat(seen("127.0.0.1", version2("20000000") + "hello\n")).isEqualTo("127.0.0.1 hello");
  }

  @Test
  void anUnlistedAddressAndAMalformedHeaderNameNoPeer() throws Exception {
    assertThat(seen("127.0.0.2", VERSION_1)).startsWith("127.0.0.1 PROXY");
    assertThat(seen("127.0.0.1", "PROXY TCP4 name 192.0.2.1 5 443\r\nhello\n")).isEmpty();
  }

  private static final class Echo extends SimpleChannelInboundHandler<ByteBuf> {
    private final String peer;

    Echo(String peer) {
      this.peer = peer;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf line) {
      var _ =
          ctx.writeAndFlush(
                  Unpooled.copiedBuffer(peer + " " + line.toString(ISO_8859_1), ISO_8859_1))
              .addListener(ChannelFutureListener.CLOSE);
    }
  }
}
