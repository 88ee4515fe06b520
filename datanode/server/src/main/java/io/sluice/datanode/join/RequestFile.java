package io.sluice.datanode.join;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.file.StateFile;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Passes a request of a command to the node, and its result back, through the system directory.
 * Whoever can write there owns the node, so the command needs no password, and the node need not be
 * running.
 */
record RequestFile(Path request, Path result) {
  private static final String ID = "id";

  /** The state of a request. The node repeats it while it is {@code WAITING}. */
  enum State {
    WAITING,
    DONE,
    /** The box has joined, but the cloud has not accepted its pipe yet. */
    UNCONFIRMED,
    FAILED
  }

  /**
   * The node's latest answer.
   *
   * @param passwordSet whether the password in the request is in effect
   */
  record Result(State state, String message, boolean passwordSet) {}

  static RequestFile of(Settings settings, String kind) {
    Path directory = settings.folder(Parameters.DN_SYSTEM_DIR);
    return new RequestFile(
        directory.resolve(kind + "-request"), directory.resolve(kind + "-result"));
  }

  /** Replaces any pending request, and returns the new one with its ID. */
  Map<String, String> submit(Map<String, String> fields) throws IOException {
    Map<String, String> identified = new HashMap<>(fields);
    identified.put(ID, UUID.randomUUID().toString());
    Files.createDirectories(request.getParent());
    write(request, identified);
    return identified;
  }

  Optional<Map<String, String>> pending() throws IOException {
    return read(request);
  }

  /** Stores a result, and removes the request with its secrets if the result is final. */
  void answer(Map<String, String> asked, Result answer) throws IOException {
    write(
        result,
        Map.of(
            ID,
            asked.get(ID),
            "state",
            answer.state().name(),
            "message",
            answer.message(),
            "password_set",
            String.valueOf(answer.passwordSet())));
    if (answer.state() != State.WAITING && pending().equals(Optional.of(asked))) {
      StateFile.unversioned(request).delete();
    }
  }

  Optional<Result> resultOf(Map<String, String> asked) throws IOException {
    return read(result)
        .filter(fields -> fields.get(ID).equals(asked.get(ID)))
        .map(
            fields ->
                new Result(
                    State.valueOf(fields.get("state")),
                    fields.get("message"),
                    Boolean.parseBoolean(fields.get("password_set"))));
  }

  private static void write(Path file, Map<String, String> fields) throws IOException {
    var properties = new Properties();
    properties.putAll(fields);
    properties.put("version", "1");
    var text = new StringWriter();
    properties.store(text, null);
    StateFile.unversioned(file).writePrivately(text.toString());
  }

  private static Optional<Map<String, String>> read(Path file) throws IOException {
    return StateFile.unversioned(file)
        .read(RequestFile::parse, "Delete it, and repeat the command.");
  }

  /** The version is a property here, and can be on any line. */
  private static Map<String, String> parse(List<String> lines) {
    var properties = new Properties();
    try {
      properties.load(new StringReader(String.join("\n", lines)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!"1".equals(properties.getProperty("version"))) {
      throw new IllegalArgumentException("unknown version");
    }
    return properties.stringPropertyNames().stream()
        .collect(Collectors.toMap(key -> key, properties::getProperty));
  }
}
