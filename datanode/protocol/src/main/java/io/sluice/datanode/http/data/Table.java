package io.sluice.datanode.http.data;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The kinds of link, each with the parameters that apply to it. */
enum Table {
  SERIES("Narrow the patterns in series."),
  LATEST("Narrow the patterns in series.", "from", "to"),
  READINGS(
      "Select fewer series or a shorter time range, or use windows.csv. For bulk data, use"
          + " ./sluice export.",
      "from",
      "to",
      "hold"),
  WINDOWS(
      "Select fewer series, a shorter time range or longer windows in every.",
      "from",
      "to",
      "every",
      "functions",
      "hold",
      "layout",
      "columns",
      "mark_held",
      "method",
      "max_gap",
      "tolerance",
      "wraps_at");

  /** Tells the user how to get a smaller result. */
  final String remedy;

  @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
  final List<String> parameters;

  Table(String remedy, String... own) {
    this.remedy = remedy;
    // The first four apply to every table, so that the links of one report can share them.
    this.parameters =
        Stream.concat(Stream.of("series", "zone", "decimal", "spreadsheet"), Stream.of(own))
            .toList();
  }

  String fileName() {
    return name().toLowerCase(Locale.ROOT) + ".csv";
  }
}
