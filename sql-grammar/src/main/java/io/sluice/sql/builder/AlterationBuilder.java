package io.sluice.sql.builder;

import io.sluice.common.time.Sampling;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.sql.statement.SeriesStatement.Alteration;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** ALTER TIMESERIES from its tree. */
final class AlterationBuilder {
  private AlterationBuilder() {}

  static SeriesStatement.Alter alter(SqlGrammar.AlterTimeseriesContext context) {
    Alteration alteration = alteration(context.alteration());
    boolean takesPattern =
        (alteration instanceof Alteration.SetDataType
                || alteration instanceof Alteration.SetSampling)
            && !context.path().node().isEmpty();
    return new SeriesStatement.Alter(
        takesPattern ? Words.pattern(context.path()) : SeriesBuilder.seriesPath(context.path()),
        alteration);
  }

  private static Alteration alteration(SqlGrammar.AlterationContext context) {
    if (context instanceof SqlGrammar.RenamePropertyContext rename) {
      return new Alteration.Rename(Words.word(rename.from), Words.word(rename.to));
    } else if (context instanceof SqlGrammar.SetPropertiesContext set) {
      return new Alteration.SetValues(PropertyWords.pairs(set.attribute()));
    } else if (context instanceof SqlGrammar.SetDataTypeContext set) {
      return new Alteration.SetDataType(set.typeName().getText().toUpperCase(Locale.ROOT));
    } else if (context instanceof SqlGrammar.SetSamplingContext set) {
      return new Alteration.SetSampling(sampling(set));
    } else if (context instanceof SqlGrammar.DropPropertiesContext drop) {
      return new Alteration.Drop(drop.attributeKey().stream().map(Words::word).toList());
    } else if (context instanceof SqlGrammar.AddTagsContext add) {
      return new Alteration.AddTags(PropertyWords.pairs(add.attribute()));
    } else if (context instanceof SqlGrammar.AddAttributesContext add) {
      return new Alteration.AddAttributes(PropertyWords.pairs(add.attribute()));
    }
    return upsert((SqlGrammar.UpsertPropertiesContext) context);
  }

  private static Sampling sampling(SqlGrammar.SetSamplingContext set) {
    Sampling.SetBy setBy = set.IMPORT() == null ? Sampling.SetBy.USER : Sampling.SetBy.IMPORT;
    if (set.CHANGE() != null) {
      return Sampling.onChange(setBy);
    } else if (set.IRREGULAR() != null) {
      return Sampling.sampled(Duration.ZERO, setBy);
    } else if (set.AUTO() != null) {
      return Sampling.undecided(setBy);
    }
    return Sampling.parse(set.DURATION().getText(), setBy)
        .orElseThrow(
            () ->
                ParseRefusal.semantic(
                    "SET SAMPLING EVERY requires a positive duration of fixed length up to ten years, such as 10s, 5m or 1d"));
  }

  private static Alteration upsert(SqlGrammar.UpsertPropertiesContext upsert) {
    String alias = PropertyWords.alias(upsert.aliasName());
    List<SqlGrammar.TaggingContext> tagging = upsert.tagging();
    if (alias == null && tagging.isEmpty()) {
      throw ParseRefusal.semantic("UPSERT takes ALIAS, TAGS or ATTRIBUTES");
    }
    Map<String, String> tags = PropertyWords.tagged(tagging, true);
    return new Alteration.Upsert(alias, tags, PropertyWords.tagged(tagging, false));
  }
}
