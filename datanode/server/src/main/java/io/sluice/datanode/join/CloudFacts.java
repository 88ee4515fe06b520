package io.sluice.datanode.join;

import io.sluice.common.authority.Pem;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.time.TimePrecision;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What a cloud tells about itself before a join. A cloud of version 0.4.0 tells only its authority.
 *
 * @param authority of the certificate that clients see, which may be the operator's
 */
record CloudFacts(
    X509Certificate authority,
    Optional<X509Certificate> builtIn,
    Optional<UUID> clusterId,
    Optional<TimePrecision> precision) {
  private static final String BUILT_IN = "built_in";
  private static final String CLUSTER = "cluster";
  private static final String PRECISION = "precision";

  static JoinMessage message(X509Certificate authority, X509Certificate builtIn, Catalog catalog)
      throws IOException {
    return JoinMessage.of(JoinMessage.Type.AUTHORITY, Pem.of(authority))
        .with(
            Map.of(
                BUILT_IN,
                Pem.of(builtIn),
                CLUSTER,
                catalog.getClusterId(),
                PRECISION,
                TimePrecision.ofWord(catalog.getTimestampPrecision()).word()));
  }

  static CloudFacts of(JoinMessage answer) throws IOException {
    try {
      return new CloudFacts(
          Pem.parse(answer.field(0)),
          Pem.parseAll(answer.option(BUILT_IN).orElse("")).stream().findFirst(),
          answer.option(CLUSTER).map(UUID::fromString),
          answer.option(PRECISION).map(TimePrecision::ofWord));
    } catch (IllegalArgumentException e) {
      throw new IOException("The cloud's answer is malformed.", e);
    }
  }

  /** Returns the authorities, the one that a box prefers first. */
  List<X509Certificate> authorities() {
    return Stream.concat(builtIn.stream(), Stream.of(authority)).distinct().toList();
  }
}
