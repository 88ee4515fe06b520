package io.sluice.datanode.statement.sender;

import io.sluice.common.rpc.SenderBacklog;
import io.sluice.common.rpc.SenderInfo;
import java.util.List;
import java.util.function.Function;

/**
 * A column of SHOW SENDERS.
 *
 * @param value returns a String for text, a Long otherwise, and null if the value is not known
 */
record SenderColumn(String name, Type type, Function<SenderInfo, Object> value) {
  enum Type {
    TEXT,
    NUMBER,
    TIME
  }

  static final List<SenderColumn> ALL =
      List.of(
          text("Name", row -> row.getPipe().getClusterName()),
          text("Pipe", row -> row.getPipe().getName()),
          text("State", row -> row.getState().name()),
          text("Cause", SenderInfo::getCause),
          text("Status", row -> row.isSetStatus() ? row.getStatus().name() : ""),
          text("Prefix", row -> row.getPipe().getPrefix()),
          text("Address", row -> row.getPeer().getAddress()),
          text("User", row -> row.getPeer().getUser()),
          text("Certificate", row -> row.getPeer().getCertificate()),
          text("Version", row -> row.getPeer().getVersion()),
          new SenderColumn("LastContact", Type.TIME, SenderInfo::getLastContactMs),
          new SenderColumn(
              "LastData", Type.TIME, row -> row.isSetLastDataMs() ? row.getLastDataMs() : null),
          backlog("BacklogBytes", SenderBacklog::getBytes),
          backlog("BacklogSeconds", SenderBacklog::getSeconds),
          backlog("UnsealedRows", SenderBacklog::getUnsealedRows),
          text("ClusterId", row -> row.getPipe().getClusterId()),
          backlog(
              "LiveLagSeconds",
              left -> left.isSetLiveSeconds() ? left.getLiveSeconds() : left.getSeconds()));

  private static SenderColumn text(String name, Function<SenderInfo, String> text) {
    return new SenderColumn(name, Type.TEXT, text.andThen(value -> value.isEmpty() ? null : value));
  }

  private static SenderColumn backlog(String name, Function<SenderBacklog, Long> number) {
    return new SenderColumn(
        name, Type.NUMBER, row -> row.isSetBacklog() ? number.apply(row.getBacklog()) : null);
  }
}
