package io.sluice.cli.load.layout;

import io.sluice.cli.csv.CsvField;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The titles and the first rows of a table, column by column.
 *
 * @param titles one for each column; empty texts if the table has no header
 */
record SampleColumns(List<String> titles, List<List<CsvField>> rows) {
  /** Returns the first column that fits. */
  Optional<Integer> first(Predicate<Integer> fits) {
    return IntStream.range(0, titles.size()).boxed().filter(fits).findFirst();
  }

  /** Returns the values of a column that are not blank. */
  List<String> values(int field) {
    return rows.stream()
        .filter(row -> field < row.size())
        .map(row -> row.get(field).text().strip())
        .filter(text -> !text.isEmpty())
        .toList();
  }

  boolean mostAre(int field, FieldKind kind) {
    return most(field, text -> FieldKind.of(text) == kind);
  }

  boolean most(int field, Predicate<String> fits) {
    List<String> values = values(field);
    return values.stream().filter(fits).count() * 2 > values.size();
  }

  /** Returns whether the column has whole numbers of which most exceed the previous one by 1. */
  boolean countsRows(int field) {
    List<Long> numbers =
        values(field).stream().filter(text -> text.matches("\\d{1,8}")).map(Long::valueOf).toList();
    long steps =
        IntStream.range(1, numbers.size())
            .filter(i -> numbers.get(i) == numbers.get(i - 1) + 1)
            .count();
    return numbers.size() * 2 > values(field).size() && steps * 2 >= numbers.size() - 1;
  }

  /** Returns the one of some columns that has the values of the series that each line names. */
  int valuesAmong(List<Integer> fields) {
    return fields.stream()
        .filter(field -> Titles.isValue(titles.get(field)))
        .findFirst()
        .orElse(fields.get(0));
  }

  /** Returns the title of a column, or its number if the title is not unique. */
  String optionFor(int field) {
    String title = titles.get(field);
    return Collections.frequency(titles, title) == 1 ? title : Integer.toString(field + 1);
  }

  /** Returns the column with this title, or with this number counted from 1. */
  int named(String column) throws BadLayoutException {
    int field = titles.indexOf(column);
    if (field < 0 && column.matches("\\d{1,6}")) {
      field = Integer.parseInt(column) - 1;
    }
    if (field < 0 || field >= titles.size()) {
      throw new BadLayoutException("no column " + column + " in the file");
    }
    return field;
  }
}
