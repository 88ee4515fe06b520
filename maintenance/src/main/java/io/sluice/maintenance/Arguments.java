package io.sluice.maintenance;

import io.sluice.common.config.BackupParameters;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The options of a command, each given as {@code --name value} or {@code --name=value}. */
final class Arguments {
  /** These options have no value. */
  private static final Set<String> FLAGS =
      Set.of(
          "--init",
          "--take-over",
          "--accept-loss",
          "--unpin",
          "--rescan",
          "--closed",
          "--standalone",
          "--rehearsal",
          "--accept-damage",
          "--quick");

  private final Map<String, String> values = new HashMap<>();

  /** The operator has made a mistake on the command line. */
  static final class UsageException extends Exception {
    UsageException(String message) {
      super(message + "; ./sluice help lists the commands");
    }
  }

  Arguments(List<String> words, String... allowed) throws UsageException {
    Deque<String> rest = new ArrayDeque<>(words);
    while (!rest.isEmpty()) {
      String[] option = rest.remove().split("=", 2);
      if (!List.of(allowed).contains(option[0])) {
        throw new UsageException("unknown argument " + option[0]);
      }
      if (FLAGS.contains(option[0])) {
        if (option.length == 2) {
          throw new UsageException(option[0] + " takes no value");
        }
        values.put(option[0], "");
        continue;
      }
      String value = option.length == 2 ? option[1] : rest.poll();
      if (value == null || value.isEmpty()) {
        throw new UsageException(option[0] + " requires a value");
      }
      values.put(option[0], value);
    }
  }

  /** Returns an absolute path. */
  Optional<Path> path(String name) {
    return Optional.ofNullable(values.get(name))
        .map(path -> Path.of(path).toAbsolutePath().normalize());
  }

  boolean has(String name) {
    return values.containsKey(name);
  }

  String required(String name) throws UsageException {
    if (!has(name)) {
      throw new UsageException(name + " is required");
    }
    return values.get(name);
  }

  /** Returns the comma-separated items of an option, or none if it is absent. */
  Stream<String> list(String name) {
    return Stream.ofNullable(values.get(name)).flatMap(Pattern.compile(",")::splitAsStream);
  }

  /** Returns a directory or a bucket. */
  String location(String name) throws UsageException {
    String text = required(name);
    try {
      return text.contains(":/") ? BackupParameters.TARGET.type().parse(text) : text;
    } catch (IllegalArgumentException e) {
      throw new UsageException(name + ": " + e.getMessage());
    }
  }

  OptionalInt number(String name, int min) throws UsageException {
    String value = values.get(name);
    if (value == null) {
      return OptionalInt.empty();
    }
    if (!value.matches("\\d{1,9}") || Integer.parseInt(value) < min) {
      throw new UsageException(name + " requires a number of at least " + min);
    }
    return OptionalInt.of(Integer.parseInt(value));
  }
}
