package io.sluice.datanode.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.sluice.common.authority.Issuer;
import io.sluice.common.authority.Pem;
import io.sluice.common.config.HostPort;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.rpc.AuthorityInfo;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.EnrolledBox;
import io.sluice.common.rpc.JoinCatalog;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.time.WallClock;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.datanode.authority.Token;
import io.sluice.sync.receiver.net.BoxGate;
import io.sluice.sync.receiver.port.SenderUsers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a cloud's certificates are good for. */
class BoxCertificateTest {
  private static final UUID BOX = new UUID(0, 1);

  private final Catalog catalog = new Catalog();
  private final List<String> refusals = new ArrayList<>();
  private long nowMs = WallClock.SYSTEM.nowMs();
  private ManagedCertificates managed;
  private CloudAuthority cloud;
  private Issuer issuer;
  private PublicKey key;

  @BeforeEach
  void enrol(@TempDir Path home) throws Exception {
    issuer = Issuer.create("cloud");
    key = Issuer.newKey().getPublic();
    catalog.setJoins(
        new JoinCatalog(Map.of(Token.fingerprint(key), new EnrolledBox("site1", BOX.toString())))
            .setAuthority(
                new AuthorityInfo(
                    ByteBuffer.wrap(issuer.key().getEncoded()),
                    Pem.of(issuer.certificate()),
                    List.of("cloud.example.com"))));
    Settings settings = Settings.read(home, home, Map.of());
    Files.createDirectories(settings.folder(Parameters.DN_SYSTEM_DIR));
    managed = new ManagedCertificates(settings);
    cloud =
        new CloudAuthority(
            () -> catalog, managed, Optional::empty, new HostPort("0.0.0.0", 6667), () -> nowMs);
    cloud.maintain();
  }

  private X509Certificate certificate(int daysAgo) throws IOException {
    return issuer.box(key, "site1", Instant.ofEpochMilli(nowMs).minus(Duration.ofDays(daysAgo)));
  }

  private EmbeddedChannel connect(X509Certificate certificate) {
    return new EmbeddedChannel(
        new BoxGate(cloud, certificate),
        new ChannelInboundHandlerAdapter() {
          @Override
          public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            refusals.add(((Frame.Refused) event).text());
          }
        });
  }

  private static Frame identify(String user) {
    return new Frame.Identify(user, SecretBytes.of(new byte[24]));
  }

  private static Frame process(UUID cluster) {
    return new Frame.SenderProcess(cluster, 1, 1, false);
  }

  private EmbeddedChannel logIn() throws IOException {
    EmbeddedChannel channel = connect(certificate(0));
    channel.writeInbound(identify("site1"));
    channel.writeOutbound(new Frame.Believed(SecretBytes.of(new byte[32])));
    int before = refusals.size();
    channel.writeInbound(process(BOX));
    assertThat(refusals).hasSize(before);
    return channel;
  }

  @Test
  void aCertificateCountsOnlyWithItsOwnUser() throws IOException {
    connect(certificate(0)).writeInbound(process(BOX));
    connect(certificate(0)).writeInbound(identify("root"));
    connect(certificate(0)).writeInbound(identify("site1"), process(BOX));
    assertThat(refusals).hasSize(3).allMatch(text -> text.contains("only with the user site1"));
  }

  @Test
  void aBoxCannotSendUnderAnotherIdentity() throws IOException {
    logIn().writeInbound(process(new UUID(0, 2)));
    assertThat(refusals).singleElement().asString().contains("another cluster ID");
    logIn()
        .writeInbound(
            new Frame.Introduction(
                new UUID(0, 2), "", "", "p", 1, 0, "", HeartbeatInterval.DEFAULT),
            process(BOX));
    assertThat(refusals).hasSize(2);

    EmbeddedChannel channel = connect(certificate(0));
    channel.writeInbound(
        new Frame.Introduction(BOX, "site2", "", "p", 1, 0, "", new HeartbeatInterval(30)));
    assertThat(channel.<Frame.Introduction>readInbound().clusterName()).isEqualTo("site1");
  }

  @Test
  void aReplacedKeyEndsItsConnectionAndIsNotRenewed() throws IOException {
    EmbeddedChannel channel = logIn();
    catalog.getJoins().setBoxes(Map.of());
    channel.writeInbound(new Frame.Ping(1));
    assertThat(refusals).singleElement().asString().contains("not enrolled");
    assertThat(renew(certificate(0)).type()).isEqualTo(JoinMessage.Type.REJECTED);
  }

  private JoinMessage renew(X509Certificate shown) {
    return new JoinAnswers(cloud, null, null, SenderUsers.NONE, name -> false, () -> false)
        .answer(JoinMessage.of(JoinMessage.Type.RENEW), Optional.of(shown), "127.0.0.1");
  }

  @Test
  void anExpiredCertificateCannotSendButIsRenewed() throws IOException {
    connect(certificate(400)).writeInbound(identify("site1"));
    connect(Pem.parse(renew(certificate(400)).field(0))).writeInbound(identify("site1"));
    assertThat(refusals).singleElement().asString().contains("renews it automatically");
  }

  @Test
  void onlyThisAuthorityCertifiesBoxesAndNoBoxPassesForAServer() throws IOException {
    assertThat(cloud.hasIssued(certificate(0))).isTrue();
    assertThat(
            cloud.hasIssued(Issuer.create("cloud").box(key, "site1", Instant.ofEpochMilli(nowMs))))
        .isFalse();
    X509Certificate[] chain = {certificate(0)};
    assertThatThrownBy(
            () ->
                managed.server().orElseThrow().trustManager().checkServerTrusted(chain, "UNKNOWN"))
        .hasMessageContaining("server authentication");
  }

  @Test
  void theServerRenewsItsCertificateHalfWayAndIsValidIn1970() throws Exception {
    TlsIdentity first = managed.server().orElseThrow();
    nowMs += Duration.ofDays(44).toMillis();
    cloud.maintain();
    assertThat(managed.server()).containsSame(first);
    nowMs += Duration.ofDays(2).toMillis();
    cloud.maintain();
    TlsIdentity second = managed.server().orElseThrow();
    assertThat(second.expiresAt()).isEqualTo(first.expiresAt().plus(Duration.ofDays(46)));
    assertThat(
            second
                .keyManager()
                .getCertificateChain(second.keyManager().chooseServerAlias("EC", null, null)))
        .allMatch(each -> each.getNotBefore().toInstant().equals(Instant.EPOCH));
  }

  @Test
  void aMessageIsTheGoldenBytes() throws IOException {
    JoinMessage message = JoinMessage.of(JoinMessage.Type.CERTIFICATE, "a", "bc");
    assertThat(HexFormat.of().formatHex(message.toBytes()))
        .isEqualTo("534c554a00081200016100026263");
    assertThat(JoinMessage.read(new ByteArrayInputStream(message.toBytes()))).isEqualTo(message);
    JoinMessage extended = message.with(Map.of("d", "e"));
    assertThat(HexFormat.of().formatHex(extended.toBytes()))
        .isEqualTo("534c554a000e1200016100026263000164000165");
    assertThat(JoinMessage.read(new ByteArrayInputStream(extended.toBytes()))).isEqualTo(extended);
  }
}
