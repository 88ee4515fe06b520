package io.sluice.it.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.NodeTls;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.net.Socket;

/** Tries the internal ports of a node without a secret. */
final class InternalPorts {
  private static final byte[] HTTP2 = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(ISO_8859_1);
  private static final byte[] THRIFT = {
    0, 0, 0, 17, (byte) 0x80, 1, 0, 1, 0, 0, 0, 4, 'l', 'e', 'a', 'd', 0, 0, 0, 0, 0
  };

  private InternalPorts() {}

  static void assertClosed(LocalNode node) throws IOException {
    if (!node.role().equals("datanode")) {
      assertRefused(node, "cn_internal_port", THRIFT);
      assertRefused(node, "cn_consensus_port", HTTP2);
    }
    if (!node.role().equals("confignode")) {
      assertRefused(node, "dn_internal_port", THRIFT);
      assertRefused(node, "dn_data_region_consensus_port", HTTP2);
    }
  }

  private static void assertRefused(LocalNode node, String port, byte[] opening)
      throws IOException {
    try (Socket socket = new Socket(node.place().address(), node.port(port))) {
      socket.getOutputStream().write(opening);
      socket.shutdownOutput();
      assertThat(new String(socket.getInputStream().readAllBytes(), ISO_8859_1))
          .as(port)
          .contains(NodeTls.PLAIN_REFUSED);
    }
  }
}
