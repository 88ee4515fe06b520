package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.rights.Account;
import io.sluice.datanode.rights.CatalogRights;
import io.sluice.datanode.task.BackgroundTasks.Work;
import io.sluice.datanode.task.TaskResult;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskOwnersTest {
  private final FakeCluster cluster = new FakeCluster();

  private void execute(String sql) throws StatusException {
    cluster.executor().execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  @Test
  void aTaskEndsWithItsUserAlthoughTheNameIsUsedAgain() throws Exception {
    execute("CREATE USER ann 'secret'");
    Account ann = Account.of(CatalogRights.user(cluster.catalog(), "ann").orElseThrow());
    List<String> steps = new ArrayList<>();
    Work work =
        progress -> {
          progress.report("first");
          execute("DROP USER ann");
          execute("CREATE USER ann 'secret'");
          progress.report("second");
          return new TaskResult(List.of(), List.of());
        };
    Work bound = new TaskOwners(new CatalogRights(cluster::catalog)).bind(ann, work);

    assertThatThrownBy(() -> bound.run(steps::add)).hasMessageContaining("user ann was dropped");
    assertThat(steps).containsExactly("first");
  }
}
