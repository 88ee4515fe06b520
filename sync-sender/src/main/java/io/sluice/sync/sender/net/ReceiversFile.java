package io.sluice.sync.sender.net;

import io.sluice.common.config.HostPort;
import io.sluice.common.file.StateFile;
import io.sluice.sync.sender.core.FeedEvent;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Who receives behind each sink, on disk: {@code docs/formats/pipe-table.md}. Only hints: what
 * cannot be read is learned again from the sink's own node.
 */
final class ReceiversFile {
  private static final String IF_LOST = "The addresses of the receivers are learned again.";

  /** The rest is learned again. */
  static final int SINKS_MAX = 1_000;

  static final int RECEIVERS_MAX = 100;

  private final StateFile file;

  ReceiversFile(Path file) {
    this.file = new StateFile(file);
  }

  Map<HostPort, FeedEvent.Learned> read() {
    return file.readHint(ReceiversFile::parse, IF_LOST).orElseGet(HashMap::new);
  }

  private static Map<HostPort, FeedEvent.Learned> parse(List<String> lines) {
    Map<HostPort, FeedEvent.Learned> bySink = new HashMap<>();
    for (String line : lines) {
      List<String> words = List.of(line.split(" "));
      List<HostPort> receivers = words.stream().skip(2).map(HostPort::parse).toList();
      bySink.put(
          HostPort.parse(words.get(0)),
          new FeedEvent.Learned(UUID.fromString(words.get(1)), receivers));
    }
    return bySink;
  }

  /** On disk on return, if that is possible. */
  void write(Map<HostPort, FeedEvent.Learned> bySink) {
    StringBuilder body = new StringBuilder();
    bySink.entrySet().stream()
        .limit(SINKS_MAX)
        .forEach(
            entry -> {
              Stream<String> receivers =
                  entry.getValue().receivers().stream()
                      .limit(RECEIVERS_MAX)
                      .map(HostPort::toString);
              body.append(String.valueOf(entry.getKey()))
                  .append(' ')
                  .append(entry.getValue().clusterId());
              receivers.forEach(receiver -> body.append(' ').append(receiver));
              body.append('\n');
            });
    file.writeHint(body, IF_LOST);
  }
}
