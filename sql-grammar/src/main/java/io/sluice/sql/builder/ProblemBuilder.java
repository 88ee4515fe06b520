package io.sluice.sql.builder;

import io.sluice.sql.expression.Attribute;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.ProblemStatement;
import io.sluice.sql.time.TimeContext;
import java.util.List;

/** Builds the statements about problems, watched devices and notifications. */
record ProblemBuilder(TimeContext moment) {
  ProblemStatement of(SqlGrammar.ProblemsContext context) {
    if (context instanceof SqlGrammar.ShowProblemsContext show) {
      return new ProblemStatement.Show(where(show.condition()), Limits.slice(show.limits()));
    } else if (context instanceof SqlGrammar.ShowProblemHistoryContext show) {
      return new ProblemStatement.ShowHistory(where(show.condition()), Limits.slice(show.limits()));
    } else if (context instanceof SqlGrammar.ShowSenderDevicesContext show) {
      return new ProblemStatement.ShowDevices(
          ManagementBuilder.senders(show.senders()),
          where(show.condition()),
          Limits.slice(show.limits()));
    } else if (context instanceof SqlGrammar.RetireDevicesContext retire) {
      return new ProblemStatement.RetireDevices(Words.patterns(retire.path()));
    } else if (context instanceof SqlGrammar.CreateWorkingHoursContext create) {
      return new ProblemStatement.CreateWorkingHours(
          name(create.identifier()), Words.attributes(create.attribute()));
    } else if (context instanceof SqlGrammar.DropWorkingHoursContext drop) {
      return new ProblemStatement.DropWorkingHours(name(drop.identifier()));
    } else if (context instanceof SqlGrammar.ShowWorkingHoursContext) {
      return new ProblemStatement.ShowWorkingHours();
    } else if (context instanceof SqlGrammar.CreateNotificationContext create) {
      String name = name(create.identifier());
      List<Attribute> attributes = Words.attributes(create.attribute());
      return create.WEBHOOK() == null
          ? new ProblemStatement.CreateSilence(name, attributes)
          : new ProblemStatement.CreateWebhook(name, attributes);
    } else if (context instanceof SqlGrammar.DropNotificationContext drop) {
      String name = name(drop.identifier());
      return drop.WEBHOOK() == null
          ? new ProblemStatement.DropSilence(name)
          : new ProblemStatement.DropWebhook(name);
    } else if (context instanceof SqlGrammar.VerifyWebhookContext verify) {
      return new ProblemStatement.VerifyWebhook(name(verify.identifier()));
    }
    return ((SqlGrammar.ShowNotificationsContext) context).WEBHOOKS() == null
        ? new ProblemStatement.ShowSilences()
        : new ProblemStatement.ShowWebhooks();
  }

  private Expression where(SqlGrammar.ConditionContext condition) {
    return condition == null ? null : new ExpressionBuilder(moment).of(condition);
  }

  private static String name(SqlGrammar.IdentifierContext identifier) {
    String name = Words.name(identifier);
    if (!name.matches("[\\p{L}\\p{N}_-]{1,64}")) {
      throw ParseRefusal.semantic(
          "The name must consist of 1 to 64 letters, digits, underscores and hyphens.");
    }
    return name;
  }
}
