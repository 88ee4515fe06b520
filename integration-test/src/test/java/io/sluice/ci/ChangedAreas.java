package io.sluice.ci;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Assigns the files of the product to the areas whose tests cover them. */
public final class ChangedAreas {
  private static final Map<String, Pattern> PATHS =
      Map.of(
          "pipes", Pattern.compile("^sync-|/(pipe|sync|verify|storm)/"),
          "replicas",
              Pattern.compile("^datanode/(replication|cluster)/|/(raft|placement|balance)/"),
          "fleet",
              Pattern.compile(
                  "^(docker|monitoring|cluster-tools)/|/(fleet|join|manage\\w*|problem|console)/"),
          "input", Pattern.compile("^(datanode/(protocol|opcua)|cli)/|/write/"),
          "storage", Pattern.compile("^(storage|maintenance|backup-s3)/|/(backup|file)/"),
          "queries", Pattern.compile("^(sql-grammar|datanode/(query|engine))/"),
          "cluster", Pattern.compile("^(common|confignode|datanode/server|conf)/|^sluice$"),
          "security", Pattern.compile("/(tls|rights|credential)/"));

  private ChangedAreas() {}

  public static List<String> of(String path) {
    return path.startsWith("docs/")
        ? List.of()
        : PATHS.keySet().stream().filter(area -> PATHS.get(area).matcher(path).find()).toList();
  }
}
