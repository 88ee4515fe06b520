package io.sluice.sql.builder;

import io.sluice.sql.expression.Attribute;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.sql.statement.SeriesStatement.Definition;
import io.sluice.sql.time.TimeContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** CREATE, SHOW and COUNT TIMESERIES from their trees, in every spelling. */
final class SeriesBuilder {
  private SeriesBuilder() {}

  static SeriesStatement.Create create(SqlGrammar.CreateTimeseriesContext context) {
    List<String> path = seriesPath(context.path());
    int last = path.size() - 1;
    return new SeriesStatement.Create(
        path.subList(0, last),
        false,
        List.of(
            definition(path.get(last), context.definition(), context.alias(), context.tagging())));
  }

  /** A path of two nodes or more, without wildcards. */
  static List<String> seriesPath(SqlGrammar.PathContext context) {
    List<String> path = Words.exact(context);
    if (path.size() < 2) {
      throw ParseRefusal.semantic(String.join(".", path) + " is not a legal path of a timeseries");
    }
    return path;
  }

  static SeriesStatement.Show show(
      SqlGrammar.ShowTimeseriesContext context, long limit, long offset, TimeContext moment) {
    SeriesStatement.Order order = SeriesStatement.Order.BY_DEVICE;
    if (context.LATEST() != null && context.ORDER() != null) {
      throw ParseRefusal.semantic("SHOW LATEST TIMESERIES has an order of its own");
    } else if (context.LATEST() != null) {
      order = SeriesStatement.Order.BY_LAST_TIME;
    } else if (context.ORDER() != null) {
      order =
          context.DESC() == null
              ? SeriesStatement.Order.BY_PATH
              : SeriesStatement.Order.BY_PATH_DESCENDING;
    }
    return new SeriesStatement.Show(
        Words.patternOrEverything(context.path()),
        active(filter(context.seriesFilter()), context.condition(), moment),
        order,
        limit,
        offset);
  }

  static SeriesStatement.Count count(
      SqlGrammar.CountTimeseriesContext context, TimeContext moment) {
    int level = context.INT() == null ? -1 : NodeNumbers.one(context.INT().getSymbol());
    return new SeriesStatement.Count(
        Words.patternOrEverything(context.path()),
        active(filter(context.seriesFilter()), context.condition(), moment),
        level);
  }

  /** Returns the filter of SHOW DEVICES or COUNT DEVICES; null for none. */
  static SeriesStatement.Filter deviceFilter(
      SqlGrammar.DeviceFilterContext context,
      SqlGrammar.ConditionContext times,
      TimeContext moment) {
    if (context == null) {
      return active(null, times, moment);
    }
    String text = context.STRING() == null ? null : Words.unquoted(context.STRING().getText());
    SeriesStatement.Filter filter =
        context.DEVICE() != null
            ? new SeriesStatement.Filter.Device(text)
            : new SeriesStatement.Filter.Template(
                text, context.NE() != null || context.NOT() != null);
    return active(filter, times, moment);
  }

  private static SeriesStatement.Filter active(
      SeriesStatement.Filter also, SqlGrammar.ConditionContext times, TimeContext moment) {
    return times == null
        ? also
        : new SeriesStatement.Filter.Active(
            TimeCondition.ranges(new ExpressionBuilder(moment).of(times)), also);
  }

  private static SeriesStatement.Filter filter(SqlGrammar.SeriesFilterContext context) {
    if (context == null) {
      return null;
    } else if (context instanceof SqlGrammar.PathFilterContext path) {
      return new SeriesStatement.Filter.Path(Words.unquoted(path.STRING().getText()));
    } else if (context instanceof SqlGrammar.TagFilterContext tag) {
      return new SeriesStatement.Filter.Tag(
          Words.word(tag.attributeKey()), Words.word(tag.attributeValue()), tag.EQ() == null);
    }
    SqlGrammar.PropertyFilterContext property = (SqlGrammar.PropertyFilterContext) context;
    String key = Words.word(property.attributeKey());
    String value = Words.word(property.attributeValue());
    return property.EQ() != null && key.equalsIgnoreCase("DATATYPE")
        ? new SeriesStatement.Filter.Type(upper(value))
        : new SeriesStatement.Filter.Tag(key, value, property.EQ() == null);
  }

  static SeriesStatement.Create createAligned(SqlGrammar.CreateAlignedTimeseriesContext context) {
    return new SeriesStatement.Create(
        Words.exact(context.path()),
        true,
        context.alignedColumn().stream().map(SeriesBuilder::column).toList());
  }

  static Definition column(SqlGrammar.AlignedColumnContext column) {
    return definition(
        Words.node(column.identifier()), column.definition(), column.alias(), column.tagging());
  }

  private static Definition definition(
      String measurement,
      SqlGrammar.DefinitionContext definition,
      SqlGrammar.AliasContext alias,
      List<SqlGrammar.TaggingContext> tagging) {
    String dataType = definition.type == null ? null : upper(definition.type.getText());
    String encoding = null;
    String compressor = null;
    Map<String, String> settings = new TreeMap<>();
    for (Attribute attribute : Words.attributes(definition.attribute())) {
      String value = upper(attribute.value());
      switch (upper(attribute.name())) {
        case "DATATYPE" -> dataType = once(dataType, value, "DATATYPE");
        case "ENCODING" -> encoding = once(encoding, value, "ENCODING");
        case "COMPRESSOR", "COMPRESSION" -> compressor = once(compressor, value, "COMPRESSOR");
        default -> settings.put(attribute.name(), attribute.value());
      }
    }
    if (dataType == null) {
      throw ParseRefusal.semantic(
          "The data type of " + ParseRefusal.shown(measurement) + " must be given");
    }
    return new Definition(
        measurement,
        dataType,
        encoding,
        compressor,
        new SeriesStatement.Properties(
            alias == null ? null : PropertyWords.alias(alias.aliasName()),
            PropertyWords.tagged(tagging, true),
            PropertyWords.tagged(tagging, false),
            settings));
  }

  private static String once(String before, String value, String attribute) {
    if (before != null) {
      throw ParseRefusal.semantic(attribute + " is given twice");
    }
    return value;
  }

  private static String upper(String text) {
    return text.toUpperCase(Locale.ROOT);
  }
}
