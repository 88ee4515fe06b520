package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.PipeProcedure;
import io.sluice.confignode.core.metadata.PipeProcedure.Operation;
import io.sluice.confignode.core.metadata.PipeProcedure.Step;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** What a client wants of a pipe, and what is recorded when that begins. */
public sealed interface PipeRequest {
  String pipe();

  Operation operation();

  /** Returns the feature that every node must support before this request may begin. */
  default Optional<Feature> requiredFeature() {
    return Optional.empty();
  }

  /**
   * @param targets DataNodes that have to be told
   */
  List<MetadataRecord> begin(ClusterImage image, SortedSet<Integer> targets, long nowMs)
      throws StatusException;

  record Create(String pipe, String sink, PipeScope scope, boolean syncDeletions)
      implements PipeRequest {
    @Override
    public Optional<Feature> requiredFeature() {
      return scope.isStartTimeOnly() ? Optional.empty() : Optional.of(Feature.PIPE_SCOPES);
    }

    @Override
    public Operation operation() {
      return Operation.CREATE;
    }

    @Override
    public List<MetadataRecord> begin(ClusterImage image, SortedSet<Integer> targets, long nowMs)
        throws StatusException {
      PipeNames.check("PIPE", pipe, StatusCode.PIPE_ERROR);
      checkIdle(image, pipe);
      if (!image.pipes().sinks().containsKey(sink)) {
        throw pipeError("PIPESINK [" + sink + "] does not exist");
      }
      Pipe existing = image.pipes().pipe(pipe).orElse(null);
      if (existing != null) {
        throw pipeError(
            "PIPE [" + pipe + "] is " + existing.status() + ", please retry after drop it.");
      }
      Pipe created =
          new Pipe(
              image.pipes().nextPipeNumber(),
              pipe,
              sink,
              nowMs,
              scope.with(WidenSelections.supportedBy(image, sink, scope.selection())),
              syncDeletions,
              Pipe.Status.STOP,
              image.pipes().version() + 1);
      return List.of(
          new MetadataRecord.PipeSet(created),
          procedure(image, operation(), created, targets, nowMs));
    }
  }

  /** Of a RUNNING pipe too: the DataNodes retry at once what was failing. */
  record Start(String pipe) implements PipeRequest {
    @Override
    public Operation operation() {
      return Operation.START;
    }

    @Override
    public List<MetadataRecord> begin(ClusterImage image, SortedSet<Integer> targets, long nowMs)
        throws StatusException {
      Pipe existing = idle(image, pipe);
      if (existing.status() == Pipe.Status.DROP) {
        throw pipeError("PIPE [" + pipe + "] has been dropped and cannot be started again.");
      }
      return told(image, operation(), existing, existing.status(), targets, nowMs);
    }
  }

  /**
   * A stopped pipe is recorded as it is: what is in the log was not said by a leader that others
   * have replaced.
   */
  record Stop(String pipe) implements PipeRequest {
    @Override
    public Operation operation() {
      return Operation.STOP;
    }

    @Override
    public List<MetadataRecord> begin(ClusterImage image, SortedSet<Integer> targets, long nowMs)
        throws StatusException {
      Pipe existing = idle(image, pipe);
      if (existing.status() == Pipe.Status.DROP) {
        throw pipeError("PIPE [" + pipe + "] has been dropped and cannot be stopped again.");
      }
      if (existing.status() == Pipe.Status.STOP) {
        return List.of(new MetadataRecord.PipeSet(existing));
      }
      return told(image, operation(), existing, existing.status(), targets, nowMs);
    }
  }

  /**
   * Changes the selection. This is never undone, because a DataNode may already have sent data
   * under the new selection. Repeating the current selection only tells the DataNodes again.
   */
  record Alter(String pipe, PipeSelection selection) implements PipeRequest {
    /** Every former selection is stored with the pipe. */
    private static final int REVISIONS_MAX = 100;

    @Override
    public Operation operation() {
      return Operation.ALTER;
    }

    @Override
    public Optional<Feature> requiredFeature() {
      return Optional.of(Feature.PIPE_SCOPES);
    }

    @Override
    public List<MetadataRecord> begin(ClusterImage image, SortedSet<Integer> targets, long nowMs)
        throws StatusException {
      Pipe existing = idle(image, pipe);
      if (existing.status() == Pipe.Status.DROP) {
        throw pipeError("PIPE [" + pipe + "] has been dropped and cannot be altered.");
      }
      PipeScope scope = existing.scope();
      PipeSelection next = WidenSelections.supportedBy(image, existing.sink(), selection);
      if (!scope.selection().equals(next)) {
        if (scope.revision() >= REVISIONS_MAX) {
          throw pipeError(
              "The selection of PIPE ["
                  + pipe
                  + "] has been changed "
                  + REVISIONS_MAX
                  + " times, which is the limit. Drop the pipe and create it again.");
        }
        scope = scope.alteredTo(next);
      }
      return told(image, operation(), existing.with(scope), existing.status(), targets, nowMs);
    }
  }

  /** The pipe ships nothing from here on, whatever the outcome. */
  record Drop(String pipe) implements PipeRequest {
    @Override
    public Operation operation() {
      return Operation.DROP;
    }

    @Override
    public List<MetadataRecord> begin(ClusterImage image, SortedSet<Integer> targets, long nowMs)
        throws StatusException {
      return told(image, operation(), idle(image, pipe), Pipe.Status.DROP, targets, nowMs);
    }
  }

  private static List<MetadataRecord> told(
      ClusterImage image,
      Operation operation,
      Pipe pipe,
      Pipe.Status meanwhile,
      SortedSet<Integer> targets,
      long nowMs) {
    return List.of(
        new MetadataRecord.PipeSet(pipe.with(meanwhile, image.pipes().version() + 1)),
        procedure(image, operation, pipe, targets, nowMs));
  }

  private static MetadataRecord procedure(
      ClusterImage image, Operation operation, Pipe pipe, SortedSet<Integer> targets, long nowMs) {
    return new MetadataRecord.ProcedureSet(
        new PipeProcedure(
            image.pipes().nextProcedureId(),
            operation,
            pipe.number(),
            pipe.name(),
            pipe.status(),
            Step.DOING,
            targets,
            new TreeSet<>(),
            nowMs));
  }

  private static Pipe idle(ClusterImage image, String name) throws StatusException {
    checkIdle(image, name);
    return image
        .pipes()
        .pipe(name)
        .orElseThrow(() -> pipeError("PIPE [" + name + "] does not exist"));
  }

  private static void checkIdle(ClusterImage image, String name) throws StatusException {
    if (image.pipes().procedureOn(name).isPresent()) {
      throw pipeError("PIPE [" + name + "] has another statement under way, please retry.");
    }
  }

  private static StatusException pipeError(String text) {
    return new StatusException(StatusCode.PIPE_ERROR, text);
  }
}
