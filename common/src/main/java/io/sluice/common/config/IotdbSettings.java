package io.sluice.common.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Interprets the keys and values of IoTDB's configuration that are not parameters of Sluice. One
 * instance serves one reading of the files. Not thread-safe.
 */
final class IotdbSettings {
  /** Keys that later versions of IoTDB have renamed. */
  static final Map<String, Parameter<?>> ALIASES =
      Map.of(
          "cn_seed_config_node",
          Parameters.CN_TARGETS,
          "dn_seed_config_node",
          Parameters.DN_TARGETS);

  private static final String UNLIMITED = "-\\d+|" + Long.MAX_VALUE;
  private static final String NO_TTL = "data does not expire until you run SET TTL";
  private static final String FIRST_LEVEL =
      "a write creates its database directly below root, unless CREATE DATABASE has made one";
  private static final String ROOT_USER =
      "the administrator is root, whose first password is generated or in SLUICE_ROOT_PASSWORD";
  private static final String NOT_ENCRYPTED = "files are not encrypted";
  private static final String LOCAL_FILES = "files are stored on the local file system";
  private static final String METRICS_TOKEN =
      "other hosts need the token in metrics_token_file to read the metrics";
  private static final String NO_SERIES_LIMIT =
      "only SET SPACE QUOTA limits the series and devices, for each database";

  /** The parameters with which IoTDB requires TLS. */
  private static final Set<Parameter<?>> TLS_SWITCHES =
      Set.of(
          ClientTlsParameters.CLIENT_TLS,
          RestParameters.HTTPS,
          NodeTlsParameters.ENABLE_INTERNAL_SSL);

  /** Settings that decide what is stored, what a query returns, or who has access. */
  private static final List<Restriction> RESTRICTIONS =
      List.of(
          restriction("default_ttl_in_ms", UNLIMITED, NO_TTL),
          restriction("tier_ttl_in_ms", "(" + UNLIMITED + "|[; ])+", NO_TTL),
          restriction("enable_discard_out_of_order_data", "false", "late points are stored"),
          restriction("enable_auto_create_schema", "true", "a write creates the series it needs"),
          restriction("default_storage_group_level", "1", FIRST_LEVEL),
          restriction("default_database_level", "1", FIRST_LEVEL),
          restriction(
              "enable_partial_insert",
              "true",
              "the valid values of a row are stored even if others are rejected"),
          restriction("cluster_timeseries_limit_threshold", UNLIMITED, NO_SERIES_LIMIT),
          restriction("cluster_device_limit_threshold", UNLIMITED, NO_SERIES_LIMIT),
          restriction("watermark_module_opened", "false", "results have no watermark"),
          restriction("encrypt_flag", "false", NOT_ENCRYPTED),
          restriction("encrypt_type", "(.*\\.)?unencrypted", NOT_ENCRYPTED),
          restriction("tsfile_storage_fs", "local", LOCAL_FILES),
          restriction("enable_hdfs", "false", LOCAL_FILES),
          restriction("admin_name", "root", ROOT_USER),
          restriction("admin_password", "root", ROOT_USER),
          restriction(
              "authorizer_provider_class",
              ".*\\.localfileauthorizer",
              "users log in with a password that CREATE USER has set"),
          restriction(
              "iotdb_server_encrypt_decrypt_provider",
              ".*\\.messagedigestencrypt",
              "the method by which passwords are hashed cannot be changed"),
          restriction("client_auth", "false", "HTTP clients need no certificate"),
          restriction("thrift_ssl_client_auth", "false", "SQL clients need no certificate"),
          restriction("ssl_protocol", "tls|tlsv1\\.2", "clients may use TLS 1.2 or 1.3"),
          restriction("dn_session_timeout_threshold", "0|" + UNLIMITED, "idle sessions stay open"),
          restriction(
              "enable_audit_log",
              "false",
              "the audit log is always on, but omits logins, queries and inserts"),
          restriction("enable_white_list", "false", "SQL clients may connect from any address"),
          restriction("metric_prometheus_reporter_username", "", METRICS_TOKEN),
          restriction("metric_prometheus_reporter_password", "", METRICS_TOKEN),
          restriction(
              "load_tsfile_source_path_check_enable",
              "false",
              "LOAD reads from any directory except those of the node"));

  private final Set<String> unsupported = new TreeSet<>();

  /**
   * A key of which Sluice implements only some values.
   *
   * @param supported matches these values in lowercase
   * @param behavior what Sluice does, whatever the value is
   */
  private record Restriction(String key, Pattern supported, String behavior) {}

  private static Restriction restriction(String key, String supported, String behavior) {
    return new Restriction(key, Pattern.compile(supported), behavior);
  }

  /**
   * Examines a key that is not a parameter.
   *
   * @param source the file or variable that sets it
   * @return whether the key is known, so that it needs no other warning
   */
  boolean examine(String key, String value, Object source) {
    Optional<Restriction> restriction =
        RESTRICTIONS.stream().filter(one -> one.key().equals(key)).findFirst();
    if (restriction.isPresent()
        && !value.isEmpty()
        && !restriction.get().supported().matcher(value.toLowerCase(Locale.ROOT)).matches()) {
      unsupported.add(
          "%s=%s in %s is not supported: in Sluice, %s"
              .formatted(
                  key,
                  key.endsWith("password") ? "***" : value,
                  source,
                  restriction.get().behavior()));
    }
    return restriction.isPresent();
  }

  /**
   * Examines a line of {@link SystemFile} that another value overrides. The shipped files set every
   * parameter, so the operator may not have chosen that value.
   *
   * @param warning describes both values
   * @return whether the line would have protected more, so that a warning is not enough
   */
  boolean examineOverridden(Parameter<?> parameter, String value, String used, String warning) {
    boolean protectsMore =
        parameter.equals(Parameters.DATA_REPLICATION_FACTOR)
            ? count(value) > count(used)
            : TLS_SWITCHES.contains(parameter) && isTrue(value) && !isTrue(used);
    if (protectsMore) {
      unsupported.add(warning);
    }
    return protectsMore;
  }

  private static int count(String text) {
    return text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
  }

  private static boolean isTrue(String text) {
    return text.equalsIgnoreCase("true");
  }

  /** Returns a line for each setting that would change the meaning of data or the access to it. */
  List<String> unsupported() {
    return new ArrayList<>(unsupported);
  }

  /** Replaces the values that are valid only in IoTDB. */
  static void translate(Map<Parameter<?>, String> texts) {
    // For IoTDB, 0 selects its default.
    texts.remove(Parameters.DN_FRAME_BYTES_MAX, "0");
    // The template of IoTDB 1.3 writes an empty path in quotes.
    texts.remove(ClientTlsParameters.TRUST_STORE_PATH, "\"\"");
  }
}
