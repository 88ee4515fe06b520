package io.sluice.confignode.core.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.sluice.common.config.HostPort;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.time.TimePrecision;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Identity;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Pipe;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CheckedRegistrationTest {
  private static final DataNodeMember NODE =
      new DataNodeMember(1, new HostPort("h", 1), new HostPort("h", 2), new HostPort("h", 3));
  private static final Pipe PIPE =
      new Pipe(1, "p", "s", 0, PipeScope.from(0), false, Pipe.Status.RUNNING, 4);
  private static final ClusterImage IMAGE =
      ClusterImage.EMPTY.replay(
          List.of(
              new MetadataRecord.ClusterFounded(
                  new Identity(new UUID(1, 2), "edge", 10, 0, TimePrecision.MILLISECOND)),
              new MetadataRecord.DataNodeSet(NODE),
              new MetadataRecord.PipeSet(PIPE)));

  private static List<MetadataRecord> register(long catalog, long pipeTable, long stored)
      throws StatusException {
    return new CheckedRegistration(
            new NodeCommand.RegisterDataNode("edge", Optional.empty(), NODE),
            catalog,
            pipeTable,
            stored)
        .decide(IMAGE, 0);
  }

  @Test
  void aNodeThatIsNotAheadChangesNothing() throws Exception {
    assertThat(register(IMAGE.catalogVersion(), 4, 4)).isEmpty();
    assertThat(register(0, -1, -1)).isEmpty();
  }

  @Test
  void aNodeThatHasReceivedNewerMetadataIsRejected() {
    assertThatExceptionOfType(StatusException.class)
        .isThrownBy(() -> register(IMAGE.catalogVersion() + 1, 4, 4))
        .withMessageContainingAll("is older than", "metadata-versions");
    assertThatExceptionOfType(StatusException.class)
        .isThrownBy(() -> register(IMAGE.catalogVersion(), 5, 5));
  }

  @Test
  void acceptedOlderMetadataSupersedesTheNodesPipeTable() throws Exception {
    ClusterImage after = IMAGE.replay(register(0, 0, 9));

    assertThat(after.pipes().version()).isEqualTo(10);
    assertThat(after.pipes().nextPipeNumber()).isEqualTo(10);
    assertThat(after.pipes().pipes().values()).containsExactly(PIPE.with(PIPE.status(), 10));
    assertThat(after.catalogVersion()).isEqualTo(IMAGE.catalogVersion());
    assertThat(after.nodes()).isEqualTo(IMAGE.nodes());
  }
}
