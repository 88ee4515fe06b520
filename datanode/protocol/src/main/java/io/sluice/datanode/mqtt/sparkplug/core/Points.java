package io.sluice.datanode.mqtt.sparkplug.core;

import io.sluice.common.value.Quality;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.tsfile.enums.TSDataType;

/** Collects the points of one message, and what went wrong with it. Not thread-safe. */
final class Points {
  private static final String UNRESOLVED = "@unresolved/";
  private static final Pattern CONTROL = Pattern.compile("bdSeq$|(?:Node|Device) Control/");

  private final List<Point> points = new ArrayList<>();
  private int unresolved;
  private String problem;
  private String notice;

  /** Adds a value that a birth defines. */
  void add(String device, Metric metric, Birth birth) {
    String name = birth.nameOf(metric) + metric.member();
    if (CONTROL.matcher(name).lookingAt()) {
      return;
    }
    int datatype = birth.datatypeOf(metric);
    Datatypes.Typed typed =
        metric.value() == null ? null : Datatypes.convert(datatype, metric.value());
    if (typed == null && metric.value() != null) {
      reject(
          "the value of %s does not fit its Sparkplug datatype %d, or is beyond INT64"
              .formatted(name, datatype));
    } else {
      addWithQuality(device, name, metric, typed);
    }
  }

  void addUnresolved(String device, Metric metric) {
    String name = metric.name() != null ? metric.name() : Long.toUnsignedString(metric.alias());
    addWithQuality(
        device,
        UNRESOLVED + name + metric.member(),
        metric,
        metric.value() == null ? null : Datatypes.asText(metric.value()));
    unresolved++;
    notice =
        "no birth has confirmed the aliases of some values, so they are stored below @unresolved";
  }

  private void addWithQuality(String device, String name, Metric metric, Datatypes.Typed typed) {
    if (typed != null) {
      points.add(new Point(device, name, metric.time(), typed.type(), typed.value()));
    }
    points.add(
        new Point(
            device, name + Quality.SUFFIX, metric.time(), TSDataType.INT32, metric.quality()));
  }

  /** Marks the end of a metric that a birth no longer has. */
  void addEnd(String device, String name, long time) {
    if (!CONTROL.matcher(name).lookingAt()) {
      points.add(new Point(device, name + Quality.SUFFIX, time, TSDataType.INT32, Quality.STALE));
    }
  }

  void addOnline(String device, long time, boolean online) {
    points.add(new Point(device, Quality.ONLINE, time, TSDataType.BOOLEAN, online));
  }

  void reject(String cause) {
    problem = cause;
  }

  /** Keeps the first notice, which is usually the cause of the others. */
  void note(String text) {
    notice = notice == null ? text : notice;
  }

  Transition.Result result(EdgeNode node) {
    return new Transition.Result(node, points, unresolved, problem, notice);
  }
}
