package io.sluice.sim;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.PipeProcedure;
import io.sluice.confignode.core.metadata.PipesImage;
import java.util.ArrayList;
import java.util.List;

/** Deliberate flaws of the ConfigNodes; the simulation must detect each. */
enum SimFlaw {
  NONE,
  /** Ignores procedures that an earlier leader left unfinished. */
  LEFT_IS_LEFT {
    @Override
    ClusterImage seenBy(SimConfigNode leader, ClusterImage image) {
      List<MetadataRecord> gone = new ArrayList<>();
      for (PipeProcedure procedure : image.pipes().procedures().values()) {
        gone.add(new MetadataRecord.ProcedureGone(procedure.id()));
      }
      return image.replay(gone);
    }
  },
  /** Undoes operations that DataNodes may know of without raising the table's version. */
  UNDOING_RAISES_NO_VERSION {
    private static MetadataRecord asBefore(PipesImage pipes, Pipe pipe) {
      Pipe known = pipes.pipes().get(pipe.number());
      boolean same = known != null && known.status() == pipe.status();
      return new MetadataRecord.PipeSet(same ? known : pipe);
    }

    @Override
    List<MetadataRecord> recorded(ClusterImage image, List<MetadataRecord> records) {
      List<MetadataRecord> same = new ArrayList<>();
      for (MetadataRecord record : records) {
        same.add(
            record instanceof MetadataRecord.PipeSet set
                ? asBefore(image.pipes(), set.pipe())
                : record);
      }
      return same;
    }
  },
  /** Records success although the statement had no effect. */
  EVERY_END_IS_GOOD {
    @Override
    boolean succeeded(boolean truly) {
      return true;
    }
  };

  ClusterImage seenBy(SimConfigNode leader, ClusterImage image) {
    return image;
  }

  List<MetadataRecord> recorded(ClusterImage image, List<MetadataRecord> records) {
    return records;
  }

  boolean succeeded(boolean truly) {
    return truly;
  }
}
