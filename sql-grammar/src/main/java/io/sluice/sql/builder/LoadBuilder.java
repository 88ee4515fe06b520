package io.sluice.sql.builder;

import io.sluice.sql.expression.Attribute;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.LoadFiles;
import io.sluice.sql.statement.LoadFiles.Conversion;
import java.util.List;
import java.util.Locale;

/** LOAD of TsFiles from its tree. */
final class LoadBuilder {
  private static final int LEVEL_MAX = 100;

  private Integer level;
  private String database;
  private boolean verified = true;
  private Conversion conversion = Conversion.ALIGNMENT;
  private boolean deleted;
  private boolean skipsTables;
  private boolean detached;

  private LoadBuilder() {}

  /** Each form converts as the IoTDB version that introduced it does. */
  static LoadFiles load(SqlGrammar.LoadFilesContext context) {
    LoadBuilder load = new LoadBuilder();
    List<Attribute> attributes = Words.attributes(context.attribute());
    if (context.WITH() == null) {
      attributes.forEach(load::option);
    } else {
      load.conversion = Conversion.ALIGNMENT_AND_TYPES;
      attributes.forEach(load::attribute);
    }
    return new LoadFiles(
        context.STRING().stream().map(path -> Words.unquoted(path.getText())).toList(),
        load.level,
        load.database,
        load.verified,
        load.conversion,
        load.deleted,
        load.skipsTables,
        load.detached);
  }

  private void option(Attribute option) {
    String name = option.name().toUpperCase(Locale.ROOT);
    switch (name) {
      case "SGLEVEL" -> level = level(name, option);
      case "VERIFY" -> verified = flag(name, option);
      case "ONSUCCESS" -> deleted = choice(name, option, "delete", "none");
      default ->
          throw ParseRefusal.semantic(
              "LOAD takes SGLEVEL, VERIFY and ONSUCCESS, not " + ParseRefusal.shown(option.name()));
    }
  }

  private void attribute(Attribute attribute) {
    String name = attribute.name().toLowerCase(Locale.ROOT);
    switch (name) {
      case "database-level" -> level = level(name, attribute);
      case "database", "database-name" -> {
        if (database != null) {
          throw ParseRefusal.semantic("Give only one of the attributes database and database-name");
        }
        database = attribute.value();
      }
      case "verify" -> verified = flag(name, attribute);
      case "on-success" -> deleted = choice(name, attribute, "delete", "none");
      case "convert-on-type-mismatch" ->
          conversion = flag(name, attribute) ? Conversion.ALIGNMENT_AND_TYPES : Conversion.NONE;
      case "async" -> detached = flag(name, attribute);
      case "skip-tables" -> skipsTables = flag(name, attribute);
      case "tablet-conversion-threshold" -> {
        // It selects how IoTDB writes small files, which does not affect the result.
        if (!attribute.value().matches("-?\\d{1,18}")) {
          throw ParseRefusal.semantic(name + " is a number of bytes");
        }
      }
      case "pipe-generated" -> {
        if (flag(name, attribute)) {
          throw ParseRefusal.semantic(
              "LOAD does not support pipe-generated=true, because pipes send all loaded points");
        }
      }
      default ->
          throw ParseRefusal.semantic(
              "LOAD does not support the attribute "
                  + ParseRefusal.shown(attribute.name())
                  + ". Use database-level, database, verify, on-success, convert-on-type-mismatch,"
                  + " async or skip-tables.");
    }
  }

  private static int level(String name, Attribute option) {
    if (option.value().matches("\\d{1,3}")) {
      int level = Integer.parseInt(option.value());
      if (level > 0 && level <= LEVEL_MAX) {
        return level;
      }
    }
    throw ParseRefusal.semantic(name + " is a whole number from 1 to " + LEVEL_MAX);
  }

  private static boolean flag(String name, Attribute option) {
    return choice(name, option, "true", "false");
  }

  private static boolean choice(String name, Attribute option, String yes, String no) {
    String value = option.value().toLowerCase(Locale.ROOT);
    if (!value.equals(yes) && !value.equals(no)) {
      throw ParseRefusal.semantic("%s is %s or %s".formatted(name, yes, no));
    }
    return value.equals(yes);
  }
}
