package io.sluice.cli.server;

import io.sluice.cli.value.SeriesPath;
import io.sluice.cli.value.TimeText;
import io.sluice.common.time.TimePrecision;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.apache.tsfile.enums.TSDataType;

/**
 * Asks with SHOW statements, and again when the connection breaks, as long as {@link
 * SessionTablets} waits for a server that restarts. Confined to one thread.
 */
public final class ServerCatalog implements SeriesCatalog, StoredPoints, AutoCloseable {
  private static final int PATH_NOT_EXIST = 508;
  private static final int NO_PERMISSION = 803;

  private final ServerAddress address;
  private ServerConnection connection;

  private ServerCatalog(ServerAddress address, ServerConnection connection) {
    this.address = address;
    this.connection = connection;
  }

  /** Connects. */
  public static ServerCatalog open(ServerAddress address)
      throws RefusedException, UnreachableException {
    return new ServerCatalog(address, ServerConnection.open(address));
  }

  /** The unit of this server's time stamps. */
  public TimePrecision precision() {
    return connection.precision();
  }

  @Override
  public Device device(String path) throws RefusedException, UnreachableException {
    for (int tries = 0; ; tries++) {
      try {
        if (tries > 0) {
          connection.close();
          connection = ServerConnection.open(address);
        }
        return ask(path);
      } catch (UnreachableException e) {
        if (tries == SessionTablets.RETRIES_MAX || !pause()) {
          throw e;
        }
      }
    }
  }

  /** A user who may only write finds no points. */
  @Override
  public void read(String series, long first, long last, BiConsumer<Long, Object> points)
      throws RefusedException, UnreachableException {
    String query =
        "SELECT %s FROM root WHERE time >= %d AND time <= %d"
            .formatted(SeriesPath.quoted(series).substring("root.".length()), first, last);
    try {
      if (connection.execute(query, ZoneOffset.UTC) instanceof Answer.Rows answer) {
        try (ResultRows rows = answer.rows()) {
          while (rows.next()) {
            Object value = rows.values()[1];
            boolean isDate = rows.types().get(1) == TSDataType.DATE;
            points.accept(rows.time(), isDate ? ResultRows.date((Integer) value) : value);
          }
        }
      }
    } catch (RefusedException e) {
      if (e.code() != NO_PERMISSION) {
        throw e;
      }
    }
  }

  /** Waits for the next try; false if this thread shall end. */
  private static boolean pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(SessionTablets.RETRY_INTERVAL_MS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private Device ask(String path) throws RefusedException, UnreachableException {
    Map<String, TSDataType> types = new HashMap<>();
    String quoted = SeriesPath.quoted(path);
    for (Map<String, String> row : show("SHOW TIMESERIES " + quoted + ".*")) {
      types.put(row.get("Timeseries"), TSDataType.valueOf(row.get("DataType")));
    }
    boolean aligned = false;
    if (!types.isEmpty()) {
      for (Map<String, String> row : show("SHOW DEVICES " + quoted)) {
        aligned = Boolean.parseBoolean(row.get("IsAligned"));
      }
    }
    return new Device(Map.copyOf(types), aligned);
  }

  /** The rows as text by column name; a path that does not exist has none. */
  private List<Map<String, String>> show(String statement)
      throws RefusedException, UnreachableException {
    List<Map<String, String>> all = new ArrayList<>();
    try {
      if (connection.execute(statement, ZoneOffset.UTC) instanceof Answer.Rows answer) {
        try (ResultRows rows = answer.rows()) {
          while (rows.next()) {
            all.add(byName(rows.names(), rows.texts(TimeText.utc())));
          }
        }
      }
    } catch (RefusedException e) {
      if (e.code() != PATH_NOT_EXIST) {
        throw e;
      }
    }
    return all;
  }

  private static Map<String, String> byName(List<String> names, List<String> texts) {
    Map<String, String> row = new HashMap<>();
    for (int i = 0; i < names.size(); i++) {
      row.put(names.get(i), texts.get(i));
    }
    return row;
  }

  @Override
  public void close() {
    connection.close();
  }
}
