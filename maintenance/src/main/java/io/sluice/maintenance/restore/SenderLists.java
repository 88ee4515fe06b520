package io.sluice.maintenance.restore;

import io.sluice.common.config.ClientTlsParameters;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.config.StoredSettings;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps a restore from silently widening the parameters that restrict senders. */
final class SenderLists {
  private static final Parameter<String> DENIED = ClientTlsParameters.SYNC_DENIED_SUBJECTS;
  private static final List<Parameter<?>> KEPT =
      List.of(
          DENIED,
          ClientTlsParameters.SYNC_SUBJECTS,
          Parameters.IP_WHITE_LIST,
          Parameters.SYNC_REQUIRE_CREDENTIALS);

  private final Restore.Request request;

  SenderLists(Restore.Request request) {
    this.request = request;
  }

  /**
   * Returns the values before the restore, for {@link #keep}; none if they cannot be read.
   *
   * @param previous system directories that the DataNode may have had
   */
  List<String> read(List<Path> previous) {
    Map<String, String> environment = new HashMap<>(request.environment());
    previous.stream()
        .max(Comparator.comparingLong(directory -> directory.toFile().lastModified()))
        .ifPresent(
            directory ->
                environment.put(
                    "SLUICE_" + Parameters.DN_SYSTEM_DIR.key(),
                    directory.toAbsolutePath().toString()));
    try {
      Settings files = Settings.read(request.conf(), request.home(), environment);
      Settings settings = files.overriddenBy(stored(files).read());
      return KEPT.stream().map(settings::text).toList();
    } catch (IOException | SettingsException unreadable) {
      return List.of();
    }
  }

  /** Denies again what was denied before the restore, and warns of the other changes. */
  void keep(List<String> before, PrintStream out) throws IOException {
    if (before.size() != KEPT.size()) {
      return;
    }

    try {
      keep(before, Settings.read(request.conf(), request.home(), request.environment()), out);
    } catch (SettingsException e) {
      out.println(
          "WARNING: Cannot compare "
              + DENIED.key()
              + " with its former value, "
              + before.get(0)
              + ": "
              + e.getMessage());
    }
  }

  private static void keep(List<String> before, Settings files, PrintStream out)
      throws IOException, SettingsException {
    Map<Parameter<?>, String> values = stored(files).read();
    Settings restored = files.overriddenBy(values);
    Set<String> denied = names(restored.text(DENIED));
    boolean shorter = denied.addAll(names(before.get(0)));
    if (shorter && !restored.get(ClientTlsParameters.CLIENT_TLS)) {
      out.println(
          "WARNING: The backup has no TLS, so %s='%s' no longer applies. Enable TLS and set it again."
              .formatted(DENIED.key(), before.get(0)));
    } else if (shorter) {
      values.put(DENIED, String.join(",", denied));
      stored(files).write(values);
      out.println(
          "Kept the later entries of the deny list, as if by SET CONFIGURATION '%s'='%s'."
              .formatted(DENIED.key(), values.get(DENIED)));
    }

    for (int i = 1; i < KEPT.size(); i++) {
      Parameter<?> parameter = KEPT.get(i);
      if (!before.get(i).equals(restored.text(parameter))
          && !before.get(i).equals(parameter.defaultText())) {
        out.println(
            "WARNING: %s returns from '%s' to '%s'. Set it again if the change locked out a sender."
                .formatted(parameter.key(), before.get(i), restored.text(parameter)));
      }
    }
  }

  private static StoredSettings stored(Settings files) {
    return StoredSettings.of(files, List.of("datanode"));
  }

  private static Set<String> names(String list) {
    return Stream.of(list.split(",", -1))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
