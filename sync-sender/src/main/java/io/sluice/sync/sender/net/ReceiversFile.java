package io.sluice.sync.sender.net;

import io.sluice.common.config.HostPort;
import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import io.sluice.sync.sender.core.FeedEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who receives behind each sink, on disk: {@code docs/formats/pipe-table.md}. Only hints: what
 * cannot be read is learned again from the sink's own node.
 */
final class ReceiversFile {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final String VERSION_LINE = "version=1";

  /** The rest is learned again. */
  static final int SINKS_MAX = 1_000;

  static final int RECEIVERS_MAX = 100;

  private final Path file;

  ReceiversFile(Path file) {
    this.file = file;
  }

  Map<HostPort, FeedEvent.Learned> read() {
    Map<HostPort, FeedEvent.Learned> bySink = new HashMap<>();
    if (!Files.exists(file)) {
      return bySink;
    }
    try {
      List<String> lines =
          ChecksummedText.open(Files.readString(file))
              .orElseThrow(() -> new IOException("its checksum does not match"))
              .lines()
              .toList();
      if (!lines.get(0).equals(VERSION_LINE)) {
        throw new IOException("it begins with " + lines.get(0));
      }
      for (String line : lines.subList(1, lines.size())) {
        List<String> words = List.of(line.split(" "));
        List<HostPort> receivers = words.stream().skip(2).map(HostPort::parse).toList();
        bySink.put(
            HostPort.parse(words.get(0)),
            new FeedEvent.Learned(UUID.fromString(words.get(1)), receivers));
      }
      return bySink;
    } catch (IOException | RuntimeException e) {
      LOG.warn("{} is not used, receivers are learned again: {}", file, e.toString());
      return new HashMap<>();
    }
  }

  /** On disk on return, if that is possible. */
  void write(Map<HostPort, FeedEvent.Learned> bySink) {
    StringBuilder body = new StringBuilder(VERSION_LINE).append('\n');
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
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      DurableFiles.replace(file, ChecksummedText.seal(body.toString()));
    } catch (IOException e) {
      LOG.warn("receivers' addresses cannot be written to {}: {}", file, e.toString());
    }
  }
}
