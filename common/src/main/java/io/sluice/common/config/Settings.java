package io.sluice.common.config;

import io.sluice.common.time.TimePrecision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The values of all parameters, as read from the files at one moment. Immutable; reading again
 * makes a new one, so that a refused reading changes nothing.
 */
public final class Settings {
  private static final String OVERRIDE_PREFIX = "SLUICE_";

  private final Path conf;
  private final Path home;
  private final Map<Parameter<?>, String> texts;
  private final Map<Parameter<?>, String> fromSystemFile;

  /** The parameters that the environment or SET CONFIGURATION has set. */
  private final Set<Parameter<?>> overrides;

  private final List<String> warnings;
  private final List<String> ignored;
  private final List<String> unsupported;
  private final boolean rehearsal;
  private final boolean soleConfigNode;

  private Settings(
      Path conf,
      Path home,
      Map<Parameter<?>, String> texts,
      Map<Parameter<?>, String> fromSystemFile,
      Set<Parameter<?>> overrides,
      List<String> warnings,
      List<String> ignored,
      List<String> unsupported,
      boolean rehearsal,
      boolean soleConfigNode) {
    this.rehearsal = rehearsal;
    this.soleConfigNode = soleConfigNode;
    this.unsupported = List.copyOf(unsupported);
    this.conf = conf;
    this.home = home;
    this.texts = Map.copyOf(texts);
    this.fromSystemFile = Map.copyOf(fromSystemFile);
    this.overrides = Set.copyOf(overrides);
    this.warnings = List.copyOf(warnings);
    this.ignored = ignored.stream().distinct().toList();
  }

  /** Reads the settings in the directories that the launcher has passed to this process. */
  public static Settings ofThisProcess() throws IOException, SettingsException {
    return read(
        Path.of(System.getProperty("sluice.conf", "conf")),
        Path.of(System.getProperty("sluice.home", "")),
        System.getenv());
  }

  /**
   * Reads the files in {@code folder}; a file that is not there leaves its parameters at their
   * defaults. {@link SystemFile} has the lowest precedence.
   *
   * @param home relative folders among the values are below it
   * @param environment a value in {@code SLUICE_<key>} overrides the files
   * @throws SettingsException naming every value that is not in its parameter's range
   * @throws IOException when a file is there and cannot be read
   */
  public static Settings read(Path folder, Path home, Map<String, String> environment)
      throws IOException, SettingsException {
    List<String> warnings = new ArrayList<>();
    List<String> ignored = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    IotdbSettings iotdb = new IotdbSettings();
    Map<Parameter<?>, String> texts = readFiles(folder, iotdb, warnings, ignored);
    Map<Parameter<?>, String> fromEnvironment = readEnvironment(environment, iotdb);
    texts.putAll(fromEnvironment);
    Map<Parameter<?>, String> fromSystemFile =
        SystemFile.read(folder.resolve(SystemFile.NAME), home, texts, iotdb, ignored::add);
    texts.putAll(fromSystemFile);
    IotdbSettings.translate(texts);
    AdoptedSettings.applyTo(texts, fromEnvironment.keySet(), home);
    ignored.addAll(0, iotdb.unsupported());
    for (Parameter<?> parameter : Parameters.ALL) {
      String text = texts.getOrDefault(parameter, parameter.defaultText());
      parameter.problem(text).ifPresent(errors::add);
    }
    if (!errors.isEmpty()) {
      throw new SettingsException(errors);
    }
    String metadata =
        texts.getOrDefault(Parameters.CN_SYSTEM_DIR, Parameters.CN_SYSTEM_DIR.defaultText());
    boolean rehearsal = new Rehearsal(home.resolve(metadata)).isMarked();
    return new Settings(
        folder,
        home,
        texts,
        fromSystemFile,
        fromEnvironment.keySet(),
        warnings,
        ignored,
        iotdb.unsupported(),
        rehearsal,
        rehearsal || new SoleConfigNode(home.resolve(metadata)).isMarked());
  }

  private static Map<Parameter<?>, String> readEnvironment(
      Map<String, String> environment, IotdbSettings iotdb) {
    Map<Parameter<?>, String> texts = new HashMap<>();
    environment.forEach(
        (name, value) -> {
          if (name.startsWith(OVERRIDE_PREFIX)) {
            String key = name.substring(OVERRIDE_PREFIX.length());
            Parameter<?> parameter = PropertiesFile.parameter(key);
            if (parameter == null) {
              iotdb.examine(key, value.trim(), "the environment");
            } else if (key.equals(parameter.key()) || !texts.containsKey(parameter)) {
              texts.put(parameter, value.trim());
            }
          }
        });
    return texts;
  }

  /** Reads the three files; if several set a parameter, the last one wins. */
  private static Map<Parameter<?>, String> readFiles(
      Path folder, IotdbSettings iotdb, List<String> warnings, List<String> ignored)
      throws IOException {
    Map<Parameter<?>, String> texts = new HashMap<>();
    Map<Parameter<?>, Path> sources = new HashMap<>();
    for (Parameter.ConfFile file : Parameter.ConfFile.values()) {
      Path path = folder.resolve(file.fileName());
      Map<Parameter<?>, String> values = PropertiesFile.read(path, iotdb, ignored::add);
      for (Parameter<?> parameter : values.keySet()) {
        Path earlier = sources.put(parameter, path);
        if (earlier != null) {
          ignored.add(
              "duplicate parameter %s in %s and %s: the value in the second file is used"
                  .formatted(parameter.key(), earlier, path));
        } else if (parameter.file() != file) {
          warnings.add(
              "%s in %s belongs in %s; the value is used anyway"
                  .formatted(parameter.key(), path, parameter.file().fileName()));
        }
      }
      texts.putAll(values);
    }
    if (Stream.concat(
            Stream.of(SystemFile.NAME),
            Stream.of(Parameter.ConfFile.values()).map(Parameter.ConfFile::fileName))
        .noneMatch(name -> Files.exists(folder.resolve(name)))) {
      warnings.add(
          "no configuration file is in "
              + folder
              + ": only the environment and the defaults apply");
    }
    return texts;
  }

  /**
   * Before the first start of a node, saves the directories, name and addresses that it takes from
   * {@code iotdb-system.properties}, so that it keeps them.
   *
   * @param role {@code confignode} or {@code datanode}
   */
  public void savePlacement(String role) throws IOException {
    NodePlacement placement = NodePlacement.OF_ROLE.get(role);
    placement.save(folder(placement.systemDirectory()), fromSystemFile);
  }

  public <T> T get(Parameter<T> parameter) {
    return parameter.type().parse(text(parameter));
  }

  /** The value as written. */
  public String text(Parameter<?> parameter) {
    if (rehearsal && parameter.equals(Parameters.SYNC_CLOSED)) {
      return "true";
    }
    if (soleConfigNode
        && (parameter.equals(Parameters.CN_TARGETS) || parameter.equals(Parameters.DN_TARGETS))) {
      return new HostPort(get(Parameters.CN_INTERNAL_ADDRESS), get(Parameters.CN_INTERNAL_PORT))
          .toString();
    }
    return texts.getOrDefault(parameter, parameter.defaultText());
  }

  /**
   * Returns whether the operator has chosen the value. A file that has the default text does not
   * count, because the shipped files have it.
   */
  boolean isChosen(Parameter<?> parameter) {
    return overrides.contains(parameter) || !text(parameter).equals(parameter.defaultText());
  }

  /** Returns whether the node had the mark of a {@link Rehearsal} at its start. */
  public boolean isRehearsal() {
    return rehearsal;
  }

  /** Returns whether the node was a rehearsal or a {@link SoleConfigNode} at its start. */
  public boolean hasSoleConfigNode() {
    return soleConfigNode;
  }

  /** The value as it may be shown. */
  public String shown(Parameter<?> parameter) {
    return parameter.shown(text(parameter));
  }

  /** Returns the system directory of the role {@code confignode} or {@code datanode}. */
  public Path systemDirectory(String role) {
    return folder(NodePlacement.OF_ROLE.get(role).systemDirectory());
  }

  /** Returns whether a node of this role has started with these settings. */
  public boolean hasNode(String role) throws IOException {
    return NodePlacement.OF_ROLE.get(role).hasNode(systemDirectory(role));
  }

  /** Returns the home directory of the node. */
  public Path home() {
    return home;
  }

  /** A folder parameter's value, below the home folder when it is relative. */
  public Path folder(Parameter<String> parameter) {
    return belowHome(get(parameter));
  }

  /** Returns the directories that a parameter names; only {@code dn_data_dirs} can name several. */
  public List<Path> folders(Parameter<String> parameter) {
    return parameter.equals(Parameters.DN_DATA_DIR)
        ? DataDirectories.of(home, get(parameter))
        : List.of(folder(parameter));
  }

  /** Returns a file of the configuration directory. */
  public Path confFile(String name) {
    return conf.resolve(name);
  }

  /** A file or folder that something else than a parameter names. */
  public Path belowHome(String path) {
    return home.resolve(path).toAbsolutePath().normalize();
  }

  /**
   * These values, except that parameters which LOAD CONFIGURATION re-reads have those of {@code
   * fresh}.
   */
  public Settings reloadedFrom(Settings fresh) {
    Map<Parameter<?>, String> mixed = new HashMap<>(texts);
    for (Parameter<?> parameter : Parameters.ALL) {
      if (parameter.reload() == Parameter.Reload.AT_LOAD_CONFIGURATION) {
        mixed.put(parameter, fresh.text(parameter));
      }
    }
    return new Settings(
        conf,
        home,
        mixed,
        fromSystemFile,
        fresh.overrides,
        fresh.warnings,
        fresh.ignored,
        fresh.unsupported,
        rehearsal,
        soleConfigNode);
  }

  /**
   * Returns these settings with the values of SET CONFIGURATION, which take precedence.
   *
   * @throws SettingsException naming every invalid value
   */
  public Settings overriddenBy(Map<Parameter<?>, String> stored) throws SettingsException {
    Map<Parameter<?>, String> mixed = new HashMap<>(texts);
    Set<Parameter<?>> allOverrides = new HashSet<>(overrides);
    allOverrides.addAll(stored.keySet());
    List<String> overridden = new ArrayList<>(ignored);
    List<String> errors = new ArrayList<>();
    for (Parameter<?> parameter : Parameters.ALL) {
      String value = stored.get(parameter);
      if (value == null) {
        continue;
      }
      parameter.problem(value).ifPresent(text -> errors.add(text + " in " + StoredSettings.FILE));
      String replaced = mixed.put(parameter, value);
      if (replaced != null && !replaced.equals(value)) {
        overridden.add(
            ("%1$s=%2$s in the configuration files is ignored: SET CONFIGURATION has stored '%3$s'"
                    + " in %4$s (SET CONFIGURATION '%1$s'=DEFAULT removes it)")
                .formatted(
                    parameter.key(),
                    parameter.shown(replaced),
                    parameter.shown(value),
                    StoredSettings.FILE));
      }
    }
    if (!errors.isEmpty()) {
      throw new SettingsException(errors);
    }
    return new Settings(
        conf,
        home,
        mixed,
        fromSystemFile,
        allOverrides,
        warnings,
        overridden,
        unsupported,
        rehearsal,
        soleConfigNode);
  }

  /** Returns a line for each setting of IoTDB that a new node must not ignore. */
  List<String> unsupported() {
    return unsupported;
  }

  /** Lines to log: {@link #ignored}, keys in the wrong file, and values to decide on. */
  public List<String> warnings() {
    return Stream.concat(ignored.stream(), warnings.stream()).toList();
  }

  /** Returns a warning for each line without effect: unknown, duplicate and overridden keys. */
  public List<String> ignored() {
    return ignored;
  }

  /** Parameters whose text differs in {@code other}, by key. */
  public List<Parameter<?>> differencesTo(Settings other) {
    return Parameters.ALL.stream()
        .filter(parameter -> !text(parameter).equals(other.text(parameter)))
        .sorted(Comparator.comparing(Parameter::key))
        .toList();
  }

  /** Returns the configured unit of timestamps. */
  public TimePrecision precision() {
    return TimePrecision.ofWord(get(Parameters.TIMESTAMP_PRECISION));
  }
}
