package io.sluice.common.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Interprets the value of {@code dn_data_dirs}. */
public final class DataDirectories {
  private DataDirectories() {}

  /** Returns the directories, each once. The semicolons between IoTDB's tiers count as commas. */
  public static List<Path> of(Path home, String value) {
    // Versions 0.1.0 and 0.2.0 created one directory that has the whole list as its name.
    Stream<String> names =
        Files.exists(home.resolve(value))
            ? Stream.of(value)
            : Stream.of(value.split("[,;]")).map(String::strip).filter(name -> !name.isEmpty());
    List<Path> all =
        names.map(name -> home.resolve(name).toAbsolutePath().normalize()).distinct().toList();
    return all.isEmpty() ? List.of(home.resolve(value).toAbsolutePath().normalize()) : all;
  }
}
