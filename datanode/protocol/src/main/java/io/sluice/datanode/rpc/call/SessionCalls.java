package io.sluice.datanode.rpc.call;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.value.Quality;
import io.sluice.datanode.statement.cluster.ServerVersion;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.ServerProperties;
import org.apache.iotdb.service.rpc.thrift.TSGetTimeZoneResp;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionReq;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionResp;
import org.apache.iotdb.service.rpc.thrift.TSProtocolVersion;

/** Logging in and out, and what a session is told about the server. */
final class SessionCalls {
  private static final int NO_SUCH_ZONE_AT_LOGIN = 702;
  private static final int NO_SUCH_ZONE = 703;
  private static final long NO_SESSION = -1;
  private static final String DIALECT = "sql_dialect";

  private static final ServerVersion VERSION = ServerVersion.ofBuild();

  private final ClientConnection.Login login;
  private final ClientSession session;
  private final ClientConnection connection;
  private final Supplier<TimePrecision> precision;

  SessionCalls(
      ClientConnection.Login login,
      ClientSession session,
      ClientConnection connection,
      Supplier<TimePrecision> precision) {
    this.precision = precision;
    this.login = login;
    this.session = session;
    this.connection = connection;
  }

  /** Clients of 2.x name their SQL dialect, those of 1.x do not know there is a choice. */
  TSOpenSessionResp open(TSOpenSessionReq request) throws StatusException {
    session.close();
    if (request.client_protocol != TSProtocolVersion.IOTDB_SERVICE_PROTOCOL_V3) {
      throw new StatusException(
          StatusCode.INCOMPATIBLE_VERSION,
          "the client speaks protocol %s, this server %s"
              .formatted(request.client_protocol, TSProtocolVersion.IOTDB_SERVICE_PROTOCOL_V3));
    }
    Map<String, String> wishes = request.configuration == null ? Map.of() : request.configuration;
    String dialect = wishes.get(DIALECT);
    if (dialect != null && !dialect.equalsIgnoreCase("tree")) {
      throw new StatusException(
          StatusCode.UNSUPPORTED_DIALECT,
          "sql_dialect="
              + dialect
              + " is not supported: Sluice has no table model. Connect with sql_dialect=tree.");
    }
    ZoneId zone = zone(request.zoneId, NO_SUCH_ZONE_AT_LOGIN);
    session.open(
        login.logIn(request.username, request.password, connection.address(), zone),
        dialect != null);
    if (wishes.containsKey(Quality.EXPORT_OPTION)) {
      session.current().markExporting();
    }
    TSOpenSessionResp answer = opened(Answers.success());
    answer.setSessionId(session.id());
    answer.setConfiguration(Map.of("timestamp_precision", precision.get().word()));
    return answer;
  }

  /**
   * With the id of no session: IoTDB 1.x's client for Python goes on after a refused login, and
   * cannot send calls without one.
   */
  static TSOpenSessionResp opened(TSStatus status) {
    return new TSOpenSessionResp(status, TSProtocolVersion.IOTDB_SERVICE_PROTOCOL_V3)
        .setSessionId(NO_SESSION);
  }

  TSStatus close() {
    session.close();
    return Answers.success();
  }

  TSStatus setZone(String zoneId) throws StatusException {
    session.current().setZone(zone(zoneId, NO_SUCH_ZONE));
    return Answers.success();
  }

  TSGetTimeZoneResp zone() {
    return new TSGetTimeZoneResp(Answers.success(), session.current().zone().getId());
  }

  private static ZoneId zone(String zoneId, int refusal) throws StatusException {
    try {
      return ZoneId.of(zoneId);
    } catch (DateTimeException e) {
      throw new StatusException(refusal, zoneId + " is not a time zone", e);
    }
  }

  ServerProperties properties() {
    ServerProperties properties =
        new ServerProperties(VERSION.version(), List.of("count"), precision.get().word(), 0);
    properties.setBuildInfo(VERSION.build());
    // Senders tell Sluice from IoTDB by the empty logo.
    properties.setLogo("");
    return properties;
  }
}
