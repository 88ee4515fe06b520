package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.PipeProcedure;
import io.sluice.confignode.core.metadata.PipeProcedure.Operation;
import io.sluice.confignode.core.metadata.PipeProcedure.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Wishes about pipes. A pipe statement is three of them: it begins (recorded, with the DataNodes to
 * tell), perhaps turns to undoing, and ends.
 */
public sealed interface PipeCommand extends Command {
  /** {@code targets}: the DataNodes Running now, which are to be told. */
  record Begin(PipeRequest request, SortedSet<Integer> targets) implements PipeCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      return request.begin(image, targets, nowMs);
    }

    @Override
    public Optional<Feature> requiredFeature() {
      return request.requiredFeature();
    }
  }

  /**
   * Not every DataNode could be told: those in {@code done} are to undo it. The pipe is as before
   * from here on. Not for DROP, which is never undone.
   */
  record TurnToUndo(long procedureId, SortedSet<Integer> done) implements PipeCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      PipeProcedure procedure = image.pipes().procedures().get(procedureId);
      if (procedure == null || procedure.step() != Step.DOING) {
        return List.of();
      }
      Pipe pipe = image.pipes().pipes().get(procedure.pipeNumber());
      return List.of(
          new MetadataRecord.PipeSet(pipe.with(procedure.before(), image.pipes().version() + 1)),
          new MetadataRecord.ProcedureSet(procedure.undoing(done)));
    }
  }

  /**
   * The statement is over. Nothing happens when it was ended before, nor when it is to end well but
   * is being undone: then DataNodes have been told the opposite.
   *
   * @param succeeded whether every target was told
   */
  record End(long procedureId, boolean succeeded) implements PipeCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      PipeProcedure procedure = image.pipes().procedures().get(procedureId);
      if (procedure == null || succeeded && procedure.step() == Step.UNDOING) {
        return List.of();
      }
      Pipe pipe = image.pipes().pipes().get(procedure.pipeNumber());
      long version = image.pipes().version() + 1;
      boolean gone = procedure.operation() == (succeeded ? Operation.DROP : Operation.CREATE);
      List<MetadataRecord> records = new ArrayList<>();
      records.add(new MetadataRecord.ProcedureGone(procedureId));
      records.add(
          gone
              ? new MetadataRecord.PipeGone(pipe.number(), version)
              : new MetadataRecord.PipeSet(pipe.with(statusAfter(procedure), version)));
      return records;
    }

    private Pipe.Status statusAfter(PipeProcedure procedure) {
      return switch (procedure.operation()) {
        case CREATE -> Pipe.Status.STOP;
        case START -> succeeded ? Pipe.Status.RUNNING : procedure.before();
        case STOP -> succeeded ? Pipe.Status.STOP : procedure.before();
        case DROP -> Pipe.Status.DROP;
        case ALTER -> procedure.before();
      };
    }
  }
}
