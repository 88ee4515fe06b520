package io.sluice.datanode.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.datanode.loopback.FakeRegionsNode;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.task.TaskInfo;
import io.sluice.datanode.task.TaskResult;
import java.nio.file.Path;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two DataNodes: what runs on one is seen, read and stopped through the other. */
@Tag("replicas")
@Tag("essential")
class ClusterTasksTest {
  @TempDir Path folder;
  private InProcessCluster<FakeRegionsNode> cluster;
  private FakeRegionsNode there;
  private ClusterTasks seenHere;

  @BeforeEach
  void open() throws Exception {
    cluster = InProcessCluster.start(folder, 2, FakeRegionsNode.factory());
    FakeRegionsNode here = cluster.nodes.get(0);
    there = cluster.nodes.get(1);
    here.catalog.refresh();
    seenHere = new ClusterTasks(here.id, here.catalog, here.routes, here.tasks);
  }

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  private static TsBlock block(int... values) {
    TsBlockBuilder builder = new TsBlockBuilder(List.of(TSDataType.INT32));
    for (int value : values) {
      builder.getTimeColumnBuilder().writeLong(0);
      builder.getColumnBuilder(0).writeInt(value);
      builder.declarePosition();
    }
    return builder.build();
  }

  @Test
  void whatAnotherNodesTaskFound() throws Exception {
    TaskResult found =
        new TaskResult(
            List.of(new TaskResult.Column("Region", TSDataType.INT32)),
            List.of(block(1, 2), block(3)));
    int task = there.tasks.start("a", "root", "VERIFY PIPE p", progress -> found);
    there.tasks.await(task);
    assertThat(seenHere.list())
        .singleElement()
        .satisfies(
            info -> {
              assertThat(info.statement()).isEqualTo("VERIFY PIPE p");
              assertThat(info.state()).isEqualTo(TaskInfo.State.FINISHED);
            });
    TaskResult read = seenHere.result(task);
    assertThat(read.columns()).isEqualTo(found.columns());
    assertThat(read.blocks())
        .extracting(block -> block.getColumn(0).getInt(block.getPositionCount() - 1))
        .containsExactly(2, 3);
  }

  @Test
  void anotherNodesTaskIsStopped() throws Exception {
    int task =
        there.tasks.start(
            "a",
            "root",
            "SCRUB REGIONS",
            progress -> {
              while (true) {
                progress.report("going on");
                Thread.onSpinWait();
              }
            });
    seenHere.stop(task);
    assertThatThrownBy(() -> there.tasks.await(task)).hasMessageContaining("was stopped");
    assertThatThrownBy(() -> seenHere.result(task)).hasMessageContaining("was stopped");
    assertThatThrownBy(() -> seenHere.result(990_001)).hasMessage("Task 990001 does not exist");
  }
}
