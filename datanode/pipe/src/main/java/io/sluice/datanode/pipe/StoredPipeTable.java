package io.sluice.datanode.pipe;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeTable;
import io.sluice.datanode.pipe.core.KnownPipe;
import io.sluice.datanode.pipe.core.KnownPipes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's copy of the pipe table between the start of the process and the start of the pipes.
 * The copy may be older or newer than the ConfigNodes' table, or missing.
 */
public final class StoredPipeTable {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private final PipeTableFile file;
  private final DroppedPipes dropped;
  private final KnownPipes<PipeInfo> known;

  /**
   * Reads the copy.
   *
   * @param directory the pipe service's
   * @throws IOException if the file is corrupt
   */
  public StoredPipeTable(Path directory) throws IOException {
    this.file = new PipeTableFile(directory.resolve("pipes"));
    this.dropped = new DroppedPipes(directory.resolve("dropped"));
    this.known =
        file.read()
            .map(table -> KnownPipes.of(table.getVersion(), PipeConverter.known(table)))
            .orElseGet(KnownPipes::none);
  }

  /** Returns the highest version of the table or of any pipe in it; -1 if there is no copy. */
  public long highestVersion() {
    return known.pipes().values().stream()
        .mapToLong(KnownPipe::changedAt)
        .reduce(known.version(), Math::max);
  }

  /**
   * Brings the copy up to the ConfigNodes' table, so that no pipe resumes that was stopped or
   * dropped while this node was down. If the disk fails, the next heartbeat brings the table again.
   */
  public void update(PipeTable current) {
    Optional<KnownPipes.Taken<PipeInfo>> taken =
        known.replace(current.getVersion(), PipeConverter.known(current));
    if (taken.isEmpty()) {
      return;
    }
    try {
      for (KnownPipes.Order<PipeInfo> order : taken.get().orders()) {
        if (order.state() == KnownPipe.State.DROPPED) {
          dropped.add(order.pipe().what());
        }
      }
      file.write(PipeConverter.table(withoutNewPipes(taken.get().table())));
    } catch (IOException e) {
      LOG.warn(
          "Cannot write the pipe table; resuming from the old copy: {}", FileTrouble.textOf(e));
    }
  }

  /**
   * A new pipe needs a baseline, which cannot be recorded before the regions are open. The copy
   * therefore keeps its version, and the ConfigNode sends the table after the first heartbeat.
   */
  private KnownPipes<PipeInfo> withoutNewPipes(KnownPipes<PipeInfo> table) {
    List<KnownPipe<PipeInfo>> old =
        table.pipes().values().stream()
            .filter(pipe -> known.pipes().containsKey(pipe.number()))
            .toList();
    return old.size() == table.pipes().size() ? table : KnownPipes.of(known.version(), old);
  }
}
