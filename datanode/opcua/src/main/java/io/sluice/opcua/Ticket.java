package io.sluice.opcua;

import io.sluice.datanode.collector.config.ServerAccess;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.eclipse.milo.opcua.stack.core.types.builtin.ByteString;
import org.eclipse.milo.opcua.stack.core.types.builtin.NodeId;

/**
 * What a later connection needs to resume a session or to end it.
 *
 * @param scope identifies the server and the login
 * @param access the settings of that login; empty if they are unknown
 */
record Ticket(String scope, Optional<ServerAccess> access, ByteString nonce, NodeId token) {
  /** The state of a collector has little room. */
  private static final int ACCESS_CHARS_MAX = 1_000;

  /** Returns nothing for an empty or malformed text. */
  static Optional<Ticket> parse(String text) {
    String[] words = text.split(" ", 3);
    String[] login = words[0].split(",", 2);
    try {
      return Optional.of(
          new Ticket(
              login[0],
              login.length == 2 ? Optional.of(access(login[1])) : Optional.empty(),
              ByteString.of(Base64.getDecoder().decode(words[1])),
              NodeId.parse(words[2])));
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }

  private static ServerAccess access(String encoded) {
    String[] lines =
        new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).split("\n", 5);
    return new ServerAccess(lines[0], Boolean.parseBoolean(lines[1]), lines[2], lines[3], lines[4]);
  }

  String text() {
    Base64.Encoder base64 = Base64.getEncoder();
    String login =
        access
            .map(
                one ->
                    String.join(
                        "\n",
                        one.url(),
                        Boolean.toString(one.encrypted()),
                        one.certificate(),
                        one.user(),
                        one.passwordFile()))
            .map(lines -> "," + base64.encodeToString(lines.getBytes(StandardCharsets.UTF_8)))
            .filter(encoded -> encoded.length() <= ACCESS_CHARS_MAX)
            .orElse("");
    return scope
        + login
        + " "
        + base64.encodeToString(nonce.bytesOrEmpty())
        + " "
        + token.toParseableString();
  }
}
