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
          "Whether the nodes of the cluster use mutual TLS. optional: this node"
              + " accepts TLS and plain connections, and opens plain ones. preferred: it"
              + " accepts both, and opens TLS connections. To change a running cluster from"
              + " false to true, take all nodes through both steps; see docs/operate/tls.md.");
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

  static final List<Parameter<?>> ALL =
      List.of(
          ENABLE_INTERNAL_SSL, KEY_STORE, KEY_STORE_PASSWORD, TRUST_STORE, TRUST_STORE_PASSWORD);

  private NodeTlsParameters() {}

  private static Parameter<String> atRestart(
      String key, Parameter.ValueType<String> type, String defaultText, String meaning) {
    return new Parameter<>(key, COMMON, type, defaultText, AT_RESTART, meaning);
  }
}
