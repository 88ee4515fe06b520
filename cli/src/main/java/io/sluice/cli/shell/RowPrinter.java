package io.sluice.cli.shell;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.sluice.cli.csv.CsvWriter;
import io.sluice.cli.server.ResultRows;
import io.sluice.cli.table.TablePrinter;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** Prints the rows of one result as they arrive. */
interface RowPrinter {
  /** Prints a row, in which null stands for no value. */
  void row(List<String> texts) throws IOException;

  /** Completes the output after the last row. */
  void end() throws IOException;

  static RowPrinter start(OutputFormat format, ResultRows rows, PrintWriter out)
      throws IOException {
    return switch (format) {
      case TABLE -> new Table(new TablePrinter(rows.names(), out));
      case CSV -> {
        CsvWriter csv = new CsvWriter(out);
        csv.write(rows.names());
        yield new Csv(csv);
      }
      case JSON -> {
        JsonGenerator json = new JsonFactory().createGenerator(out);
        json.writeStartArray();
        yield new Json(json, rows);
      }
    };
  }

  /** Prints {@link OutputFormat#TABLE}. */
  record Table(TablePrinter table) implements RowPrinter {
    @Override
    public void row(List<String> texts) {
      table.row(texts);
    }

    @Override
    public void end() {
      table.end();
    }
  }

  /** Prints {@link OutputFormat#CSV}. */
  record Csv(CsvWriter csv) implements RowPrinter {
    @Override
    public void row(List<String> texts) throws IOException {
      csv.write(texts);
    }

    @Override
    public void end() throws IOException {
      csv.flush();
    }
  }

  /** Prints {@link OutputFormat#JSON}. */
  record Json(JsonGenerator json, ResultRows rows) implements RowPrinter {
    @Override
    public void row(List<String> texts) throws IOException {
      json.writeStartObject();
      for (int i = 0; i < texts.size(); i++) {
        json.writeFieldName(rows.names().get(i));
        String text = texts.get(i);
        if (text == null) {
          json.writeNull();
        } else if ((i == 0 && rows.hasTime()) || !isLiteral(text, rows.types().get(i))) {
          json.writeString(text);
        } else {
          json.writeRawValue(text);
        }
      }
      json.writeEndObject();
    }

    /** JSON has no literals for NaN and the infinities. */
    private static boolean isLiteral(String text, TSDataType type) {
      return switch (type) {
        case BOOLEAN, INT32, INT64 -> true;
        case FLOAT, DOUBLE -> Double.isFinite(Double.parseDouble(text));
        default -> false;
      };
    }

    @Override
    public void end() throws IOException {
      json.writeEndArray();
      json.writeRaw('\n');
      json.flush();
    }
  }
}
