package io.sluice.confignode.problems;

import io.sluice.common.path.PathPattern;
import io.sluice.common.problem.Names;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.problem.WebhookFormat;
import io.sluice.common.rpc.FindingInfo;
import io.sluice.common.rpc.ProblemInfo;
import io.sluice.common.rpc.SilenceInfo;
import io.sluice.common.rpc.WebhookInfo;
import io.sluice.common.rpc.WorkingHoursInfo;
import io.sluice.common.sync.NamePattern;
import io.sluice.common.time.WeeklyHours;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.Silence;
import io.sluice.confignode.core.metadata.Subject;
import io.sluice.confignode.core.metadata.Webhook;
import io.sluice.confignode.core.metadata.WorkingHours;
import java.net.URI;
import java.time.ZoneId;
import java.util.List;
import java.util.OptionalLong;

/** Converts between problems, webhooks and silences and the structs of {@code cluster.thrift}. */
public final class ProblemConverter {
  private static final int ONLY_CHARS_MAX = 1_200;

  private ProblemConverter() {}

  static ProblemInfo info(Problem problem, OptionalLong silencedUntilMs) {
    Subject subject = problem.subject();
    var info =
        new ProblemInfo(
            new FindingInfo(problem.code().name(), problem.finding().text()),
            subject.kind().name(),
            subject.name(),
            problem.sinceMs());
    silencedUntilMs.ifPresent(info::setSilencedUntilMs);
    return subject.kind() == Subject.Kind.EDGE ? info.setClusterId(subject.id()) : info;
  }

  /** Describes a silence, which may be limited to some of the {@code present} problems. */
  public static SilenceInfo info(Silence silence, List<Problem> present) {
    var info =
        new SilenceInfo(
            silence.name(),
            silence.subjects().text(),
            silence.code(),
            silence.untilMs(),
            silence.creator());
    return silence.only().isEmpty()
        ? info
        : info.setOnly(
            Names.list(
                present.stream().filter(silence::covers).map(one -> one.finding().text()).toList(),
                ONLY_CHARS_MAX));
  }

  /** Omits the secrets. */
  static WebhookInfo shown(Webhook webhook) {
    URI url = URI.create(webhook.url());
    return new WebhookInfo(
        webhook.name(),
        webhook.format().name(),
        url.getScheme() + "://" + url.getRawAuthority(),
        "",
        webhook.severity().name(),
        webhook.intervalMs());
  }

  public static Webhook webhook(WebhookInfo info, long nowMs) {
    return new Webhook(
        info.getName(),
        WebhookFormat.valueOf(info.getFormat()),
        info.getUrl(),
        info.getAuthorization(),
        ProblemCode.Severity.valueOf(info.getSeverity()),
        info.getIntervalMs(),
        nowMs);
  }

  public static Silence silence(SilenceInfo info) {
    return new Silence(
        info.getName(),
        new NamePattern(info.getSubjects()),
        info.getCode(),
        info.getUntilMs(),
        info.getCreator());
  }

  public static WorkingHoursInfo info(WorkingHours rule) {
    return new WorkingHoursInfo(
        rule.name(),
        rule.senders(),
        rule.devices().stream().map(PathPattern::toString).toList(),
        rule.hours().text(),
        rule.hours().zone().getId(),
        rule.pauseMs(),
        rule.creator());
  }

  public static WorkingHours workingHours(WorkingHoursInfo info, long nowMs) {
    return new WorkingHours(
        info.getName(),
        info.getSenders(),
        info.getDevices().stream().map(PathPattern::parse).toList(),
        new WeeklyHours(info.getHours(), ZoneId.of(info.getZone())),
        info.getPauseMs(),
        nowMs,
        info.getCreator());
  }
}
