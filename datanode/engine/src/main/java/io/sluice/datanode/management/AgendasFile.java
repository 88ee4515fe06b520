package io.sluice.datanode.management;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.value.Fields;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agendas by pipe number, on disk: {@code docs/formats/pipe-table.md}. Failures are logged and
 * never stop a pipe.
 */
record AgendasFile(Path file) {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final String VERSION_LINE = "version=1";

  Map<Long, Agenda> read() {
    Map<Long, Agenda> byPipe = new TreeMap<>();
    if (!Files.exists(file)) {
      return byPipe;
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
        String[] words = line.split(" ", -1);
        UUID receiver = UUID.fromString(words[1]);
        byPipe.put(
            Long.parseLong(words[0]),
            Fields.decode(
                Base64.getDecoder().decode(words[2]),
                in ->
                    new Agenda(
                        receiver,
                        ManagementBytes.readDirectives(in),
                        ManagementBytes.readOutcomes(in))));
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "Cannot read {}, so the receivers' settings are applied again: {}", file, e.toString());
      byPipe.clear();
    }
    return byPipe;
  }

  /** Returns the content for {@link #write}. */
  static String text(Map<Long, Agenda> byPipe) {
    StringBuilder text = new StringBuilder(VERSION_LINE + "\n");
    byPipe.forEach(
        (pipe, agenda) -> {
          ByteBuffer bytes =
              Fields.encode(
                  out -> {
                    ManagementBytes.write(out, agenda.settings());
                    ManagementBytes.write(out, agenda.outcomes().durable());
                  });
          text.append(pipe + " " + agenda.receiver() + " ")
              .append(StandardCharsets.US_ASCII.decode(Base64.getEncoder().encode(bytes)))
              .append('\n');
        });
    return text.toString();
  }

  void write(String text) {
    try {
      DurableFiles.replace(file, ChecksummedText.seal(text));
    } catch (IOException e) {
      LOG.warn(
          "Cannot write {}, so a restart would apply the receivers' latest settings again: {}",
          file,
          e.toString());
    }
  }
}
