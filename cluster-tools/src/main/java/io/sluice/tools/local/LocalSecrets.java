package io.sluice.tools.local;

import java.util.Map;
import java.util.UUID;

/**
 * The secrets of all nodes that this process starts. They are random unless its environment has
 * them.
 */
public final class LocalSecrets {
  private static final String PASSWORD_VARIABLE = "SLUICE_ROOT_PASSWORD";
  private static final String SECRET_VARIABLE = "SLUICE_CLUSTER_SECRET";

  /** The password of root. */
  public static final String ROOT_PASSWORD = inheritedOrRandom(PASSWORD_VARIABLE);

  /** The variables for a node. */
  public static final Map<String, String> ENVIRONMENT =
      Map.of(PASSWORD_VARIABLE, ROOT_PASSWORD, SECRET_VARIABLE, inheritedOrRandom(SECRET_VARIABLE));

  private LocalSecrets() {}

  private static String inheritedOrRandom(String variable) {
    String inherited = System.getenv().getOrDefault(variable, "");
    return inherited.isEmpty() ? UUID.randomUUID().toString().replace("-", "") : inherited;
  }
}
