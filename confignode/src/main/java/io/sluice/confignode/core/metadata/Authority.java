package io.sluice.confignode.core.metadata;

import io.sluice.common.credential.SecretBytes;
import java.util.List;

/**
 * The certificate authority of this cluster, which certifies its DataNodes and its boxes.
 *
 * @param privateKey in PKCS#8
 * @param certificate in PEM
 * @param hosts the names and addresses at which boxes reach the cluster; the first is preferred
 */
public record Authority(SecretBytes privateKey, String certificate, List<String> hosts) {
  public Authority {
    hosts = List.copyOf(hosts);
  }
}
