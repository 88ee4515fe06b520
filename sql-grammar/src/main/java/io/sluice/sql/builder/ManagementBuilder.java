package io.sluice.sql.builder;

import io.sluice.common.time.TimeRange;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.ManagementStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.time.TimeContext;
import java.util.List;
import java.util.Locale;
import org.antlr.v4.runtime.tree.TerminalNode;

/** Builds the statements with which a receiver manages its senders. */
record ManagementBuilder(TimeContext moment) {
  private static final int NAME_CHARS_MAX = 256;

  ManagementStatement of(SqlGrammar.ManagementContext context) {
    if (context instanceof SqlGrammar.SetSendersContext set) {
      var change =
          new ManagementStatement.Set(
              senders(set.senders()), pipe(set.pipe), Words.attributes(set.attribute()));
      return set.EXPLAIN() == null ? change : new ManagementStatement.DryRun(change);
    } else if (context instanceof SqlGrammar.ResetSendersContext reset) {
      return new ManagementStatement.Reset(
          senders(reset.senders()), pipe(reset.pipe), names(reset.attributeKey()));
    } else if (context instanceof SqlGrammar.RevertSendersContext revert) {
      return new ManagementStatement.Revert(
          senders(revert.senders()),
          pipe(revert.pipe),
          names(revert.attributeKey()),
          version(revert.INT()),
          revert.EXPLAIN() != null);
    } else if (context instanceof SqlGrammar.StartSendersContext start) {
      return new ManagementStatement.Start(senders(start.senders()), pipe(start.pipe));
    } else if (context instanceof SqlGrammar.RetrySendersContext retry) {
      return new ManagementStatement.Retry(senders(retry.senders()), pipe(retry.pipe));
    } else if (context instanceof SqlGrammar.RecomputeSendersContext recompute) {
      TimeRange times =
          new SelectionBuilder(moment).recomputed(recompute.condition(), "RECOMPUTE SENDERS");
      return new ManagementStatement.Recompute(
          senders(recompute.senders()),
          new ContinuousQueryStatement.Recompute(
              text(recompute.name, null), times, recompute.force != null));
    } else if (context instanceof SqlGrammar.CompareSendersContext compare) {
      return new ManagementStatement.Compare(
          senders(compare.senders()),
          compare.REPAIR() != null,
          new SelectionBuilder(moment)
              .timesOf(
                  compare.condition(),
                  compare.REPAIR() == null ? "VERIFY SENDERS" : "REPAIR SENDERS"));
    } else if (context instanceof SqlGrammar.FetchSendersContext fetch) {
      return fetch(fetch);
    } else if (context instanceof SqlGrammar.StopSenderRequestContext stop) {
      return new ManagementStatement.Stop(id(stop.INT()));
    } else if (context instanceof SqlGrammar.InspectSendersContext inspect) {
      return new ManagementStatement.Inspect(
          senders(inspect.senders()),
          text(inspect.subject, null).toUpperCase(Locale.ROOT),
          inspect.path() == null ? Words.EVERYTHING : Words.pattern(inspect.path()));
    }
    return show(context);
  }

  private static ManagementStatement show(SqlGrammar.ManagementContext context) {
    if (context instanceof SqlGrammar.ShowSenderVersionsContext show) {
      return new ManagementStatement.ShowVersions(
          senders(show.senders()), Limits.slice(show.limits()));
    } else if (context instanceof SqlGrammar.ShowSenderConfigurationContext show) {
      return new ManagementStatement.ShowRunning(senders(show.senders()));
    } else if (context instanceof SqlGrammar.ShowSenderRequestsContext show) {
      return new ManagementStatement.ShowRequests(
          senders(show.senders()), show.INT() == null ? 0 : id(show.INT()));
    } else if (context instanceof SqlGrammar.ShowSenderOutagesContext show) {
      return new ManagementStatement.ShowOutages(senders(show.senders()));
    } else if (context instanceof SqlGrammar.ShowSenderAnswerContext show) {
      return new ManagementStatement.ShowAnswer(senders(show.senders()), id(show.INT()));
    } else if (context instanceof SqlGrammar.ShowSenderSettingsContext show) {
      return new ManagementStatement.ShowSettings(
          show.senders() == null ? "" : senders(show.senders()));
    }
    return new ManagementStatement.ShowReceived();
  }

  private ManagementStatement fetch(SqlGrammar.FetchSendersContext context) {
    PipeStatement.Selection selection = new SelectionBuilder(moment).of(context.select());
    TimeRange times = selection.times();
    if (times.first() == Long.MIN_VALUE || times.last() == Long.MAX_VALUE) {
      throw ParseRefusal.semantic(
          "FETCH SENDERS needs a time range with both limits, such as"
              + " WHERE time >= 2026-01-01T03:00:00 AND time < 2026-01-01T04:00:00");
    }
    return new ManagementStatement.Fetch(senders(context.senders()), selection);
  }

  static String senders(SqlGrammar.SendersContext context) {
    return context == null ? "*" : text(context.identifier(), context.STRING());
  }

  private static String pipe(SqlGrammar.IdentifierContext name) {
    return name == null ? "" : text(name, null);
  }

  private static String text(SqlGrammar.IdentifierContext name, TerminalNode string) {
    String text = name == null ? Words.unquoted(string.getText()) : Words.name(name);
    if (text.isEmpty() || text.length() > NAME_CHARS_MAX) {
      throw ParseRefusal.semantic("A name must have 1 to " + NAME_CHARS_MAX + " characters.");
    }
    return text;
  }

  private static long id(TerminalNode number) {
    if (!number.getText().matches("[1-9]\\d{0,17}")) {
      throw ParseRefusal.semantic(
          "Request " + number.getText() + " does not exist. Use an Id from SHOW SENDER REQUESTS.");
    }
    return Long.parseLong(number.getText());
  }

  private static List<String> names(List<SqlGrammar.AttributeKeyContext> keys) {
    return keys.stream().map(key -> text(key.identifier(), key.STRING())).toList();
  }

  private static long version(TerminalNode number) {
    if (!number.getText().matches("\\d{1,18}")) {
      throw ParseRefusal.semantic(
          "Version "
              + number.getText()
              + " does not exist. Use a Version from SHOW SENDER VERSIONS.");
    }
    return Long.parseLong(number.getText());
  }
}
