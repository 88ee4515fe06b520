package io.sluice.cli.load.layout;

import static io.sluice.cli.load.layout.CsvLayout.NONE;

import io.sluice.cli.csv.CsvField;
import io.sluice.cli.value.BadValueException;
import io.sluice.cli.value.SeriesPath;
import io.sluice.cli.value.ValueText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;

/** Finds what the fields mean, from titles and the first rows. For one file. */
public final class LayoutSearch {
  private static final Pattern TYPED = Pattern.compile("(?s)(.+)\\(([A-Za-z0-9]+)('?)\\)");

  /** Columns of InfluxDB's annotated CSV that tell of the query, not of the data. */
  private static final Set<String> INFLUX_QUERY = Set.of("", "result", "table", "_start", "_stop");

  /** Types in InfluxDB's annotation; it writes whole numbers of a double without a point. */
  private static final Map<String, TSDataType> INFLUX_TYPES =
      Map.of(
          "double", TSDataType.DOUBLE,
          "long", TSDataType.INT64,
          "boolean", TSDataType.BOOLEAN,
          "string", TSDataType.TEXT);

  private final TableStart start;
  private final ImportOptions options;
  private final boolean hasHeader;
  private final List<String> titles;

  /** Fields that hold no values. */
  private final Set<Integer> taken = new TreeSet<>();

  private LayoutSearch(TableStart start, ImportOptions options) {
    this.start = start;
    this.options = options;
    this.titles = start.first().stream().map(field -> field.text().strip()).toList();
    this.hasHeader = TableStart.isNames(start.first()) || namesDays();
  }

  /**
   * Finds the layout.
   *
   * @throws BadLayoutException if a device is missing or given twice, or a column twice
   */
  public static CsvLayout of(TableStart start, ImportOptions options) throws BadLayoutException {
    String into = options.into();
    if (into != null && !SeriesPath.isDevice(into)) {
      throw new BadLayoutException("not a device's path: " + into + " (such as root.db.device)");
    }
    if (start.first().size() < 2) {
      throw new BadLayoutException(
          "a time and at least one value are needed in each line, with the separator between them");
    }
    CsvLayout layout = new LayoutSearch(start, options).find();
    Set<String> seen = new HashSet<>();
    for (CsvLayout.Column column : layout.columns()) {
      if (!seen.add(column.device() + "." + column.measurement())) {
        throw new BadLayoutException("column " + column.title() + " appears twice");
      }
    }
    return layout;
  }

  /** Whether the first record names a time's column and others by days or hours. */
  private boolean namesDays() {
    return Titles.isTime(titles.get(0))
        && titles.stream().noneMatch(title -> FieldKind.of(title) == FieldKind.NUMBER);
  }

  private CsvLayout find() throws BadLayoutException {
    int time = time();
    taken.add(time);
    int timeOfDay = timeOfDay(time);
    taken.add(timeOfDay);
    for (String skipped : options.skip()) {
      taken.add(named(skipped));
    }
    if (!hasHeader) {
      return unnamed(time, timeOfDay);
    }
    int series = series();
    taken.add(series);
    List<Integer> nodes = nodes();
    taken.addAll(nodes);
    int device = series == NONE && nodes.isEmpty() ? device(time) : NONE;
    taken.add(device);
    List<Integer> values = values();
    boolean seriesInHeader =
        device == NONE && values.stream().allMatch(i -> titles.get(i).startsWith("root."));
    requireDevice(device != NONE || seriesInHeader);
    List<CsvLayout.Column> columns = new ArrayList<>();
    for (int i : values) {
      columns.add(series == NONE ? column(i, seriesInHeader) : seriesColumn(i, columns.isEmpty()));
    }
    return new CsvLayout(time, timeOfDay, device, nodes, series, columns, width(), true);
  }

  private CsvLayout unnamed(int time, int timeOfDay) throws BadLayoutException {
    requireDevice(false);
    List<Integer> values = values();
    List<CsvLayout.Column> columns = new ArrayList<>();
    for (int i : values) {
      String name = values.size() == 1 ? "value" : "value" + (columns.size() + 1);
      columns.add(new CsvLayout.Column(i, name, options.into(), name, null, false));
    }
    return new CsvLayout(
        time, timeOfDay, NONE, List.of(), NONE, columns, start.first().size(), false);
  }

  /** The first field, unless it holds no times and another does. */
  private int time() {
    if (titles.contains("_time")) {
      return titles.indexOf("_time");
    }
    boolean firstNamed = hasHeader && Titles.isTime(titles.get(0));
    if (mostAre(0, FieldKind.DATE)
        || (firstNamed && !mostAre(0, FieldKind.TIME_OF_DAY) && !mostAre(0, FieldKind.OTHER))) {
      return 0;
    }
    return first(i -> Titles.isTime(titles.get(i)) && mostAre(i, FieldKind.DATE))
        .or(() -> first(i -> mostAre(i, FieldKind.DATE)))
        .or(() -> first(i -> Titles.isTime(titles.get(i)) && mostAre(i, FieldKind.NUMBER)))
        .orElse(0);
  }

  private Optional<Integer> first(Predicate<Integer> fits) {
    return IntStream.range(0, titles.size()).boxed().filter(fits).findFirst();
  }

  /** A column of that name; any where days alone would give several lines one time. */
  private int timeOfDay(int time) {
    List<String> days =
        rows().stream().filter(row -> time < row.size()).map(row -> row.get(time).text()).toList();
    if (days.stream().anyMatch(day -> day.indexOf(':') >= 0)) {
      return NONE;
    }
    Predicate<Integer> fits = i -> i != time && mostAre(i, FieldKind.TIME_OF_DAY);
    boolean any = !hasHeader || days.stream().distinct().count() < days.size();
    return first(fits.and(i -> Titles.isTime(titles.get(i))))
        .or(() -> any ? first(fits) : Optional.empty())
        .orElse(NONE);
  }

  private List<List<CsvField>> rows() {
    if (hasHeader) {
      return start.rows();
    }
    List<List<CsvField>> all = new ArrayList<>(start.rows());
    all.add(start.first());
    return all;
  }

  private boolean mostAre(int field, FieldKind kind) {
    int all = 0;
    int such = 0;
    for (List<CsvField> row : rows()) {
      FieldKind found = field < row.size() ? FieldKind.of(row.get(field).text()) : FieldKind.BLANK;
      all += found == FieldKind.BLANK ? 0 : 1;
      such += found == kind ? 1 : 0;
    }
    return such * 2 > all;
  }

  private int series() throws BadLayoutException {
    if (options.series() != null) {
      return named(options.series());
    }
    if (titles.contains("_field")) {
      return titles.indexOf("_field");
    }
    boolean hasValue = titles.stream().anyMatch(Titles::isValue);
    return hasValue ? first(this::namesSeries).orElse(NONE) : NONE;
  }

  /** Numbers, and what the caller gives a type, are values. */
  private boolean namesSeries(int field) {
    return Titles.isSeries(titles.get(field))
        && !mostAre(field, FieldKind.NUMBER)
        && !options.types().containsKey(titles.get(field));
  }

  private List<Integer> nodes() throws BadLayoutException {
    Set<Integer> nodes = new TreeSet<>();
    if (titles.contains("_field")) {
      // Whatever the query does not add is a tag, which tells sources apart.
      nodes.add(titles.indexOf("_measurement"));
      for (int i = 0; i < titles.size(); i++) {
        boolean tag = !titles.get(i).startsWith("_") && !INFLUX_QUERY.contains(titles.get(i));
        nodes.add(tag ? i : NONE);
        taken.add(INFLUX_QUERY.contains(titles.get(i)) ? i : NONE);
      }
    } else if (titles.get(0).equals("name") && titles.indexOf("time") > 0) {
      // influx -format csv: the measurement, perhaps tags, the time, fields.
      IntStream.range(0, titles.indexOf("time")).forEach(nodes::add);
    }
    for (String node : options.nodes()) {
      nodes.add(named(node));
    }
    nodes.removeAll(taken);
    nodes.remove(NONE);
    return List.copyOf(nodes);
  }

  private int device(int time) {
    int device = first(i -> Titles.plain(titles.get(i)).equals("device")).orElse(NONE);
    boolean usual = device == 1 && titles.size() > 2 && Titles.plain(titles.get(0)).equals("time");
    boolean paths =
        device != NONE
            && options.into() == null
            && !start.rows().isEmpty()
            && start.rows().stream()
                .allMatch(row -> device < row.size() && row.get(device).text().startsWith("root."));
    return usual || paths ? device : NONE;
  }

  /** The fields that are left, without those that have neither a name nor a value. */
  private List<Integer> values() throws BadLayoutException {
    List<Integer> values = new ArrayList<>();
    for (int i = 0; i < titles.size(); i++) {
      if (taken.contains(i)) {
        continue;
      }
      int field = i;
      boolean empty =
          start.rows().stream().allMatch(r -> field >= r.size() || r.get(field).text().isBlank());
      if (!hasHeader || !titles.get(i).isEmpty()) {
        values.add(i);
      } else if (!empty || i < titles.size() - 1) {
        throw new BadLayoutException(
            "a column without a name in the header: name field "
                + (i + 1)
                + ", or leave it out by --skip "
                + (i + 1));
      }
    }
    if (values.isEmpty()) {
      throw new BadLayoutException("no column with values");
    }
    return values;
  }

  private int width() {
    int width = titles.size();
    while (titles.get(width - 1).isEmpty()) {
      width--;
    }
    return width;
  }

  private CsvLayout.Column column(int field, boolean isSeries) throws BadLayoutException {
    String title = titles.get(field);
    String name = title;
    TSDataType declared = null;
    boolean guarded = false;
    Matcher typed = TYPED.matcher(title);
    if (typed.matches()) {
      try {
        declared = ValueText.typeOf(typed.group(2));
        name = typed.group(1).strip();
        guarded = !typed.group(3).isEmpty();
      } catch (BadValueException e) {
        // Brackets that hold no type belong to the name: "temperature(C)".
        declared = null;
      }
    }
    if (!isSeries) {
      return new CsvLayout.Column(
          field, title, options.into(), SeriesPath.node(name), declared, guarded);
    }
    SeriesPath series =
        SeriesPath.parse(name).orElseThrow(() -> new BadLayoutException("not a series: " + title));
    return new CsvLayout.Column(
        field, title, series.device(), series.measurement(), declared, guarded);
  }

  /** The first column is the series itself; others, such as a quality, are series beside it. */
  private CsvLayout.Column seriesColumn(int field, boolean first) {
    String title = titles.get(field);
    TSDataType declared =
        field < start.datatypes().size()
            ? INFLUX_TYPES.get(start.datatypes().get(field).text())
            : null;
    return new CsvLayout.Column(field, title, null, first ? "" : "." + title, declared, false);
  }

  /** A column by its title, or by its number from 1. */
  private int named(String column) throws BadLayoutException {
    int field = titles.indexOf(column);
    if (field < 0 && column.matches("\\d{1,6}")) {
      field = Integer.parseInt(column) - 1;
    }
    if (field < 0 || field >= titles.size()) {
      throw new BadLayoutException("no column " + column + " in the file");
    }
    return field;
  }

  private void requireDevice(boolean inFile) throws BadLayoutException {
    if (options.into() != null && inFile) {
      throw new BadLayoutException("the file names its own devices: omit --into");
    }
    if (options.into() == null && !inFile) {
      throw new BadLayoutException(
          "the file names no device: specify one, such as --into root.db.device");
    }
  }
}
