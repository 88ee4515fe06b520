package io.sluice.datanode.iotdb.pipe;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.iotdb.IotdbSender;
import io.sluice.sync.receiver.contact.ForeignPipe;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/** Answers both generations of the handshake, from DataNodes and from ConfigNodes. */
final class Handshake {
  /** A sender does not tell the name of its pipe, and its pipes share connections. */
  private static final String PIPE_NAME = "iotdb";

  private static final String PRECISION = "timestampPrecision";
  private static final String DEFAULT_CREDENTIAL = "root";
  private static final Pattern CANONICAL_UUID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private Handshake() {}

  /** Admits the sender, or throws the reason why not. */
  static void perform(Request request, IotdbSender sender) throws StatusException {
    WireReader in = request.reader();
    boolean v1 =
        request.type() == Request.HANDSHAKE_V1 || request.type() == Request.CONFIG_HANDSHAKE_V1;
    Map<String, String> parameters = v1 ? Map.of(PRECISION, in.readString()) : in.readMap();
    String user = parameters.get("username");
    String password = parameters.get("password");
    // IoTDB sends root/root if its sink names no user. That must work after the password of root
    // has been changed here, and it gains nothing over a handshake without a user. If it counted
    // as a wrong password, the retries of such a sender would delay the logins of root.
    if (DEFAULT_CREDENTIAL.equals(user)
        && DEFAULT_CREDENTIAL.equals(password)
        && !sender.needsDefaultLogin()) {
      user = null;
    }
    UUID cluster = clusterId(parameters.getOrDefault("clusterID", sender.address()));
    sender.admit(new ForeignPipe(cluster, PIPE_NAME, 0, ForeignPipe.PRODUCT), user, password);
    String precision = parameters.get(PRECISION);
    String own = sender.session().precision().word();
    if (!own.equals(precision)) {
      String cause =
          "the sender's timestamp_precision is %s, but this cluster's is %s. An IoTDB sender needs a receiver with the same precision"
              .formatted(precision, own);
      sender.refused(PRECISION, cause);
      sender.close();
      throw new StatusException(StatusCode.UNSUPPORTED, cause);
    }
  }

  private static UUID clusterId(String text) {
    return CANONICAL_UUID.matcher(text).matches()
        ? UUID.fromString(text)
        : UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
  }
}
