package io.sluice.common.config;

import io.sluice.common.file.ByteOrderMarks;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the parameters in one properties file. */
final class PropertiesFile {
  private static final Map<String, Parameter<?>> PARAMETERS =
      Parameters.ALL.stream().collect(Collectors.toMap(Parameter::key, Function.identity()));

  private PropertiesFile() {}

  /**
   * Returns the values in a file; none if the file does not exist.
   *
   * @param aliases additional keys that the file may use
   * @param ignored receives a warning for each unknown or duplicate key
   */
  static Map<Parameter<?>, String> read(
      Path path, Map<String, Parameter<?>> aliases, Consumer<String> ignored) throws IOException {
    Map<Parameter<?>, String> values = new LinkedHashMap<>();
    if (!Files.exists(path)) {
      return values;
    }
    // Properties reports each line through put, which is the only way to see duplicates.
    Properties lines =
        new Properties() {
          @Override
          public synchronized Object put(Object key, Object value) {
            Parameter<?> parameter = PARAMETERS.getOrDefault(key, aliases.get(key));
            if (parameter == null) {
              ignored.accept("unknown parameter " + key + " in " + path + " is ignored");
            } else if (values.put(parameter, value.toString().trim()) != null) {
              ignored.accept(
                  "duplicate parameter " + key + " in " + path + ": the last value is used");
            }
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
    return values;
  }
}
