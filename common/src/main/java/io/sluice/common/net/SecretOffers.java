package io.sluice.common.net;

import io.sluice.common.credential.ClusterSecret;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.rpc.SecretAnswer;
import io.sluice.common.rpc.SecretService;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import java.io.IOException;
import org.apache.thrift.TMultiplexedProcessor;
import org.apache.thrift.TProcessor;
import org.apache.thrift.TServiceClientFactory;
import org.apache.thrift.protocol.TMultiplexedProtocol;
import org.apache.thrift.protocol.TProtocol;

/** The service by which the leading ConfigNode takes a node through the {@link SecretStage}s. */
public final class SecretOffers implements SecretService.Iface {
  private static final String NAME = "secret";

  private final NodeSecret own;

  private SecretOffers(NodeSecret own) {
    this.own = own;
  }

  /** Adds this service to that of an internal port. */
  static TProcessor beside(TProcessor service, NodeSecret own) {
    if (!own.isUsed()) {
      return service;
    }
    var both = new TMultiplexedProcessor();
    both.registerDefault(service);
    both.registerProcessor(NAME, new SecretService.Processor<>(new SecretOffers(own)));
    return both;
  }

  /** Returns the factory of this service's clients. */
  public static TServiceClientFactory<SecretService.Client> clients() {
    return new SecretService.Client.Factory() {
      @Override
      public SecretService.Client getClient(TProtocol protocol) {
        return super.getClient(new TMultiplexedProtocol(protocol, NAME));
      }
    };
  }

  @Override
  public SecretAnswer offer(String secret, String stage) {
    try {
      if (own.advance(new ClusterSecret(secret), SecretStage.valueOf(stage))) {
        return answer(StatusCode.SUCCESS, "");
      }
    } catch (IOException e) {
      return answer(
          StatusCode.EXECUTE_ERROR, "it cannot store the secret: " + FileTrouble.textOf(e));
    }
    SecretAnswer refusal =
        answer(
            StatusCode.ILLEGAL_PARAMETER,
            "it has another secret. Set the same SLUICE_CLUSTER_SECRET on all nodes, and restart"
                + " them.");
    own.unfinishedOffer().map(ClusterSecret::text).ifPresent(refusal::setEarlierOffer);
    return refusal;
  }

  private SecretAnswer answer(int code, String message) {
    return new SecretAnswer(new Status(code, message), own.stage().name());
  }
}
