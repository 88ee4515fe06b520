package io.sluice.common.config;

import static io.sluice.common.config.Parameter.ConfFile.COMMON;
import static io.sluice.common.config.Parameter.Reload.AT_LOAD_CONFIGURATION;

import java.util.List;

/** TLS between a DataNode and clients, senders and receivers. */
public final class ClientTlsParameters {
  public static final Parameter<String> KEY_STORE_PATH =
      reloaded(
          "key_store_path",
          Parameter.text("a PKCS12 or JKS file with one private key"),
          "",
          "The private key and certificate that this node presents to TLS clients and"
              + " in its pipes. LOAD CONFIGURATION reads the file again.");
  public static final Parameter<String> KEY_STORE_PASSWORD =
      reloaded("key_store_pwd", Parameter.secretText(), "", "The password of key_store_path.");
  public static final Parameter<String> TRUST_STORE_PATH =
      reloaded(
          "trust_store_path",
          Parameter.text("a PKCS12, JKS or PEM file"),
          "",
          "The certificate authorities that this node trusts. If empty, it trusts"
              + " those of the JDK.");
  public static final Parameter<String> TRUST_STORE_PASSWORD =
      reloaded(
          "trust_store_pwd",
          Parameter.secretText(),
          "",
          "The password of trust_store_path. A PEM file needs none.");
  public static final Parameter<Boolean> CLIENT_TLS =
      reloaded(
          "enable_thrift_ssl",
          Parameter.flag(),
          "false",
          "Whether the client port requires TLS from SQL clients and edges. It needs"
              + " key_store_path. The next two parameters allow exceptions.");
  public static final Parameter<Boolean> PLAIN_CLIENTS =
      reloaded(
          "thrift_ssl_accept_plain_clients",
          Parameter.flag(),
          "false",
          "Whether SQL, HTTP and MQTT clients may log in without TLS from any host, also with"
              + " enable_thrift_ssl=true.");
  public static final Parameter<Boolean> PLAIN_SENDERS =
      reloaded(
          "thrift_ssl_accept_plain_senders",
          Parameter.flag(),
          "false",
          "With enable_thrift_ssl=true, whether edges may still connect without TLS.");
  public static final Parameter<String> PLAIN_LOGIN_NETWORKS =
      reloaded(
          "plain_login_networks",
          Parameter.text("IPv4 or IPv6 segments, gateway or none, separated by commas"),
          "",
          "The networks that may send passwords and the metrics token without TLS. gateway stands"
              + " for the default gateway of this machine, and none for no network. With"
              + " enable_thrift_ssl=true, it applies only to the metrics.");
  public static final Parameter<String> SYNC_SUBJECTS =
      reloaded(
          "sync_certificate_white_list",
          Parameter.text("common names, separated by commas; * stands for any characters"),
          "",
          "At the cloud, the common names of the certificates that edges must"
              + " present, such as edge-1 or site-*. A change also applies to connected"
              + " edges. If the list is empty, edges need no certificate.");

  public static final Parameter<String> SYNC_DENIED_SUBJECTS =
      reloaded(
          "sync_certificate_deny_list",
          Parameter.text("common names, separated by commas; * stands for any characters"),
          "",
          "At the cloud, the common names of revoked certificates. An edge that presents one"
              + " is rejected even if sync_certificate_white_list matches it. A change also"
              + " applies to connected edges.");

  /** The parameters that depend on the files of one node. */
  public static final List<Parameter<?>> IDENTITY =
      List.of(
          KEY_STORE_PATH, KEY_STORE_PASSWORD, TRUST_STORE_PATH, TRUST_STORE_PASSWORD, CLIENT_TLS);

  static final List<Parameter<?>> ALL =
      List.of(
          KEY_STORE_PATH,
          KEY_STORE_PASSWORD,
          TRUST_STORE_PATH,
          TRUST_STORE_PASSWORD,
          CLIENT_TLS,
          PLAIN_CLIENTS,
          PLAIN_SENDERS,
          PLAIN_LOGIN_NETWORKS,
          SYNC_SUBJECTS,
          SYNC_DENIED_SUBJECTS);

  private ClientTlsParameters() {}

  private static <T> Parameter<T> reloaded(
      String key, Parameter.ValueType<T> type, String defaultText, String meaning) {
    return new Parameter<>(key, COMMON, type, defaultText, AT_LOAD_CONFIGURATION, meaning);
  }
}
