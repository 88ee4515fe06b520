package io.sluice.sync.sender.port;

import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.SenderStatus;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The node's part in the management of its pipes by their receivers. No method may block. */
public interface PipeManagement {
  /** Reports nothing and ignores directives. */
  PipeManagement NONE =
      new PipeManagement() {
        @Override
        public Optional<SenderStatus> status(long pipeNumber) {
          return Optional.empty();
        }

        @Override
        public List<Frame.Inspected> answers(long pipeNumber) {
          return List.of();
        }

        @Override
        public void direct(long pipeNumber, UUID receiver, List<Directive> open) {}
      };

  /** Returns what to report about a pipe. Only one DataNode of a cluster reports. */
  Optional<SenderStatus> status(long pipeNumber);

  /**
   * Returns the answers to inspections that the receiver has yet to confirm. Call {@link #status}
   * first.
   */
  List<Frame.Inspected> answers(long pipeNumber);

  /** Takes the directives that a pipe's receiver wants carried out, in place of earlier ones. */
  void direct(long pipeNumber, UUID receiver, List<Directive> open);
}
