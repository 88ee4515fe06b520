package io.sluice.confignode.senders;

import io.sluice.common.rpc.DirectResp;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.confignode.core.command.ManagementCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Joins the stored directives with the rows and histories of the senders (ADR 80). Reads no clock.
 * Not thread-safe.
 */
final class SenderDirectives {
  private static final int EVENTS_MAX = 20_000;

  private final Supplier<ClusterImage> image;
  private final SenderTable table;
  private final SenderHistories histories;

  /** The directives that are in the index. */
  private Map<String, StoredDirective> indexed = Map.of();

  private DirectiveIndex index = new DirectiveIndex(List.of());
  private long lastId;

  SenderDirectives(Supplier<ClusterImage> image, SenderTable table, SenderHistories histories) {
    this.image = image;
    this.table = table;
    this.histories = histories;
  }

  /**
   * Records the statuses in a report that the table has applied, and returns the open directives of
   * the managed senders, by channel.
   */
  Map<String, ByteBuffer> answer(SendersReport report, long nowMs) {
    Map<String, ByteBuffer> answers = new HashMap<>();
    for (SenderContact contact : report.getContacts()) {
      Optional<Sender> row = contact.isSetReport() ? table.rowOf(contact) : Optional.empty();
      if (row.filter(this::isActive).isPresent()) {
        SenderStatus status =
            ManagementBytes.decode(contact.getReport(), ManagementBytes::readStatus);
        histories.reported(row.get().key(), status, index().lastId());
        if (status.isManaged()) {
          List<Directive> open = managed(row.get(), nowMs).toSend();
          answers.put(
              contact.getChannel(),
              ManagementBytes.encode(out -> ManagementBytes.write(out, open)));
        }
      }
    }
    return answers;
  }

  /** Gives the directives of a statement their ID, and returns the command that stores them. */
  ManagementCommand.Direct command(SenderScope scope, List<Directive> directives, long nowMs)
      throws StatusException {
    if (directives.get(0) instanceof Directive.Request && rows(scope).findAny().isEmpty()) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "No sender matches %s. Use a Name or a ClusterId from SHOW SENDERS.".formatted(scope));
    }
    lastId = Math.max(Math.max(lastId, index().lastId()) + 1, nowMs);
    return new ManagementCommand.Direct(
        scope, directives.stream().map(directive -> directive.withId(lastId)).toList());
  }

  List<Directive> settingsOf(Sender sender) {
    return index().of(sender).stream().filter(Directive.Setting.class::isInstance).toList();
  }

  /** Counts the senders in a scope. */
  DirectResp count(SenderScope scope) {
    List<Sender> rows = rows(scope).toList();
    return new DirectResp()
        .setSenders(rows.size())
        .setUnreachable(rows.stream().filter(row -> row.state().isOutage()).count())
        .setNotManaged(rows.stream().filter(row -> !histories.of(row.key()).isManaged()).count());
  }

  /** Adds the columns about management to the rows of senders that can receive directives. */
  void addColumns(List<SenderInfo> rows, long nowMs) {
    Map<String, Sender> senders = table.snapshot();
    for (SenderInfo row : rows) {
      Sender sender =
          senders.get(Sender.key(row.getPipe().getClusterId(), row.getPipe().getName()));
      if (row.isSetStatus() && sender != null && isActive(sender)) {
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
        row, histories.of(row.key()), index().of(row), nowMs, image.get().precision());
  }

  @SuppressWarnings("ReferenceEquality") // The map is immutable, and comparing it would be slow.
  private DirectiveIndex index() {
    Map<String, StoredDirective> stored = image.get().management().directives();
    if (stored != indexed) {
      indexed = stored;
      index = new DirectiveIndex(stored.values());
    }
    return index;
  }
}
