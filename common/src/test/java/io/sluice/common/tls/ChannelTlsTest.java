package io.sluice.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslProvider;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Channels on loopback, with either engine at either end: each refusal names the same cause. */
@Tag("security")
class ChannelTlsTest {
  private static final String[] LOCAL = {"dns:localhost", "ip:127.0.0.1"};
  private static final String ENGINES =
      """
      OPENSSL, OPENSSL
      OPENSSL, JDK
      JDK, OPENSSL
      JDK, JDK
      """;

  @TempDir private static Path folder;
  private static final Map<String, Path> STORES = new HashMap<>();
  private static StoreFile trusted;
  private static EventLoopGroup loops;

  @BeforeAll
  static void issue() throws Exception {
    TestAuthority authority = TestAuthority.create(folder, "plant");
    trusted = StoreFile.of("trust_store_path", authority.trustStore(), TestAuthority.PASSWORD);
    STORES.put("good", authority.issue("good", LOCAL));
    STORES.put("old", authority.issue("old", -20, 10, LOCAL));
    STORES.put("new", authority.issue("new", 10, 10, LOCAL));
    STORES.put("other", authority.issue("other", "dns:cloud.plant"));
    STORES.put("strange", TestAuthority.create(folder, "stranger").issue("x", LOCAL));
    loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  }

  @AfterAll
  static void stop() {
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  /** Of one end: the session in which the other's first byte came, or what went wrong. */
  private static final class End extends ChannelInboundHandlerAdapter {
    final CompletableFuture<SSLSession> session = new CompletableFuture<>();

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof SslHandshakeCompletionEvent done) {
        if (done.isSuccess()) {
          context.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {1}));
        } else {
          session.completeExceptionally(done.cause());
        }
      }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ((ByteBuf) message).release();
      session.complete(context.pipeline().get(SslHandler.class).engine().getSession());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      session.completeExceptionally(cause);
    }

    String said() throws Exception {
      return session
          .handle((good, failure) -> failure == null ? "" : TlsFailure.reason(failure))
          .get(1, TimeUnit.MINUTES);
    }
  }

  private record Ends(End server, End client) {}

  /**
   * @param store null to show nothing
   */
  private static TlsIdentity identity(String store) throws Exception {
    return TlsIdentity.load(
        store == null
            ? null
            : StoreFile.of("key_store_path", STORES.get(store), TestAuthority.PASSWORD),
        trusted);
  }

  private static Ends connect(SslProvider server, String shown, SslProvider client, String own)
      throws Exception {
    Assumptions.assumeTrue(
        OpenSsl.isAvailable() || (server == SslProvider.JDK && client == SslProvider.JDK));
    return connect(identity(shown).channels(server), identity(own).channels(client));
  }

  private static Ends connect(ChannelTls here, ChannelTls there) throws Exception {
    Ends ends = new Ends(new End(), new End());
    Channel listener = listener(here, ends.server());
    int port = ((InetSocketAddress) listener.localAddress()).getPort();
    Channel connection =
        new Bootstrap()
            .group(loops)
            .channel(NioSocketChannel.class)
            .handler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channel
                        .pipeline()
                        .addLast(
                            there.connecting().newHandler(channel.alloc(), "127.0.0.1", port),
                            ends.client());
                  }
                })
            .connect("127.0.0.1", port)
            .sync()
            .channel();
    ends.client().said();
    ends.server().said();
    connection.close().sync();
    listener.close().sync();
    return ends;
  }

  private static Channel listener(ChannelTls tls, End end) throws InterruptedException {
    return new ServerBootstrap()
        .group(loops)
        .channel(NioServerSocketChannel.class)
        .childHandler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel channel) {
                channel.pipeline().addLast(tls.listening().newHandler(channel.alloc()), end);
              }
            })
        .bind("127.0.0.1", 0)
        .sync()
        .channel();
  }

  /** So do OpenSSL's clients, such as Python's: they refuse before they encrypt. */
  @ParameterizedTest
  @EnumSource(names = {"OPENSSL", "JDK"})
  void aRefusalInPlainTextIsUnderstood(SslProvider server) throws Exception {
    Assumptions.assumeTrue(OpenSsl.isAvailable() || server == SslProvider.JDK);
    End end = new End();
    Channel listener = listener(identity("good").channels(server), end);
    SSLEngine client = SSLContext.getDefault().createSSLEngine();
    client.setUseClientMode(true);
    ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
    client.wrap(ByteBuffer.allocate(0), hello);
    byte[] badCertificate = {21, 3, 3, 0, 2, 2, 42};
    try (Socket socket =
        new Socket("127.0.0.1", ((InetSocketAddress) listener.localAddress()).getPort())) {
      socket.getOutputStream().write(hello.array(), 0, hello.position());
      assertThat(socket.getInputStream().read()).as("an answer").isNotNegative();
      socket.getOutputStream().write(badCertificate);
      assertThat(end.said()).contains("does not accept this end's certificate");
    }
    listener.close().sync();
  }

  @Test
  void theNativeEngineIsThereOnLinux() {
    Assumptions.assumeTrue(System.getProperty("os.name").equals("Linux"));
    assertThat(ChannelTls.fastest()).isEqualTo(SslProvider.OPENSSL);
  }

  /** The native engine does not know these keys: with it, nobody would get in. */
  @ParameterizedTest
  @ValueSource(strings = {"-keyalg Ed25519", "-keyalg EC -groupname secp521r1"})
  void otherKeysThanTheUsualOnesWorkToo(String keys) throws Exception {
    TestAuthority authority =
        TestAuthority.create(folder, "unusual" + keys.length(), List.of(keys.split(" ")));
    TlsIdentity node =
        TlsIdentity.load(
            StoreFile.of("key_store_path", authority.issue("node", LOCAL), TestAuthority.PASSWORD),
            StoreFile.of("trust_store_path", authority.trustStore(), TestAuthority.PASSWORD));
    SSLSession session = connect(node.channels(null), node.channels(null)).server().session.get();
    assertThat(node.clientSubject(session).orElseThrow()).hasToString("CN=node");
  }

  @Test
  void theJdksSettingsHoldForEveryEngine() throws Exception {
    SSLSession session =
        connect(SslProvider.OPENSSL, "good", SslProvider.OPENSSL, "good").server().session.get();
    assertThat(session.getProtocol()).isEqualTo("TLSv1.3");
    assertThat(identity("good").channels(SslProvider.OPENSSL).listening().cipherSuites())
        .isSubsetOf(SSLContext.getDefault().getDefaultSSLParameters().getCipherSuites());
  }

  @ParameterizedTest
  @CsvSource(textBlock = ENGINES)
  void namesTheSender(SslProvider server, SslProvider client) throws Exception {
    TlsIdentity judge = identity("good");
    SSLSession good = connect(server, "good", client, "good").server().session.get();
    assertThat(good.getCipherSuite()).isEqualTo("TLS_AES_128_GCM_SHA256");
    assertThat(judge.clientSubject(good).orElseThrow()).hasToString("CN=good");
    assertThat(judge.clientSubject(connect(server, "good", client, null).server().session.get()))
        .isEmpty();
    assertThat(refusal(judge, connect(server, "good", client, "old")))
        .startsWith("the certificate of CN=old expired at 20");
    assertThat(refusal(judge, connect(server, "good", client, "strange")))
        .endsWith("authority that is not trusted here: CN=stranger");
  }

  private static String refusal(TlsIdentity judge, Ends ends) throws Exception {
    try {
      return "takes " + judge.clientSubject(ends.server().session.get());
    } catch (CertificateException e) {
      return e.getMessage();
    }
  }

  @ParameterizedTest
  @CsvSource(textBlock = ENGINES)
  void namesWhatIsWrongWithTheServer(SslProvider server, SslProvider client) throws Exception {
    assertThat(refused(server, "old", client))
        .startsWith("the certificate of CN=old expired at 20");
    assertThat(refused(server, "new", client))
        .startsWith("the certificate of CN=new is not valid before 20");
    assertThat(refused(server, "other", client))
        .isEqualTo("the certificate of CN=other is for cloud.plant, not for the host 127.0.0.1");
    assertThat(refused(server, "strange", client))
        .isEqualTo(
            "the certificate of CN=x is of an authority that is not trusted here: CN=stranger");
  }

  private static String refused(SslProvider server, String shown, SslProvider client)
      throws Exception {
    Ends ends = connect(server, shown, client, null);
    assertThat(ends.server().said())
        .matches(
            "the other end refused with the alert (certificate_(unknown|expired)|unknown_ca"
                + "|bad_certificate): .*");
    return ends.client().said();
  }
}
