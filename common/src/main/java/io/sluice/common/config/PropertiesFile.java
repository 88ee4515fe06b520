package io.sluice.common.config;

import io.sluice.common.file.ByteOrderMarks;
import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads and writes the parameters in one properties file. */
final class PropertiesFile {
  private static final Map<String, Parameter<?>> PARAMETERS =
      Parameters.ALL.stream().collect(Collectors.toMap(Parameter::key, Function.identity()));

  /** More unknown keys share one warning. IoTDB's template has hundreds of them. */
  private static final int SEPARATE_WARNINGS_MAX = 10;

  private PropertiesFile() {}

  /** Returns the parameter that has this key or alias; null if there is none. */
  static Parameter<?> parameter(String key) {
    return PARAMETERS.getOrDefault(key, IotdbSettings.ALIASES.get(key));
  }

  /** Returns the values in a file that a node has written; none if the file does not exist. */
  static Map<Parameter<?>, String> read(Path path) throws IOException {
    return read(path, new IotdbSettings(), ignored -> {});
  }

  /**
   * Returns the values in a file; none if the file does not exist.
   *
   * @param iotdb examines the keys that are not parameters
   * @param ignored receives warnings about unknown and duplicate keys
   */
  static Map<Parameter<?>, String> read(Path path, IotdbSettings iotdb, Consumer<String> ignored)
      throws IOException {
    Map<String, String> lines = new LinkedHashMap<>();
    List<String> duplicates = new ArrayList<>();
    load(
        path,
        (key, value) -> {
          if (lines.put(key, value) != null && parameter(key) != null) {
            duplicates.add(
                "duplicate parameter " + key + " in " + path + ": the last value is used");
          }
        });
    Map<Parameter<?>, String> values = new LinkedHashMap<>();
    List<String> unknown = new ArrayList<>();
    lines.forEach(
        (key, value) -> {
          Parameter<?> parameter = parameter(key);
          if (parameter == null) {
            if (!iotdb.examine(key, value, path)) {
              unknown.add(key);
            }
          } else if (key.equals(parameter.key()) || !lines.containsKey(parameter.key())) {
            values.put(parameter, value);
          } else if (!value.equals(lines.get(parameter.key()))) {
            duplicates.add(
                "%s in %s is ignored because %s is set too".formatted(key, path, parameter.key()));
          }
        });
    if (unknown.size() > SEPARATE_WARNINGS_MAX) {
      ignored.accept(
          "%d unknown parameters in %s are ignored: %s"
              .formatted(unknown.size(), path, String.join(", ", unknown)));
    } else {
      unknown.forEach(
          key -> ignored.accept("unknown parameter " + key + " in " + path + " is ignored"));
    }
    duplicates.forEach(ignored);
    return values;
  }

  /** Replaces a file atomically and durably. */
  static void write(Path path, Map<Parameter<?>, String> values, String comment)
      throws IOException {
    Files.createDirectories(path.getParent());
    DurableFiles.replace(path, bytes(values, comment));
  }

  static byte[] bytes(Map<Parameter<?>, String> values, String comment) throws IOException {
    Properties lines = new Properties();
    values.forEach((parameter, value) -> lines.setProperty(parameter.key(), value));
    StringWriter text = new StringWriter();
    lines.store(text, comment);
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static void load(Path path, BiConsumer<String, String> line) throws IOException {
    if (!Files.exists(path)) {
      return;
    }
    // Properties reports each line through put, which is the only way to see duplicates.
    Properties lines =
        new Properties() {
          @Override
          public synchronized Object put(Object key, Object value) {
            line.accept(key.toString(), value.toString().trim());
            return null;
          }
        };
    try {
      lines.load(new StringReader(ByteOrderMarks.decode(Files.readAllBytes(path))));
    } catch (IllegalArgumentException e) {
      throw new IOException(path + " is not a properties file: " + e.getMessage(), e);
    } catch (CharacterCodingException e) {
      throw new IOException(path + " is not in UTF-8. Convert it to UTF-8.", e);
    } catch (AccessDeniedException e) {
      throw new IOException(path + " is not readable by this process. Check its permissions.", e);
    }
  }
}
