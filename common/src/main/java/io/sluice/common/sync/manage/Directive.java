package io.sluice.common.sync.manage;

import io.sluice.common.path.PatternList;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimePrecision;

/** Something that a receiver wants of a sender's pipe. It is data, never a statement. */
public sealed interface Directive {
  /** The limit of a setting's value, and of a request's patterns as a list. */
  int VALUE_CHARS_MAX = 2_000;

  /** Returns the statement's time in epoch milliseconds, raised where needed to make it ascend. */
  long id();

  /** Returns the receiver's user who ran the statement. */
  String user();

  /** Returns the directive as the operator reads it. */
  String text(TimePrecision precision);

  /** Returns this directive with another ID. */
  Directive withId(long other);

  /** A value for the pipe's selection or for an attribute of its sink. */
  record Setting(long id, String user, String attribute, String value) implements Directive {
    public static final String SELECTION = "selection";
    public static final String HOST = "host";
    public static final String PORT = "port";

    @Override
    public String text(TimePrecision precision) {
      return text(attribute, value);
    }

    @Override
    public Directive withId(long other) {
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
   * @param selection the points that FETCH asks for; all for the other kinds
   */
  record Request(long id, String user, Kind kind, PipeSelection selection) implements Directive {
    @Override
    public Directive withId(long other) {
      return new Request(other, user, kind, selection);
    }

    @Override
    public String text(TimePrecision precision) {
      if (kind != Kind.FETCH) {
        return kind.name();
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
    VERIFY(1),
    REPAIR(2),
    FETCH(3);

    final int code;

    Kind(int code) {
      this.code = code;
    }
  }
}
