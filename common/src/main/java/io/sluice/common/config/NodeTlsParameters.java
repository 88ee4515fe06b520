package io.sluice.common.config;

import static io.sluice.common.config.Parameter.ConfFile.COMMON;
import static io.sluice.common.config.Parameter.Reload.AT_RESTART;

import java.util.List;

/** TLS between the nodes of a cluster. */
public final class NodeTlsParameters {
  public static final Parameter<String> ENABLE_INTERNAL_SSL =
      atRestart(
          "enable_internal_ssl",
          Parameter.oneOf("false", "optional", "preferred", "true"),
          "false",
          "Whether nodes need a certificate in addition to the cluster secret. With optional or"
              + " preferred, this node shows its certificate but requires none. To change a running"
              + " cluster from false to true, take all nodes through optional; see docs/operate/tls.md.");
  public static final Parameter<String> KEY_STORE =
      atRestart(
          "internal_key_store_path",
          Parameter.text("a PKCS12 or JKS file"),
          "",
          "The private key and certificate that this node presents to the other nodes."
              + " LOAD CONFIGURATION reads the file again.");
  public static final Parameter<String> KEY_STORE_PASSWORD =
      atRestart(
          "internal_key_store_pwd",
          Parameter.secretText(),
          "",
          "The password of internal_key_store_path.");
  public static final Parameter<String> TRUST_STORE =
      atRestart(
          "internal_trust_store_path",
          Parameter.text("a PKCS12, JKS or PEM file"),
          "",
          "The certificate authority of the cluster. Anyone who has a certificate from"
              + " it is accepted as a node, so use it for nothing else. LOAD CONFIGURATION"
              + " reads the file again.");
  public static final Parameter<String> TRUST_STORE_PASSWORD =
      atRestart(
          "internal_trust_store_pwd",
          Parameter.secretText(),
          "",
          "The password of internal_trust_store_path. A PEM file needs none.");

  public static final Parameter<String> SECRET_FILE =
      atRestart(
          "cluster_secret_file",
          Parameter.text("a file with one line of text"),
          "",
          "The secret that the nodes of the cluster share, unless SLUICE_CLUSTER_SECRET sets it."
              + " A node needs it only to join a cluster. The first node creates a secret if it"
              + " gets none, and sluice secret prints it.");

  static final List<Parameter<?>> ALL =
      List.of(
          SECRET_FILE,
          ENABLE_INTERNAL_SSL,
          KEY_STORE,
          KEY_STORE_PASSWORD,
          TRUST_STORE,
          TRUST_STORE_PASSWORD);

  private NodeTlsParameters() {}

  private static Parameter<String> atRestart(
      String key, Parameter.ValueType<String> type, String defaultText, String meaning) {
    return new Parameter<>(key, COMMON, type, defaultText, AT_RESTART, meaning);
  }
}
