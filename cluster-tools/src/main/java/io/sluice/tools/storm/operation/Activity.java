package io.sluice.tools.storm.operation;

import java.util.List;
import java.util.Locale;

/** The kinds of things that a seed can mix. Each draws a short sequence of operations. */
public enum Activity {
  WRITE(Scope.ANY_FAULT, 12),
  DELETE(Scope.ANY_FAULT, 3),
  RECREATE_SERIES(Scope.ANY_FAULT, 2),
  RECREATE_DATABASE(Scope.ANY_FAULT, 1),
  TTL(Scope.ANY_FAULT, 1),
  FLUSH(Scope.ANY_FAULT, 1),
  STOP_PIPE(Scope.BRIEF_FAULT, 1),
  REPLACE_PIPE(Scope.BRIEF_FAULT, 1),
  AWAIT_PIPE(Scope.NO_FAULT, 2),
  READ(Scope.NO_FAULT, 2),
  EDIT_CLOUD(Scope.NO_FAULT, 1),
  KILL_AFTER_WRITE(Scope.NO_FAULT, 1),
  KILL(Scope.NO_FAULT, 1),
  PAUSE(Scope.NO_FAULT, 1),
  PARTITION(Scope.NO_FAULT, 1),
  NEW_DATABASE(Scope.NO_FAULT, 4),
  /** Replaces the pipe. In a seed with this activity, every new pipe selects series and times. */
  SELECT(Scope.BRIEF_FAULT, 1),
  /** Replaces the pipe. In a seed with this activity, a new pipe often has a new prefix. */
  PREFIX(Scope.BRIEF_FAULT, 1),
  ALTER_PIPE(Scope.NO_FAULT, 2),
  MOVE_SINK(Scope.NO_FAULT, 1),
  /** Sets a tag. In a seed with this activity, most new pipes have SyncProperties. */
  TAGS(Scope.ANY_FAULT, 2),
  LINGER(Scope.NO_FAULT, 1),
  BACKLOG_ORDER(Scope.NO_FAULT, 2),
  DEVICE_TTL(Scope.ANY_FAULT, 1),
  LOAD(Scope.ANY_FAULT, 2),
  RESTORE(Scope.NO_FAULT, 1),
  SUMMARIZE(Scope.NO_FAULT, 1),
  /** Only if the command line asks for it, because it needs root. */
  FULL_DISK(Scope.NO_FAULT, 3);

  /** The worst conditions under which the model can predict an activity, from best to worst. */
  enum Scope {
    NO_FAULT,
    /** Too brief for a DataNode to become Unknown, so no pipe statement can bypass it. */
    BRIEF_FAULT,
    ANY_FAULT
  }

  private final Scope scope;
  private final int weight;

  Activity(Scope scope, int weight) {
    this.scope = scope;
    this.weight = weight;
  }

  boolean allowedIn(Scope conditions) {
    return scope.compareTo(conditions) >= 0;
  }

  /** Returns the relative frequency, before a seed scales it. */
  int weight() {
    return weight;
  }

  List<Operation> draw(Mix mix) {
    return switch (this) {
      case WRITE -> List.of(WritePoints.draw(mix, mix.device()));
      case DELETE -> List.of(DeletePoints.draw(mix, mix.edgeNode(), mix.device()));
      case RECREATE_SERIES -> DeleteSeries.drawRecreation(mix);
      case RECREATE_DATABASE -> DeleteDatabase.drawRecreation(mix);
      case TTL -> ChangeTtl.draw(mix, Mix::databaseOf);
      case DEVICE_TTL -> ChangeTtl.draw(mix, device -> device);
      case LOAD -> List.of(LoadPoints.draw(mix));
      case SUMMARIZE -> CompareSummary.draw(mix);
      case RESTORE -> RestoreBackup.draw(mix);
      case FLUSH -> List.of(new FlushMemtables(mix.edgeNode()));
      case STOP_PIPE -> ChangePipe.drawStop(mix);
      case REPLACE_PIPE, SELECT, PREFIX -> ChangePipe.drawReplacement(mix);
      case AWAIT_PIPE -> List.of(AwaitPipe.draw(mix));
      case READ -> ReadPoints.drawAfterWrite(mix);
      case EDIT_CLOUD -> RepairPipe.drawAfterEdit(mix);
      case KILL_AFTER_WRITE -> KillAfter.draw(mix);
      case KILL -> List.of(Disruption.drawKill(mix));
      case PAUSE -> List.of(Disruption.drawPause(mix));
      case PARTITION -> List.of(Disruption.drawPartition(mix));
      case FULL_DISK -> List.of(Disruption.drawFullDisk(mix));
      case NEW_DATABASE -> ReadPoints.drawInNewDatabase(mix);
      case ALTER_PIPE -> ChangePipe.drawAlteration(mix);
      case MOVE_SINK -> List.of(new ChangePipe.MoveSink(mix.edgeNode(), mix.cloudNode()));
      case TAGS -> SetTag.draw(mix);
      case BACKLOG_ORDER -> ChangePipe.drawOrder(mix);
      case LINGER ->
          List.of(
              new ChangePipe.SetLinger(
                  mix.edgeNode(), mix.percent(30) ? 0 : mix.between(50, 3_000)));
    };
  }

  /** Returns the name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
