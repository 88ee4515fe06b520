package io.sluice.cli.csv;

import io.sluice.common.value.CsvQuoting;
import java.io.IOException;
import java.io.Writer;
import java.util.List;

/** Writes records that a {@link CsvReader} reads back. Confined to one thread. */
public final class CsvWriter {
  private final Writer out;

  public CsvWriter(Writer out) {
    this.out = out;
  }

  /**
   * Writes one record.
   *
   * @param fields null where there is no value
   */
  public void write(List<String> fields) throws IOException {
    // IoTDB's export never quotes a time. So an import sees that here a backslash is part of the
    // text.
    boolean mark = fields.stream().anyMatch(CsvWriter::hasQuotedBackslash);
    for (int i = 0; i < fields.size(); i++) {
      if (i > 0) {
        out.write(',');
      }
      if (fields.get(i) != null) {
        writeField(fields.get(i), mark && i == 0);
      }
    }
    out.write('\n');
  }

  private static boolean hasQuotedBackslash(String text) {
    return text != null && text.indexOf('\\') >= 0 && CsvQuoting.needsQuotes(text);
  }

  private void writeField(String text, boolean quoted) throws IOException {
    out.write(quoted || CsvQuoting.needsQuotes(text) ? CsvQuoting.quoted(text) : text);
  }

  /** Hands everything to the file below. */
  public void flush() throws IOException {
    out.flush();
  }
}
