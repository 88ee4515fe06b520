package io.sluice.tools.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.StringJoiner;

/**
 * The readings of one edge's machines: INSERT statements, and the input of a PLC. Not thread-safe.
 */
final class SimulatedSensors {
  static final long INTERVAL_MS = 1_000;

  private static final double MINUTE_MS = 60_000;

  /** The oven of this site was offline for some minutes before the demo began. */
  private static final int OFFLINE_SITE = 2;

  private static final long OFFLINE_FROM_AGO_MS = 24 * 60_000;
  private static final long OFFLINE_TO_AGO_MS = 18 * 60_000;
  private static final long RECIPE_MS = 13 * 60_000;

  private final int site;
  private final Random noise;
  private final long startMs = System.currentTimeMillis();
  private long strokes;
  private int sentSetpoint;

  SimulatedSensors(int site) {
    this.site = site;
    this.noise = new Random(site);
  }

  /** Returns the oven's readings for {@code rows} intervals, the last of them at {@code lastMs}. */
  String oven(long lastMs, int rows) {
    StringJoiner values = insert("oven(time, temperature, power, heating, state, setpoint)");
    for (long timeMs = lastMs - (rows - 1) * INTERVAL_MS; timeMs <= lastMs; timeMs += INTERVAL_MS) {
      if (isOffline(timeMs)) {
        continue;
      }
      int setpoint = 170 + 5 * site + 10 * (int) (timeMs / RECIPE_MS % 3);
      double phase = phase(timeMs, 6);
      boolean heating = Math.cos(phase) > 0;
      values.add(
          String.format(
              Locale.ROOT,
              "(%d, %.1f, %.2f, %b, '%s', %s)",
              timeMs,
              setpoint + 4 * Math.sin(phase) + 0.3 * noise.nextGaussian(),
              (heating ? 7.5 : 1.2) + 0.1 * noise.nextGaussian(),
              heating,
              heating ? "heating" : "holding",
              setpoint == sentSetpoint ? null : setpoint));
      sentSetpoint = setpoint;
    }
    return values.toString();
  }

  private boolean isOffline(long timeMs) {
    return site == OFFLINE_SITE
        && timeMs >= startMs - OFFLINE_FROM_AGO_MS
        && timeMs < startMs - OFFLINE_TO_AGO_MS;
  }

  /** Returns the statements that describe the oven's series and record its outage. */
  List<String> notes() {
    List<String> statements = new ArrayList<>();
    String alter = "ALTER TIMESERIES root.plant.oven.%s ADD ATTRIBUTES unit='°C', description='%s'";
    statements.add(alter.formatted("temperature", "Air in the baking chamber"));
    statements.add(alter.formatted("setpoint", "Target of the recipe, sent on change"));
    if (site == OFFLINE_SITE) {
      statements.add(
          "INSERT INTO root.plant.oven(time, @online) VALUES (%s, false), (%s, true)"
              .formatted(startMs - OFFLINE_FROM_AGO_MS, startMs - OFFLINE_TO_AGO_MS));
    }
    return statements;
  }

  /** Like {@link #oven}, for the pump. Its vibration has occasional spikes. */
  String pump(long lastMs, int rows) {
    StringJoiner values = insert("pump(time, pressure, vibration)");
    for (long timeMs = lastMs - (rows - 1) * INTERVAL_MS; timeMs <= lastMs; timeMs += INTERVAL_MS) {
      values.add(
          String.format(
              Locale.ROOT,
              "(%d, %.2f, %.2f)",
              timeMs,
              4 + 0.4 * Math.sin(phase(timeMs, 2)) + 0.3 * Math.sin(phase(timeMs, 11)),
              1.5 + 0.1 * noise.nextGaussian() + (noise.nextInt(300) == 0 ? 3 : 0)));
    }
    return values.toString();
  }

  /** Returns the variables of the press, as a line for the simulated PLC. */
  String press(long timeMs) {
    return String.format(
        Locale.ROOT,
        "press force[kN]=%.1f oil[°C]=%.1f strokes=%d",
        400 + 60 * Math.sin(phase(timeMs, 1)) + 4 * noise.nextGaussian(),
        45 + 3 * Math.sin(phase(timeMs, 9)),
        ++strokes);
  }

  private static StringJoiner insert(String deviceAndColumns) {
    return new StringJoiner(", ", "INSERT INTO root.plant." + deviceAndColumns + " VALUES ", "");
  }

  private double phase(long timeMs, int periodMinutes) {
    return site + 2 * Math.PI * timeMs / (periodMinutes * MINUTE_MS);
  }
}
