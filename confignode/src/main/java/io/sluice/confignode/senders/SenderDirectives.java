package io.sluice.confignode.senders;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.rpc.DirectResp;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.common.value.Fields;
import io.sluice.confignode.core.command.ManagementCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ManagementImage;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsVersion;
import io.sluice.confignode.core.metadata.StoredDirective;
import io.sluice.confignode.core.settings.DirectiveIndex;
import io.sluice.confignode.core.settings.Edge;
import io.sluice.confignode.core.settings.EdgeSettings;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.thrift.TBaseHelper;

/**
 * Joins the stored directives with the rows and histories of the senders (ADR 80). Reads no clock.
 * Not thread-safe.
 */
final class SenderDirectives {
  private static final int EVENTS_MAX = 20_000;
  private static final int INSPECTED_SENDERS_MAX = 100;
  private static final int ANSWERS_MAX = 500;

  /** Senders beyond this size of one reply get their directives with a later heartbeat. */
  private static final int REPLY_BYTES_MAX = 8 << 20;

  private final Supplier<ClusterImage> image;
  private final SenderTable table;
  private final SenderHistories histories;

  private DirectiveIndex index;
  private long lastId;

  /** The answers to inspections. They are soon outdated, so they are not replicated. */
  private final Map<AnswerKey, ByteBuffer> answers = new LastUsed<>(ANSWERS_MAX);

  private record AnswerKey(String sender, long requestId) {}

  SenderDirectives(Supplier<ClusterImage> image, SenderTable table, SenderHistories histories) {
    this.image = image;
    this.table = table;
    this.histories = histories;
    this.index = new DirectiveIndex(image.get().management());
  }

  /**
   * Records the statuses in a report that the table has applied, and returns the open directives of
   * the managed senders, by channel.
   */
  Map<String, ByteBuffer> answer(SendersReport report, long nowMs) {
    Map<String, ByteBuffer> replies = new HashMap<>();
    int bytes = 0;
    for (SenderContact contact : report.getContacts()) {
      Optional<Sender> row =
          contact.isSetReport()
              ? table.rowOf(contact).map(TrackedSender::snapshot)
              : Optional.empty();
      if (row.filter(this::isActive).isPresent()) {
        SenderStatus status = Fields.decode(contact.getReport(), ManagementBytes::readStatus);
        histories.reported(row.get().key(), status, index().lastId());
        if (contact.isSetAnswers()) {
          keepAnswers(row.get(), contact.getAnswers());
        }
        if (status.isManaged() && bytes < REPLY_BYTES_MAX) {
          List<Directive> open = managed(row.get(), nowMs).toSend();
          ByteBuffer reply = Fields.encode(out -> ManagementBytes.write(out, open));
          replies.put(contact.getChannel(), reply);
          bytes += reply.remaining();
        }
      }
    }
    return replies;
  }

  /** An answer that nobody has asked for must not displace others. */
  private void keepAnswers(Sender row, Map<Long, ByteBuffer> reported) {
    for (Directive directive : directivesOf(row)) {
      if (directive.isInspection() && reported.containsKey(directive.id())) {
        // The buffer shares its array with the whole report.
        answers.put(
            new AnswerKey(row.key(), directive.id()),
            TBaseHelper.copyBinary(reported.get(directive.id())));
      }
    }
  }

  /** Gives a request its ID, and returns the command that stores it. */
  ManagementCommand.Ask ask(SenderScope scope, Directive request, long nowMs)
      throws StatusException {
    DirectResp count = count(scope, List.of(request));
    if (count.getSenders() == 0) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "No sender matches %s. Use a Name or a ClusterId from SHOW SENDERS.".formatted(scope));
    } else if (request.isInspection() && count.getSenders() > INSPECTED_SENDERS_MAX) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "%s matches %d senders, but one statement can inspect at most %d."
              .formatted(scope, count.getSenders(), INSPECTED_SENDERS_MAX));
    } else if (request.needs().isPresent() && count.getNotManaged() == count.getSenders()) {
      throw new StatusException(StatusCode.PIPE_ERROR, request.needs().orElseThrow().notAllowed());
    } else if (request.needs().orElse(null) == ManagedKind.START_PIPE
        && count.getNotManaged() > 0) {
      // A waiting request would start a pipe that was stopped long afterwards, as soon as its
      // sender opts in.
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "%d of the %d senders do not allow start_pipe. Name only those that do."
              .formatted(count.getNotManaged(), count.getSenders()));
    }
    return new ManagementCommand.Ask(scope, request.withId(nextId(nowMs)));
  }

  /** Gives a statement its ID, and returns the command that runs it. */
  ManagementCommand.Alter alter(SettingsVersion statement, List<String> values, long nowMs) {
    return new ManagementCommand.Alter(
        statement.numbered(0, nextId(nowMs)),
        values,
        rows(statement.scope()).map(this::edge).toList());
  }

  private long nextId(long nowMs) {
    lastId = Math.max(Math.max(lastId, index().lastId()) + 1, nowMs);
    return lastId;
  }

  /** Returns the senders in a scope with their settings, for use without a lock. */
  SettingLists lists(SenderScope scope) {
    return new SettingLists(
        image.get().management(),
        scope,
        rows(scope).map(row -> Map.entry(row, edge(row))).toList());
  }

  /** Returns the newest stored setting of each attribute of a sender, oldest first. */
  List<Directive> settingsOf(Sender sender) {
    return settings(sender).wanted().stream().map(StoredDirective::directive).toList();
  }

  /** Lists the documents that a sender lacks, although the sender that it replaces had them. */
  List<String> missing(Sender row, Sender predecessor) {
    return isActive(row) && histories.of(row.key()).isManaged()
        ? settings(row).missing(edge(predecessor))
        : List.of();
  }

  /** Counts the senders in the scope of some directives. */
  DirectResp count(SenderScope scope, List<Directive> directives) {
    List<Sender> rows = rows(scope).toList();
    return new DirectResp()
        .setSenders(rows.size())
        .setUnreachable(rows.stream().filter(row -> row.state().isOutage()).count())
        .setNotManaged(
            rows.stream()
                .map(row -> histories.of(row.key()))
                .filter(
                    history ->
                        !history.isManaged()
                            || directives.stream().anyMatch(one -> history.lacks(one).isPresent()))
                .count());
  }

  /** Adds the columns about management to the rows of senders that can receive directives. */
  void addColumns(List<SenderInfo> rows, long nowMs) {
    Map<String, Sender> senders = table.snapshot();
    for (SenderInfo row : rows) {
      Sender sender =
          senders.get(Sender.key(row.getPipe().getClusterId(), row.getPipe().getName()));
      if (row.isSetStatus()
          && sender != null
          && isActive(sender)
          && !sender.profile().isWaitingCopy()) {
        row.setManagement(managed(sender, nowMs).columns());
      }
    }
  }

  /** Returns the column Failures of a row. */
  String failures(Sender row, long nowMs) {
    return isActive(row) ? managed(row, nowMs).failures() : "";
  }

  /** Lists the requests in a scope; {@code id} is 0 for all of them. */
  List<SenderEvent> requests(SenderScope scope, long id, long nowMs) throws StatusException {
    return newestFirst(
        rows(scope)
            .flatMap(row -> managed(row, nowMs).requests())
            .filter(event -> id == 0 || event.getBeganMs() == id));
  }

  /** Lists one request like {@link #requests}, with the answers that have arrived. */
  List<SenderEvent> answers(SenderScope scope, long id, long nowMs) throws StatusException {
    List<SenderEvent> events = requests(scope, id, nowMs);
    for (SenderEvent event : events) {
      event.setContent(
          answers.get(
              new AnswerKey(
                  Sender.key(event.getPipe().getClusterId(), event.getPipe().getName()), id)));
    }
    return events;
  }

  List<SenderEvent> statuses(SenderScope scope, long nowMs) throws StatusException {
    return newestFirst(rows(scope).map(row -> managed(row, nowMs).status()));
  }

  List<SenderEvent> outages(SenderScope scope, long nowMs) throws StatusException {
    return newestFirst(
        table.snapshot().values().stream()
            .filter(row -> !row.retired() && scope.includes(row.profile()))
            .flatMap(row -> managed(row, nowMs).outages()));
  }

  private static List<SenderEvent> newestFirst(Stream<SenderEvent> events) throws StatusException {
    List<SenderEvent> found = events.limit(EVENTS_MAX + 1).toList();
    if (found.size() > EVENTS_MAX) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "The result has more than %d rows. Name fewer senders.".formatted(EVENTS_MAX));
    }
    return found.stream()
        .sorted(
            Comparator.comparingLong(SenderEvent::getBeganMs)
                .reversed()
                .thenComparing(event -> event.getPipe().getClusterName())
                .thenComparing(SenderEvent::getPipe))
        .toList();
  }

  private Stream<Sender> rows(SenderScope scope) {
    return table.snapshot().values().stream()
        .filter(row -> isActive(row) && scope.includes(row.profile()));
  }

  private boolean isActive(Sender row) {
    return !row.retired()
        && row.status() != Pipe.Status.DROP
        && !image.get().revocations().containsKey(row.profile().clusterId());
  }

  private ManagedSender managed(Sender row, long nowMs) {
    return new ManagedSender(
        row, histories.of(row.key()), directivesOf(row), nowMs, image.get().precision());
  }

  private List<Directive> directivesOf(Sender row) {
    return settings(row).directives();
  }

  private EdgeSettings settings(Sender row) {
    return new EdgeSettings(index(), edge(row));
  }

  private Edge edge(Sender row) {
    return new Edge(
        row.profile(), row.activity().firstContactMs(), histories.of(row.key()).status());
  }

  private DirectiveIndex index() {
    ManagementImage latest = image.get().management();
    if (!index.describes(latest)) {
      index = new DirectiveIndex(latest);
    }
    return index;
  }
}
