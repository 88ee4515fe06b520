package io.sluice.datanode.management;

import io.sluice.common.file.StateFile;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.value.Fields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The agendas by pipe number, on disk: {@code docs/formats/pipe-table.md}. Failures are logged and
 * never stop a pipe.
 */
record AgendasFile(Path file) {
  private static final String IF_LOST = "The receivers' latest settings are applied again.";

  Map<Long, Agenda> read() {
    return new StateFile(file).readHint(AgendasFile::parse, IF_LOST).orElseGet(TreeMap::new);
  }

  private static Map<Long, Agenda> parse(List<String> lines) {
    Map<Long, Agenda> byPipe = new TreeMap<>();
    for (String line : lines) {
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
    return byPipe;
  }

  /** Returns the content for {@link #write}. */
  static String text(Map<Long, Agenda> byPipe) {
    StringBuilder text = new StringBuilder();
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
    new StateFile(file).writeHint(text, IF_LOST);
  }
}
