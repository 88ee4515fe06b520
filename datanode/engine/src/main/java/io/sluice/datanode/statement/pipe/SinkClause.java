package io.sluice.datanode.statement.pipe;

import io.sluice.common.config.HostPort;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.sql.expression.Attribute;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates a SINK clause of IoTDB 2.x to the attributes of a PIPESINK. */
final class SinkClause {
  private static final String DEFAULT_CREDENTIAL = "root";
  private static final String NUMBER = "-?\\d{1,15}(\\.\\d*)?";

  private final ClauseAttributes clause;
  private final Map<SinkAttribute, String> sink = new LinkedHashMap<>();

  private SinkClause(ClauseAttributes clause) {
    this.clause = clause;
  }

  /** Returns the attributes of a new sink. */
  static List<Attribute> ofNewSink(ClauseAttributes clause) throws StatusException {
    return new SinkClause(clause).complete().attributes();
  }

  /**
   * Returns the attributes that give an existing sink the clause's values, and otherwise the
   * defaults.
   */
  static List<Attribute> replacing(ClauseAttributes clause) throws StatusException {
    SinkClause translated = new SinkClause(clause).complete();
    Stream.of(
            SinkAttribute.USER,
            SinkAttribute.SSL,
            SinkAttribute.COMPRESSION,
            SinkAttribute.RATE_LIMIT_BYTES_PER_SECOND,
            SinkAttribute.LINGER_MS,
            SinkAttribute.BACKLOG_ORDER)
        .forEach(each -> translated.sink.putIfAbsent(each, each.defaultText()));
    return translated.attributes();
  }

  /** Returns the attributes that change only what the clause specifies. */
  static List<Attribute> modifying(ClauseAttributes clause, PipeSinkInfo before)
      throws StatusException {
    var translated = new SinkClause(clause);
    translated.read();
    if (translated.sink.containsKey(SinkAttribute.PASSWORD)) {
      translated.sink.putIfAbsent(
          SinkAttribute.USER, before.isSetUser() ? before.getUser() : DEFAULT_CREDENTIAL);
    }
    return translated.attributes();
  }

  private SinkClause complete() throws StatusException {
    read();
    if (!sink.containsKey(SinkAttribute.HOST)) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "The SINK clause names no receiver. Add 'node-urls', or 'ip' and 'port'.");
    }
    sink.putIfAbsent(SinkAttribute.PORT, SinkAttribute.PORT.defaultText());
    if (sink.containsKey(SinkAttribute.USER) || sink.containsKey(SinkAttribute.PASSWORD)) {
      sink.putIfAbsent(SinkAttribute.USER, DEFAULT_CREDENTIAL);
      sink.putIfAbsent(SinkAttribute.PASSWORD, DEFAULT_CREDENTIAL);
    }
    return this;
  }

  private List<Attribute> attributes() {
    return sink.entrySet().stream()
        .map(one -> new Attribute(one.getKey().key(), one.getValue()))
        .toList();
  }

  private void read() throws StatusException {
    clause
        .plugin(
            "iotdb-thrift(-ssl|-sync|-async)?-(sink|connector)",
            "Use 'iotdb-thrift-sink' or 'iotdb-thrift-ssl-sink'")
        .filter(plugin -> plugin.contains("-ssl-"))
        .ifPresent(plugin -> sink.put(SinkAttribute.SSL, "true"));
    clause.flag("ssl.enable").ifPresent(tls -> sink.putIfAbsent(SinkAttribute.SSL, tls.toString()));
    clause
        .take("ssl.trust-store-path")
        .ifPresent(path -> sink.put(SinkAttribute.TRUST_STORE_PATH, path));
    clause.forbid(
        "ssl.trust-store-pwd",
        "Use a PEM file, which needs no password, or set trust_store_pwd in the node's configuration");
    clause.take("user", "username").ifPresent(user -> sink.put(SinkAttribute.USER, user));
    clause.take("password").ifPresent(password -> sink.put(SinkAttribute.PASSWORD, password));
    readAddress();
    readTraffic();
    String inOrder = "A pipe applies each change before it confirms it, and skips nothing";
    clause
        .flag("realtime-first")
        .ifPresent(
            first -> sink.put(SinkAttribute.BACKLOG_ORDER, first ? "live_first" : "in_order"));
    clause.require("exception.conflict.resolve-strategy", "retry", inOrder);
    clause.require("load-tsfile-strategy", "sync", inOrder);
    clause.require(
        "exception.data.convert-on-type-mismatch",
        "false",
        "A pipe quarantines a series whose type differs at the receiver");
    clause.require("format", "hybrid", "A pipe sends history as files and new rows as tablets");
    clause.require("load-tsfile-validation", "true", "The receiver validates every file");
    clause.require(
        "mark-as-pipe-request", "true", "The receiver always knows that data comes from a pipe");
    clause.ignore(
        "batch.size-bytes",
        "parallel.tasks",
        "leader-cache.enable",
        "load-balance-strategy",
        "compressor.zstd.level");
  }

  private void readAddress() throws StatusException {
    Optional<String> host = clause.take("ip", "host", "node-urls");
    Optional<String> port = clause.take("port", "node-urls");
    if (clause.take("node-urls").isEmpty()) {
      host.ifPresent(name -> sink.put(SinkAttribute.HOST, name));
      port.ifPresent(number -> sink.put(SinkAttribute.PORT, number));
      return;
    }
    if (host.orElseThrow().contains(",")) {
      throw clause.rejected(
          "node-urls",
          "a sink has one address. Name one DataNode. The pipe learns the other DataNodes of a Sluice cluster from it");
    }
    try {
      HostPort address = HostPort.parse(host.orElseThrow());
      sink.put(SinkAttribute.HOST, address.host());
      sink.put(SinkAttribute.PORT, String.valueOf(address.port()));
    } catch (IllegalArgumentException e) {
      throw clause.rejected("node-urls", ClauseAttributes.shown(e.getMessage()));
    }
  }

  private void readTraffic() throws StatusException {
    clause
        .require("compressor", "zstd|lz4|", "Use 'zstd' or 'lz4'")
        .ifPresent(name -> sink.put(SinkAttribute.COMPRESSION, name.isEmpty() ? "none" : name));
    number("rate-limit-bytes-per-second", 1)
        .ifPresent(rate -> sink.put(SinkAttribute.RATE_LIMIT_BYTES_PER_SECOND, rate));
    number("batch.max-delay-seconds", 1_000).ifPresent(ms -> sink.put(SinkAttribute.LINGER_MS, ms));
    number("batch.max-delay-ms", 1).ifPresent(ms -> sink.put(SinkAttribute.LINGER_MS, ms));
    if (!clause.flag("batch.enable").orElse(true)) {
      sink.put(SinkAttribute.LINGER_MS, "0");
    }
  }

  /**
   * Returns a number times a factor. A negative one switches the setting off, which 0 does in
   * Sluice.
   */
  private Optional<String> number(String name, long factor) throws StatusException {
    return clause
        .require(name, NUMBER, "Use a number")
        .map(text -> String.valueOf(Math.max(0, (long) (Double.parseDouble(text) * factor))));
  }
}
