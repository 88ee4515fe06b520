package io.sluice.tools.demo;

import java.util.Locale;
import java.util.Random;
import java.util.StringJoiner;

/**
 * The readings of one edge's machines: INSERT statements, and the input of a PLC. Not thread-safe.
 */
final class SimulatedSensors {
  static final long INTERVAL_MS = 1_000;

  private static final double MINUTE_MS = 60_000;

  private final int site;
  private final Random noise;
  private long strokes;

  SimulatedSensors(int site) {
    this.site = site;
    this.noise = new Random(site);
  }

  /** Returns the oven's readings for {@code rows} intervals, the last of them at {@code lastMs}. */
  String oven(long lastMs, int rows) {
    StringJoiner values = insert("oven(time, temperature, power, heating, state)");
    for (long timeMs = lastMs - (rows - 1) * INTERVAL_MS; timeMs <= lastMs; timeMs += INTERVAL_MS) {
      double phase = phase(timeMs, 6);
      boolean heating = Math.cos(phase) > 0;
      values.add(
          String.format(
              Locale.ROOT,
              "(%d, %.1f, %.2f, %b, '%s')",
              timeMs,
              180 + 5 * site + 12 * Math.sin(phase) + 0.3 * noise.nextGaussian(),
              (heating ? 7.5 : 1.2) + 0.1 * noise.nextGaussian(),
              heating,
              heating ? "heating" : "holding"));
    }
    return values.toString();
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
