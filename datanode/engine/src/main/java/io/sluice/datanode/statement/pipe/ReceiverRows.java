package io.sluice.datanode.statement.pipe;

import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.ReceivedPipe;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.rpc.SenderState;
import io.sluice.sync.receiver.contact.ForeignPipe;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Combines the two sources of the receiver's rows in SHOW PIPES. The regions know which databases a
 * pipe has written, and the table of senders knows whether it is silent or refused.
 */
final class ReceiverRows {
  private ReceiverRows() {}

  /** A pipe and the text of its Attributes column. */
  record Row(ReceivedPipe pipe, String attributes) {}

  private record PipeKey(String clusterId, String name) {
    static PipeKey of(ReceivedPipe pipe) {
      return new PipeKey(pipe.getClusterId(), pipe.getName());
    }
  }

  static List<Row> of(List<ReceivedPipe> stored, List<SenderInfo> senders) {
    Map<PipeKey, SenderInfo> known = new HashMap<>();
    for (SenderInfo sender : senders) {
      if (sender.isSetStatus()) {
        known.put(new PipeKey(sender.getPipe().getClusterId(), sender.getPipe().getName()), sender);
      }
    }
    List<ReceivedPipe> pipes = withStates(stored, known);
    Map<List<String>, Long> lookAlikes =
        pipes.stream().collect(Collectors.groupingBy(ReceiverRows::shown, Collectors.counting()));
    List<Row> rows = new ArrayList<>();
    for (ReceivedPipe pipe : pipes) {
      String attributes = attributes(pipe);
      if (lookAlikes.get(shown(pipe)) > 1 && pipe.isSetClusterId()) {
        SenderInfo sender = known.get(PipeKey.of(pipe));
        String name = sender == null ? "" : sender.getPipe().getClusterName();
        attributes += ",Sender='" + (name.isEmpty() ? pipe.getClusterId() : name) + "'";
      }
      rows.add(new Row(pipe, attributes));
    }
    return rows;
  }

  private static List<ReceivedPipe> withStates(
      List<ReceivedPipe> stored, Map<PipeKey, SenderInfo> known) {
    List<ReceivedPipe> pipes = new ArrayList<>();
    Set<PipeKey> listed = new HashSet<>();
    for (ReceivedPipe pipe : stored) {
      SenderInfo sender = known.get(PipeKey.of(pipe));
      if (sender == null || !sender.isRetired()) {
        listed.add(PipeKey.of(pipe));
        pipes.add(sender == null ? pipe : withState(pipe, sender.getState()));
      }
    }
    known.forEach(
        (key, sender) -> {
          if ((sender.getState() == SenderState.REFUSED || isIotdb(sender))
              && !sender.isRetired()
              && !listed.contains(key)) {
            pipes.add(withState(withoutDatabase(sender), sender.getState()));
          }
        });
    return pipes;
  }

  /** The regions store nothing about such a pipe. */
  private static boolean isIotdb(SenderInfo sender) {
    return sender.getPeer().getVersion().startsWith(ForeignPipe.PRODUCT);
  }

  private static ReceivedPipe withState(ReceivedPipe pipe, SenderState state) {
    if (pipe.getStatus() != PipeStatus.RUNNING || pipe.getHealth() == PipeHealth.ERROR) {
      return pipe;
    }
    return switch (state) {
      case REFUSED, REVOKED -> new ReceivedPipe(pipe).setHealth(PipeHealth.ERROR);
      case SILENT -> new ReceivedPipe(pipe).setHealth(PipeHealth.WARN);
      case BEHIND, ONLINE -> pipe;
    };
  }

  private static ReceivedPipe withoutDatabase(SenderInfo sender) {
    SenderPipe pipe = sender.getPipe();
    String certificate = sender.getPeer().getCertificate();
    return new ReceivedPipe(
            pipe.getName(),
            pipe.getCreatedAtMs(),
            sender.getPeer().getAddress(),
            sender.getStatus(),
            "",
            isIotdb(sender) ? PipeHealth.NORMAL : PipeHealth.ERROR)
        .setClusterId(pipe.getClusterId())
        .setSubject(certificate.isEmpty() ? null : certificate);
  }

  private static List<String> shown(ReceivedPipe pipe) {
    return List.of(pipe.getName(), pipe.getSenderAddress(), attributes(pipe));
  }

  private static String attributes(ReceivedPipe pipe) {
    return "Database='"
        + pipe.getDatabase()
        + (pipe.isSetSubject() ? "',Certificate='" + pipe.getSubject() : "")
        + "'";
  }
}
