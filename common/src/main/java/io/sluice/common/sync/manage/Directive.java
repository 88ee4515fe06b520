package io.sluice.common.sync.manage;

import io.sluice.common.continuous.QueryDialect;
import io.sluice.common.feature.Feature;
import io.sluice.common.path.PatternList;
import io.sluice.common.sync.FreeDelivered;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import java.util.Optional;

/**
 * Something that a receiver wants of a sender's pipe. The sender checks it against its {@link
 * OptIn}.
 */
public sealed interface Directive {
  /** The limit of a setting's value, and of a request's patterns as a list. */
  int VALUE_CHARS_MAX = 2_000;

  /** The limit of the value of a {@link ManagedKind}. */
  int DOCUMENT_CHARS_MAX = 20_000;

  /** Returns the statement's time in epoch milliseconds, raised where needed to make it ascend. */
  long id();

  /** Returns the receiver's user who ran the statement. */
  String user();

  /** Returns the directive as the operator reads it. */
  String text(TimePrecision precision);

  /** Returns this directive with another ID. */
  Directive withId(long other);

  /** Returns what the sender must allow in addition to its managed selection. */
  Optional<ManagedKind> needs();

  /** Returns the feature that the sender needs to understand this directive. */
  default Feature feature() {
    return needs().map(ManagedKind::feature).orElse(Feature.SENDER_MANAGEMENT);
  }

  /**
   * Returns whether this is the value of a {@link ManagedKind}, which is not stored in the pipe or
   * its sink.
   */
  default boolean isDocument() {
    return this instanceof Setting setting
        && ManagedKind.ofSetting(setting.attribute()).isPresent();
  }

  /** Returns whether the sender answers with an {@link AnswerTable}. */
  default boolean isInspection() {
    return this instanceof Request request && request.kind().isInspection();
  }

  /** A value for the pipe's selection, an attribute of its sink, or a {@link ManagedKind}. */
  record Setting(long id, String user, String attribute, String value) implements Directive {
    public static final String SELECTION = "selection";
    public static final String HOST = "host";
    public static final String PORT = "port";
    private static final int SUMMARY_CHARS = 60;

    @Override
    public Optional<ManagedKind> needs() {
      return freesDelivered() ? Optional.of(ManagedKind.TTL) : ManagedKind.ofSetting(attribute);
    }

    @Override
    public Feature feature() {
      return isOfQueries() && QueryDialect.isMarked(value)
          ? Feature.QUERY_DIALECT
          : Directive.super.feature();
    }

    /** Returns whether the value lists continuous queries. */
    public boolean isOfQueries() {
      return attribute.equals(ManagedKind.CONTINUOUS_QUERIES.key());
    }

    /** Returns whether it lets the sender remove delivered points, as a TTL does. */
    public boolean freesDelivered() {
      return attribute.equals(SinkAttribute.FREE_DELIVERED.key())
          && FreeDelivered.ofWord(value).filter(one -> one != FreeDelivered.FALSE).isPresent();
    }

    /** Returns the value for a status or a column: of a long document, its start and a checksum. */
    public String summary() {
      if (!isDocument()
          || (value.length() <= SUMMARY_CHARS
              && value.chars().noneMatch(Character::isISOControl))) {
        return value;
      }
      String text = isOfQueries() ? QueryDialect.withoutMark(value) : value;
      return "%s #%08x".formatted(SenderStatus.shown(text, SUMMARY_CHARS), value.hashCode());
    }

    /**
     * Returns the value as a sender reports it after it has applied the setting.
     *
     * @return empty if the value is invalid
     */
    public Optional<String> reported() {
      try {
        String canonical =
            attribute.equals(SELECTION)
                ? ManagedSelection.parse(value).toString()
                : SinkAttribute.ofKey(attribute)
                    .map(one -> one.parse(value))
                    .orElseGet(this::summary);
        return Optional.of(SenderStatus.shown(canonical, VALUE_CHARS_MAX));
      } catch (IllegalArgumentException invalid) {
        return Optional.empty();
      }
    }

    @Override
    public String text(TimePrecision precision) {
      return text(attribute, summary());
    }

    @Override
    public Setting withId(long other) {
      return new Setting(other, user, attribute, value);
    }

    /** Returns an attribute as a statement specifies it. */
    public static String text(String attribute, String value) {
      return attribute + "='" + value.replace("'", "''") + "'";
    }

    /** Returns whether this is a part of the sink's address. */
    public boolean isAddress() {
      return attribute.equals(HOST) || attribute.equals(PORT);
    }
  }

  /**
   * Work that the sender is to do once.
   *
   * @param selection the points that FETCH or SERIES asks for, or the times of VERIFY, REPAIR or
   *     RECOMPUTE
   * @param query the continuous query of RECOMPUTE; otherwise empty
   * @param force whether RECOMPUTE includes the windows whose rows are incomplete
   */
  record Request(
      long id, String user, Kind kind, PipeSelection selection, String query, boolean force)
      implements Directive {
    public Request(long id, String user, Kind kind, PipeSelection selection) {
      this(id, user, kind, selection, "", false);
    }

    @Override
    public Directive withId(long other) {
      return new Request(other, user, kind, selection, query, force);
    }

    public Request withTimes(TimeRange times) {
      return new Request(
          id, user, kind, new PipeSelection(selection.patterns(), times), query, force);
    }

    /** Returns whether it compares only some times. A sender before 0.6.0 would compare all. */
    public boolean isRangedComparison() {
      return (kind == Kind.VERIFY || kind == Kind.REPAIR)
          && !selection.times().equals(TimeRange.ALL);
    }

    @Override
    public Optional<ManagedKind> needs() {
      return Optional.ofNullable(kind.needed);
    }

    @Override
    public Feature feature() {
      if (isRangedComparison()) {
        return Feature.RANGED_COMPARISONS;
      }
      return kind == Kind.SETTINGS ? Feature.REMOTE_OPERATIONS : Directive.super.feature();
    }

    @Override
    public String text(TimePrecision precision) {
      if (kind.isInspection()) {
        return "INSPECT "
            + kind
            + (selection.equals(PipeSelection.ALL)
                ? ""
                : " " + PatternList.join(selection.patterns()));
      }
      if (kind == Kind.RECOMPUTE) {
        return "RECOMPUTE %s%s %s"
            .formatted(query, force ? " FORCE" : "", precision.describe(selection.times()));
      }
      if (kind != Kind.FETCH) {
        return kind + (isRangedComparison() ? " " + precision.describe(selection.times()) : "");
      }
      return "FETCH %s from %s to %s"
          .formatted(
              PatternList.join(selection.patterns()),
              precision.instant(selection.times().first()),
              precision.instant(selection.times().last()));
    }
  }

  /** The kinds of request. The codes are stored and sent. */
  enum Kind {
    VERIFY(1, null, false),
    REPAIR(2, null, false),
    FETCH(3, null, false),
    SERIES(4, ManagedKind.SERIES, true),
    PIPE_DETAILS(5, ManagedKind.PIPE_DETAILS, true),
    NODE_LOG(6, ManagedKind.LOG, true),
    SYNC_LOG(7, ManagedKind.LOG, true),
    CONTINUOUS_QUERIES(8, ManagedKind.CONTINUOUS_QUERIES, true),
    COLLECTORS(9, ManagedKind.OPCUA_NODES, true),
    START(10, ManagedKind.START_PIPE, false),
    RETRY(11, ManagedKind.QUARANTINE, false),
    RECOMPUTE(12, ManagedKind.RECOMPUTE, false),
    QUARANTINE(13, ManagedKind.QUARANTINE, true),
    USAGE(14, ManagedKind.USAGE, true),
    /** Needs no opt-in of its own, because it returns only what the receiver has sent. */
    SETTINGS(15, null, true);

    final int code;
    private final ManagedKind needed;
    private final boolean inspection;

    Kind(int code, ManagedKind needed, boolean inspection) {
      this.code = code;
      this.needed = needed;
      this.inspection = inspection;
    }

    /** Returns whether the sender answers with an {@link AnswerTable}. */
    public boolean isInspection() {
      return inspection;
    }
  }
}
