package io.sluice.common.config;

import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a node's data, logs and passwords to the other accounts of its machine.
 *
 * <p>The launcher's umask makes new files private. This class covers the files that an earlier
 * version or the operator has created. It leaves the home directory open, because that can be the
 * installation, which other accounts run.
 */
public final class PrivatePaths {
  private static final Logger LOG = LoggerFactory.getLogger(PrivatePaths.class);

  private static final List<String> BELOW_HOME =
      List.of("run", "logs/standalone", "logs/confignode", "logs/datanode");

  private PrivatePaths() {}

  /** Closes the directories that exist, and the configuration files that contain a password. */
  public static void close(Settings settings, List<String> roles) {
    List<Path> directories = new ArrayList<>(BELOW_HOME.stream().map(settings::belowHome).toList());
    if (roles.contains("confignode")) {
      directories.add(settings.folder(Parameters.CN_SYSTEM_DIR));
    }
    if (roles.contains("datanode")) {
      directories.add(settings.folder(Parameters.DN_SYSTEM_DIR));
      directories.add(settings.folder(Parameters.DN_SYNC_DIR));
      directories.addAll(settings.folders(Parameters.DN_DATA_DIR));
    }
    directories.stream().filter(Files::isDirectory).forEach(PrivatePaths::closeDirectory);
    closeConfiguration(settings);
  }

  /** Closes the configuration files that contain a password and that every account can read. */
  public static void closeConfiguration(Settings settings) {
    Stream.concat(
            Stream.of(Parameter.ConfFile.values()).map(Parameter.ConfFile::fileName),
            Stream.of(SystemFile.NAME))
        .map(name -> settings.confFile(name).toAbsolutePath())
        .filter(Files::exists)
        .forEach(PrivatePaths::closeIfExposed);
  }

  private static void closeIfExposed(Path file) {
    try {
      if (Files.getPosixFilePermissions(file).contains(OTHERS_READ)
          && Files.getPosixFilePermissions(file.getParent()).contains(OTHERS_EXECUTE)
          && containsPassword(file)) {
        DurableFiles.closeToOthers(file);
      }
    } catch (IOException e) {
      warn(file, e);
    }
  }

  private static boolean containsPassword(Path file) throws IOException {
    return PropertiesFile.read(file).entrySet().stream()
        .anyMatch(
            line ->
                line.getKey().type().secret()
                    && !line.getValue().isEmpty()
                    && !line.getValue().equals(line.getKey().defaultText()));
  }

  /** The root of a volume may belong to another account. Its entries are then closed instead. */
  private static void closeDirectory(Path directory) {
    try {
      DurableFiles.closeToOthers(directory);
    } catch (IOException notOwned) {
      try (Stream<Path> entries = Files.list(directory)) {
        for (Path entry : entries.filter(Files::isWritable).toList()) {
          DurableFiles.closeToOthers(entry);
        }
      } catch (IOException e) {
        warn(directory, e);
      }
    }
  }

  private static void warn(Path path, IOException cause) {
    LOG.warn(
        "Cannot close {} to other accounts: {}. Let only the node's account read it.",
        path,
        FileTrouble.textOf(cause));
  }
}
