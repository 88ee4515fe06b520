package io.sluice.common.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one SET CONFIGURATION statement changes.
 *
 * @param values the new values, by key
 * @param resets the keys that return to their values in the configuration files
 */
public record ConfigurationChange(Map<String, String> values, Set<String> resets) {
  private static final int VALUE_CHARS_MAX = 65_536;
  private static final int SHOWN_KEY_CHARS_MAX = 100;

  private static final Set<String> ACCESS_KEYS =
      Stream.concat(
              ClientTlsParameters.ALL.stream(),
              Stream.of(
                  Parameters.IP_WHITE_LIST,
                  Parameters.PROXY_PROTOCOL_ADDRESSES,
                  Parameters.SYNC_REQUIRE_CREDENTIALS,
                  Parameters.SYNC_CLOSED,
                  BackupParameters.TARGET,
                  BackupParameters.KEY_FILE,
                  Parameters.NEW_USERS_HAVE_ALL_PRIVILEGES))
          .map(Parameter::key)
          .collect(Collectors.toUnmodifiableSet());

  /** Returns whether the parameter decides who may connect or what a user may do. */
  public static boolean controlsAccess(String key) {
    return ACCESS_KEYS.contains(key);
  }

  /** Fails, naming each key that cannot be set and each invalid value. */
  public void check() throws SettingsException {
    List<String> errors = new ArrayList<>();
    for (String key : keys()) {
      Parameter<?> parameter = PropertiesFile.parameter(key);
      String value = values.get(key);
      if (parameter == null) {
        errors.add(
            key.substring(0, Math.min(key.length(), SHOWN_KEY_CHARS_MAX))
                + " is not a parameter of Sluice (see docs/reference/configuration.md)");
      } else if (Parameters.FIXED.contains(parameter)) {
        errors.add(key + " is fixed at the first start of a cluster");
      } else if (parameter.reload() == Parameter.Reload.AT_RESTART) {
        errors.add(
            "%s cannot be changed while the node runs (set it in %s and restart the node)"
                .formatted(key, parameter.file().fileName()));
      } else if (value != null && value.length() > VALUE_CHARS_MAX) {
        errors.add(key + ": the value has more than " + VALUE_CHARS_MAX + " characters");
      } else if (value != null) {
        parameter.problem(value).ifPresent(errors::add);
      }
    }
    if (!errors.isEmpty()) {
      throw new SettingsException(errors);
    }
  }

  /** Changes the stored values of a node. */
  public void applyTo(Map<Parameter<?>, String> stored) throws SettingsException {
    check();
    resets.forEach(key -> stored.remove(PropertiesFile.parameter(key)));
    values.forEach((key, value) -> stored.put(PropertiesFile.parameter(key), value));
  }

  /** Returns the keys that are set or reset. */
  public Set<String> keys() {
    Set<String> keys = new TreeSet<>(values.keySet());
    keys.addAll(resets);
    return keys;
  }

  /** Omits the values, which may be passwords. */
  @Override
  public String toString() {
    return "ConfigurationChange" + keys();
  }
}
