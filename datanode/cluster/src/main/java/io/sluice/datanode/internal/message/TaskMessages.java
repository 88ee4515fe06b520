package io.sluice.datanode.internal.message;

import io.sluice.common.rpc.BackgroundTask;
import io.sluice.common.rpc.BackgroundTasksResp;
import io.sluice.common.rpc.TaskColumn;
import io.sluice.common.rpc.TaskResultResp;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.datanode.result.BlockBytes;
import io.sluice.datanode.task.TaskInfo;
import io.sluice.datanode.task.TaskResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.TsBlockSerde;

/** Background tasks as DataNodes tell of them to each other. Pure. */
public final class TaskMessages {
  private TaskMessages() {}

  public static BackgroundTasksResp toWire(List<TaskInfo> tasks) {
    return new BackgroundTasksResp(RegionMessages.OK)
        .setTasks(tasks.stream().map(TaskMessages::toWire).toList());
  }

  private static BackgroundTask toWire(TaskInfo task) {
    return new BackgroundTask(
        task.id(),
        task.user(),
        task.statement(),
        task.state().name(),
        task.startedAtMs(),
        task.endedAtMs(),
        task.progress());
  }

  public static List<TaskInfo> fromWire(BackgroundTasksResp answer) throws StatusException {
    RemoteFailure.check(answer.getStatus());
    return answer.getTasks().stream().map(TaskMessages::fromWire).toList();
  }

  private static TaskInfo fromWire(BackgroundTask task) {
    return new TaskInfo(
        task.getId(),
        task.getUser(),
        task.getStatement(),
        TaskInfo.State.valueOf(task.getState()),
        task.getStartedAtMs(),
        task.getEndedAtMs(),
        task.getProgress());
  }

  /**
   * @param block its number; nothing is behind the last
   */
  public static TaskResultResp toWire(TaskResult result, int block) {
    TaskResultResp answer =
        new TaskResultResp(RegionMessages.OK)
            .setColumns(
                result.columns().stream()
                    .map(column -> new TaskColumn(column.name(), column.type().serialize()))
                    .toList());
    if (block < result.blocks().size()) {
      try {
        answer.setBlock(BlockBytes.of(result.blocks().get(block)));
      } catch (IOException e) {
        throw new UncheckedIOException(e); // it is written to memory
      }
    }
    return answer;
  }

  public static List<TaskResult.Column> columns(TaskResultResp answer) {
    return answer.getColumns().stream()
        .map(
            column ->
                new TaskResult.Column(column.getName(), TSDataType.deserialize(column.getType())))
        .toList();
  }

  public static TsBlock block(TaskResultResp answer) {
    return new TsBlockSerde().deserialize(ByteBuffer.wrap(answer.getBlock()));
  }
}
