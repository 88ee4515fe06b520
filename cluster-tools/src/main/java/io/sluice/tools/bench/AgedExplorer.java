package io.sluice.tools.bench;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.sluice.tools.figures.Figures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Sends the requests of the console's Explore page to an {@link AgedCloud}, and checks the answers.
 */
record AgedExplorer(AgedCloud cloud, LocalHttp http) {
  private static final List<String> SEARCHES =
      List.of("plant S3", "aged_1 d17 s4", "S0", "d9*.s9", "pressure");

  /** Returns the median milliseconds of some searches. */
  double searchMs() throws IOException, WrongResultException {
    List<Double> millis = new ArrayList<>();
    List<String> totals = new ArrayList<>();
    for (String text : SEARCHES) {
      long startNs = System.nanoTime();
      byte[] answer = http.post("/api/v1/search", "{\"text\": \"" + text + "\"}");
      millis.add(1e3 * Figures.secondsSince(startNs));
      totals.addAll(valuesOf(answer, "total"));
    }
    if (!totals.get(0).equals(Integer.toString(cloud.sites() * Plant.DEVICES))) {
      throw new WrongResultException("the searches " + SEARCHES + " found " + totals + " series");
    }
    return Figures.percentile(millis, 50);
  }

  /** Returns the seconds for a chart of all sites, which must have the extremes of the points. */
  double chartSeconds(DoubleSummaryStatistics points) throws IOException, WrongResultException {
    String series =
        IntStream.range(0, cloud.sites())
            .mapToObj(site -> "\"" + AgedCloud.SITE_PREFIX + site + "." + AgedCloud.CHARTED + "\"")
            .collect(joining(","));
    // Like the range of a user, this one does not begin at the border of a window.
    long fromMs = cloud.chartStartMs() - 1_234_567;
    String request =
        "{\"series\": [%s], \"from\": %s, \"to\": %s, \"windows\": 1000, \"hold\": \"auto\"}"
            .formatted(series, fromMs, System.currentTimeMillis());
    long startNs = System.nanoTime();
    byte[] answer = http.post("/api/v1/trends", request);
    double seconds = Figures.secondsSince(startNs);
    List<String> drawn = valuesOf(answer, "spans");
    DoubleSummaryStatistics values =
        drawn.stream()
            .filter(text -> text.contains("."))
            .mapToDouble(Float::parseFloat)
            .summaryStatistics();
    if (!valuesOf(answer, "points")
            .equals(Collections.nCopies(cloud.sites(), Long.toString(points.getCount())))
        || values.getMin() != points.getMin()
        || values.getMax() != points.getMax()) {
      throw new WrongResultException("the chart has " + values + " for the points " + points);
    }
    return seconds;
  }

  /** Returns the values of all fields of a name, and of the arrays in them. */
  private static List<String> valuesOf(byte[] answer, String field) throws IOException {
    List<String> values = new ArrayList<>();
    try (JsonParser json = new JsonFactory().createParser(answer)) {
      String current = "";
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        if (token == JsonToken.FIELD_NAME) {
          current = json.getText();
        } else if (token.isScalarValue() && current.equals(field)) {
          values.add(json.getText());
        }
      }
    }
    return values;
  }
}
