package io.sluice.datanode.statement.sender;

import io.sluice.common.rpc.SenderBacklog;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderManagement;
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
              left -> left.isSetLiveSeconds() ? left.getLiveSeconds() : left.getSeconds()),
          managed("ManagedSelection", SenderManagement::getManagedSelection),
          managed("Settings", SenderManagement::getSettings),
          managed("Pending", SenderManagement::getPending),
          managed("Failures", SenderManagement::getFailures),
          reported("FreeDiskBytes", Type.NUMBER, SenderManagement._Fields.FREE_DISK_BYTES),
          reported(
              "CertificateExpires", Type.TIME, SenderManagement._Fields.CERTIFICATE_EXPIRES_AT_MS));

  private static SenderColumn text(String name, Function<SenderInfo, String> text) {
    return new SenderColumn(name, Type.TEXT, text.andThen(value -> value.isEmpty() ? null : value));
  }

  private static SenderColumn backlog(String name, Function<SenderBacklog, Long> number) {
    return new SenderColumn(
        name, Type.NUMBER, row -> row.isSetBacklog() ? number.apply(row.getBacklog()) : null);
  }

  private static SenderColumn managed(String name, Function<SenderManagement, String> text) {
    return text(name, row -> row.isSetManagement() ? text.apply(row.getManagement()) : "");
  }

  private static SenderColumn reported(String name, Type type, SenderManagement._Fields field) {
    return new SenderColumn(
        name,
        type,
        row ->
            row.isSetManagement() && row.getManagement().isSet(field)
                ? row.getManagement().getFieldValue(field)
                : null);
  }
}
