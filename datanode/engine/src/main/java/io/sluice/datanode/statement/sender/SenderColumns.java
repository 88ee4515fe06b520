package io.sluice.datanode.statement.sender;

import io.sluice.common.rpc.SenderBacklog;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderManagement;
import io.sluice.datanode.statement.sender.Listing.Column;
import java.util.List;
import java.util.function.Function;

/** The columns of SHOW SENDERS. */
final class SenderColumns {
  static final List<Column<SenderInfo>> ALL =
      List.of(
          text("Name", row -> row.getPipe().getClusterName()),
          text("Pipe", row -> row.getPipe().getName()),
          new Column<>("State", Listing.Type.KEYWORD, row -> row.getState().name()),
          text("Cause", SenderInfo::getCause),
          new Column<>(
              "Status",
              Listing.Type.KEYWORD,
              row -> row.isSetStatus() ? row.getStatus().name() : null),
          text("Prefix", row -> row.getPipe().getPrefix()),
          text("Address", row -> row.getPeer().getAddress()),
          text("User", row -> row.getPeer().getUser()),
          text("Certificate", row -> row.getPeer().getCertificate()),
          text("Version", row -> row.getPeer().getVersion()),
          new Column<>("LastContact", Listing.Type.TIME, SenderInfo::getLastContactMs),
          new Column<>(
              "LastData",
              Listing.Type.TIME,
              row -> row.isSetLastDataMs() ? row.getLastDataMs() : null),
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
          reported("FreeDiskBytes", Listing.Type.NUMBER, SenderManagement._Fields.FREE_DISK_BYTES),
          reported(
              "CertificateExpires",
              Listing.Type.TIME,
              SenderManagement._Fields.CERTIFICATE_EXPIRES_AT_MS),
          reported("HistoryFrom", Listing.Type.TIME, SenderManagement._Fields.HISTORY_FROM_MS));

  private SenderColumns() {}

  private static Column<SenderInfo> text(String name, Function<SenderInfo, String> text) {
    return new Column<>(
        name, Listing.Type.TEXT, text.andThen(value -> value.isEmpty() ? null : value));
  }

  private static Column<SenderInfo> backlog(String name, Function<SenderBacklog, Long> number) {
    return new Column<>(
        name,
        Listing.Type.NUMBER,
        row -> row.isSetBacklog() ? number.apply(row.getBacklog()) : null);
  }

  private static Column<SenderInfo> managed(String name, Function<SenderManagement, String> text) {
    return text(name, row -> row.isSetManagement() ? text.apply(row.getManagement()) : "");
  }

  private static Column<SenderInfo> reported(
      String name, Listing.Type type, SenderManagement._Fields field) {
    return new Column<>(
        name,
        type,
        row ->
            row.isSetManagement() && row.getManagement().isSet(field)
                ? row.getManagement().getFieldValue(field)
                : null);
  }
}
