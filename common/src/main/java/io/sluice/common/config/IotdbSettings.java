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
      "the administrator is root, with the password root until you run ALTER USER";
  private static final String NOT_ENCRYPTED = "files are not encrypted";
  private static final String LOCAL_FILES = "files are stored on the local file system";
  private static final String OPEN_METRICS = "the metrics port requires no login";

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
          restriction("client_auth", "false", "HTTP clients need no certificate"),
          restriction("enable_white_list", "false", "SQL clients may connect from any address"),
          restriction("metric_prometheus_reporter_username", "", OPEN_METRICS),
          restriction("metric_prometheus_reporter_password", "", OPEN_METRICS),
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
