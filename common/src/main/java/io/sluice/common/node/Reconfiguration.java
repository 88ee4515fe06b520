package io.sluice.common.node;

import io.sluice.common.config.ClientTlsParameters;
import io.sluice.common.config.ConfigurationChange;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Rehearsal;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.config.StoredSettings;
import io.sluice.common.file.FileTrouble;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Re-reads the configuration files while the process runs. Thread-safe. */
public final class Reconfiguration {
  private static final Logger LOG = LoggerFactory.getLogger(Reconfiguration.class);

  private final Source source;
  private final StoredSettings stored;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
  private final List<Listener> fileListeners = new CopyOnWriteArrayList<>();

  /** The values in use; parameters that need a restart keep their values of the start. */
  private volatile Settings running;

  /** The files as they were last read, without the values of SET CONFIGURATION. */
  private Settings fromFiles;

  /** Where settings come from: the files as they are now. */
  @FunctionalInterface
  public interface Source {
    Settings read() throws IOException, SettingsException;
  }

  /** Takes over re-read values. */
  @FunctionalInterface
  public interface Listener {
    /**
     * Checks {@code fresh} when {@code dryRun}, takes it over otherwise.
     *
     * @throws SettingsRefusedException with a line for the operator; nothing is changed then
     */
    void reload(Settings fresh, boolean dryRun) throws SettingsRefusedException;

    /** Returns warnings about the values in use, which LOAD CONFIGURATION shows in its answer. */
    default List<String> warnings() {
      return List.of();
    }
  }

  /** A component cannot run with a value. */
  public static final class SettingsRefusedException extends Exception {
    public SettingsRefusedException(String message) {
      super(message);
    }
  }

  public Reconfiguration(Source source, Settings current) {
    this.source = source;
    this.stored = StoredSettings.NONE;
    this.fromFiles = current;
    this.running = current;
  }

  /** Starts with the files as they were read, overridden by the stored values. */
  public Reconfiguration(Source source, Settings fromFiles, StoredSettings stored)
      throws IOException, SettingsException {
    this.source = source;
    this.stored = stored;
    this.fromFiles = fromFiles;
    this.running = fromFiles.overriddenBy(stored.read());
  }

  public void onReload(Listener listener) {
    listeners.add(listener);
  }

  /** Adds a listener that reads a file of its own, which SET CONFIGURATION leaves alone. */
  public void onReloadOfFiles(Listener listener) {
    fileListeners.add(listener);
  }

  /** The values in use, which may differ from those in the files. */
  public Settings running() {
    return running;
  }

  /** Returns the lines of the files that have no effect, and the warnings of the listeners. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(running.ignored());
    listeners.forEach(listener -> warnings.addAll(listener.warnings()));
    return warnings;
  }

  /**
   * All or nothing: every listener checks the new values before the first takes them over.
   *
   * @return one line for each parameter whose value in the files is another than the running one
   *     and takes a restart; named again each time, until there was one
   * @throws SettingsRefusedException with a line for the operator; the running values stay
   */
  public synchronized List<String> reload() throws SettingsRefusedException {
    Settings files;
    Settings fresh;
    try {
      files = source.read();
      fresh = files.overriddenBy(stored.read());
    } catch (IOException | SettingsException e) {
      throw new SettingsRefusedException(e.getMessage());
    }
    for (Listener listener : fileListeners) {
      listener.reload(fresh, true);
    }
    check(fresh);
    List<String> takeRestart = apply(fresh);
    for (Listener listener : fileListeners) {
      listener.reload(fresh, false);
    }
    fromFiles = files;
    return takeRestart;
  }

  /**
   * Stores values durably and applies them, all or none. It does not read the configuration files.
   *
   * @param checkOnly whether to stop before anything is changed
   */
  public synchronized void set(ConfigurationChange change, boolean checkOnly)
      throws SettingsRefusedException {
    if (running.isRehearsal() && change.keys().contains(Parameters.SYNC_CLOSED.key())) {
      throw new SettingsRefusedException(
          "Cannot change sync_closed: " + Rehearsal.NO_SENDERS + ".");
    }
    try {
      Map<Parameter<?>, String> values = stored.read();
      change.applyTo(values);
      Settings fresh = fromFiles.overriddenBy(values);
      check(fresh);
      if (!checkOnly) {
        stored.write(values);
        apply(fresh);
      }
    } catch (IOException | SettingsException e) {
      throw new SettingsRefusedException(FileTrouble.textOf(e));
    }
  }

  private void check(Settings fresh) throws SettingsRefusedException {
    for (Listener listener : listeners) {
      listener.reload(fresh, true);
    }
  }

  private List<String> apply(Settings fresh) throws SettingsRefusedException {
    for (Listener listener : listeners) {
      listener.reload(fresh, false);
    }
    fresh.warnings().forEach(LOG::warn);
    List<String> takeRestart = new ArrayList<>();
    for (Parameter<?> parameter : running.differencesTo(fresh)) {
      if (parameter.reload() == Parameter.Reload.AT_RESTART) {
        takeRestart.add(
            "%s is '%s' in the files, but '%s' %s"
                .formatted(
                    parameter.key(),
                    fresh.shown(parameter),
                    running.shown(parameter),
                    Parameters.FIXED.contains(parameter)
                        ? "in the cluster, which cannot change it"
                        : "until a restart"));
      } else {
        LOG.info("{} is now {}", parameter.key(), fresh.shown(parameter));
      }
    }
    takeRestart.forEach(LOG::warn);
    running = running.reloadedFrom(fresh);
    return takeRestart;
  }

  /** Returns the stored values that a new node takes over. Its certificates are its own. */
  public synchronized Map<String, String> inheritable() throws IOException {
    Map<String, String> values = new TreeMap<>();
    stored
        .read()
        .forEach(
            (parameter, value) -> {
              if (!ClientTlsParameters.IDENTITY.contains(parameter)) {
                values.put(parameter.key(), value);
              }
            });
    return values;
  }
}
