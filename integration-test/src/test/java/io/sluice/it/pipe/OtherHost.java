package io.sluice.it.pipe;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.authority.Pem;
import io.sluice.common.net.TcpForwarder;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TestAuthority;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.it.Sql;
import io.sluice.tools.local.LocalNode;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Map;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.IClientRPCService;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TSocket;
import org.apache.thrift.transport.layered.TFramedTransport;
import org.apache.tsfile.utils.ReadWriteIOUtils;

/** Clients that a node sees at {@link #ADDRESS}, because a local proxy names that address. */
record OtherHost(LocalNode node) {
  static final String ADDRESS = "198.51.100.7";

  private static final byte[] HEADER =
      ("PROXY TCP4 " + ADDRESS + " 198.51.100.1 5 6\r\n").getBytes(US_ASCII);
  private static final int MQTT_CONNECT = 0x10;
  private static final short IOTDB_HANDSHAKE = 51;

  Path authority() {
    return node.home().resolve("data/datanode/system/authority.pem");
  }

  private TcpForwarder proxy(String portKey) throws IOException {
    return TcpForwarder.to(
        () -> node.port(portKey),
        () ->
            new TcpForwarder.Pumps(
                (from, to) -> {
                  to.write(HEADER);
                  from.transferTo(to);
                },
                InputStream::transferTo));
  }

  private SSLContext trusting() throws Exception {
    return TestAuthority.sockets(TlsIdentity.load(null, StoreFile.of("trust", authority(), "")));
  }

  /** Logs in as root over SQL. */
  void sql(boolean tls, String password) throws Exception {
    Path store = node.home().resolve("clients-trust.p12");
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("authority", Pem.parse(Files.readString(authority())));
    try (OutputStream out = Files.newOutputStream(store)) {
      trusted.store(out, TestAuthority.PASSWORD.toCharArray());
    }
    try (TcpForwarder proxy = proxy("dn_rpc_port");
        Sql sql =
            tls
                ? Sql.withTls("root", password, proxy.port(), store, TestAuthority.PASSWORD)
                : Sql.as("root", password, "127.0.0.1", proxy.port())) {
      sql.table("SHOW VERSION");
    }
  }

  /** Returns the status and the body of the response to a request such as {@code GET /ping}. */
  String http(boolean tls, String request, String... headers) throws Exception {
    String[] words = request.split(" ", 2);
    try (TcpForwarder proxy = proxy("rest_service_port");
        HttpClient client =
            HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(trusting())
                .build()) {
      var uri = URI.create((tls ? "https" : "http") + "://localhost:" + proxy.port() + words[1]);
      var builder =
          HttpRequest.newBuilder(uri).method(words[0], HttpRequest.BodyPublishers.noBody());
      if (headers.length > 0) {
        builder.headers(headers);
      }
      var response = client.send(builder.build(), HttpResponse.BodyHandlers.ofString(UTF_8));
      return response.statusCode() + " " + response.body();
    }
  }

  /** Scrapes a metrics port. It has no PROXY protocol, so this request counts as local. */
  String metricsOverTls(String portKey) throws Exception {
    try (HttpClient client = HttpClient.newBuilder().sslContext(trusting()).build()) {
      var uri = URI.create("https://localhost:" + node.port(portKey) + "/metrics");
      return client
          .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString(UTF_8))
          .body();
    }
  }

  /** Returns the return code of an MQTT 3.1.1 login. */
  int mqtt(boolean tls, String user, String password) throws Exception {
    var packet = new ByteArrayOutputStream();
    var fields = new DataOutputStream(packet);
    fields.writeUTF("MQTT");
    // The protocol level, the flags for a user, a password and a clean session, and no keep-alive.
    fields.writeInt(0x04C20000);
    fields.writeUTF("");
    fields.writeUTF(user);
    fields.writeUTF(password);
    SocketFactory sockets = tls ? trusting().getSocketFactory() : SocketFactory.getDefault();
    try (TcpForwarder proxy = proxy("mqtt_port");
        Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), proxy.port())) {
      socket.getOutputStream().write(new byte[] {MQTT_CONNECT, (byte) packet.size()});
      packet.writeTo(socket.getOutputStream());
      return socket.getInputStream().readNBytes(4)[3];
    }
  }

  /** Returns the answer to the handshake of an IoTDB sender without TLS. */
  TSStatus iotdbHandshake(String user, String password) throws Exception {
    try (TcpForwarder proxy = proxy("dn_rpc_port")) {
      return iotdbHandshake(proxy.port(), user, password);
    }
  }

  /** Like {@link #iotdbHandshake(String, String)}, at a port of this host. */
  static TSStatus iotdbHandshake(int port, String user, String password) throws Exception {
    var body = new ByteArrayOutputStream();
    ReadWriteIOUtils.write(
        Map.of("timestampPrecision", "ms", "username", user, "password", password), body);
    try (var transport = new TFramedTransport(new TSocket("127.0.0.1", port))) {
      transport.open();
      return new IClientRPCService.Client(new TBinaryProtocol(transport))
          .pipeTransfer(
              new TPipeTransferReq((byte) 1, IOTDB_HANDSHAKE, ByteBuffer.wrap(body.toByteArray())))
          .getStatus();
    }
  }
}
