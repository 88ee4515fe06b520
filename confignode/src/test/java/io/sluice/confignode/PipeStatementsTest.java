package io.sluice.confignode;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeReport;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.rpc.Status;
import io.sluice.confignode.core.metadata.Region;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pipe statements over two DataNodes that are fakes behind real Thrift; exact texts. */
@Tag("pipes")
@Tag("essential")
class PipeStatementsTest extends PipeCluster {
  @Test
  void aPipesLifeReachesEveryDataNode() throws Exception {
    ok(client.createPipe("p", "demo"));
    assertThat(shown()).containsExactly(Map.entry("p", PipeStatus.STOP));
    assertThat(one.pipes()).containsExactly(Map.entry("p", PipeStatus.STOP));
    assertThat(two.pipes()).containsExactly(Map.entry("p", PipeStatus.STOP));
    ok(client.call(c -> c.startPipe("p")));
    assertThat(shown()).containsExactly(Map.entry("p", PipeStatus.RUNNING));
    converged();
    ok(client.call(c -> c.stopPipe("p")));
    assertThat(shown()).containsExactly(Map.entry("p", PipeStatus.STOP));
    converged();
    ok(client.call(c -> c.dropPipe("p")));
    assertThat(shown()).isEmpty();
    converged();
    assertThat(two.told)
        .containsSubsequence("CREATE p", "START p", "STOP p", "DROP p")
        .doesNotContain("late");
  }

  @Test
  void aRecreatedPipeHasAHigherNumber() throws Exception {
    ok(client.createPipe("p", "demo"));
    long first = pipe("p").getPipe().getNumber();
    ok(client.call(c -> c.dropPipe("p")));
    ok(client.createPipe("p", "demo"));
    assertThat(pipe("p").getPipe().getNumber()).isGreaterThan(first);
  }

  @Test
  void namesAndStatesAreCheckedWithTheTextsOfThePage() throws Exception {
    refused(client.createSink("demo"), 1106, "PIPESINK [demo] already exists in IoTDB.");
    refused(client.createPipe("p", "nosuch"), 1107, "PIPESINK [nosuch] does not exist");
    ok(client.createPipe("mypipe", "demo"));
    refused(
        client.call(c -> c.dropPipeSink("demo")),
        1106,
        "Can not drop PIPESINK [demo], because PIPE [mypipe] is using it.");
    refused(client.call(c -> c.dropPipeSink("nosuch")), 1106, "PIPESINK [nosuch] does not exist");
    refused(
        client.createPipe("mypipe", "demo"),
        1107,
        "PIPE [mypipe] is STOP, please retry after drop it.");
    ok(client.call(c -> c.startPipe("mypipe")));
    refused(
        client.createPipe("mypipe", "demo"),
        1107,
        "PIPE [mypipe] is RUNNING, please retry after drop it.");
    refused(client.call(c -> c.startPipe("nosuch")), 1107, "PIPE [nosuch] does not exist");
    refused(client.call(c -> c.stopPipe("nosuch")), 1107, "PIPE [nosuch] does not exist");
    refused(client.call(c -> c.dropPipe("nosuch")), 1107, "PIPE [nosuch] does not exist");
    PipesResp missing = client.call(c -> c.getPipes("nosuch"));
    refused(missing.getStatus(), 1107, "PIPE [nosuch] does not exist");
    refused(
        client.call(c -> c.getPipeSinks("nosuch")).getStatus(),
        1106,
        "PIPESINK [nosuch] does not exist");
  }

  @Test
  void startOfARunningAndStopOfAStoppedPipeSucceed() throws Exception {
    ok(client.createPipe("p", "demo"));
    ok(client.call(c -> c.stopPipe("p")));
    ok(client.call(c -> c.startPipe("p")));
    ok(client.call(c -> c.startPipe("p")));
    assertThat(two.told).containsSubsequence("START p", "START p").doesNotContain("STOP p");
    converged();
  }

  @Test
  void statementsOnOnePipeTakeTurnsOnOthersTheyDoNotWaitAndShowNeverDoes() throws Exception {
    ok(client.createPipe("p", "demo"));
    ok(client.createPipe("q", "demo"));
    converged();
    two.hang = new CountDownLatch(1);
    CompletableFuture<Status> start = async(() -> client.call(c -> c.startPipe("p")));
    await().until(() -> !node.image().pipes().procedures().isEmpty());
    CompletableFuture<Status> drop = async(() -> client.call(c -> c.dropPipe("p")));
    assertThat(shown()).hasSize(2);
    assertThat(start).isNotDone();
    assertThat(drop).isNotDone();

    CompletableFuture<Status> other = async(() -> client.call(c -> c.startPipe("q")));
    await().until(() -> node.image().pipes().procedures().size() == 2);
    CountDownLatch hanging = two.hang;
    two.hang = null;
    hanging.countDown();
    ok(start.get());
    ok(drop.get());
    ok(other.get());
    assertThat(shown()).containsExactly(Map.entry("q", PipeStatus.RUNNING));
    converged();
  }

  /** A call that may throw. */
  private interface Work<T> {
    T run() throws Exception;
  }

  private static <T> CompletableFuture<T> async(Work<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Thread thread =
        new Thread(
            () -> {
              try {
                result.complete(work.run());
              } catch (Exception e) {
                result.completeExceptionally(e);
              }
            });
    thread.setDaemon(true);
    thread.start();
    return result;
  }

  @Test
  void healthIsTheWorstThatADataNodeReportsOfARunningPipe() throws Exception {
    ok(client.createPipe("p", "demo"));
    PipeInfo info = pipe("p").getPipe();
    one.reports = List.of(new PipeReport(info.getNumber(), PipeHealth.WARN, "slow"));
    two.reports = List.of(new PipeReport(info.getNumber(), PipeHealth.ERROR, "white list"));
    ok(client.call(c -> c.startPipe("p")));
    await()
        .untilAsserted(
            () -> {
              assertThat(pipe("p").getHealth()).isEqualTo(PipeHealth.ERROR);
              assertThat(pipe("p").getCause()).isEqualTo("white list");
            });
    ok(client.call(c -> c.stopPipe("p")));
    assertThat(pipe("p").getHealth()).isEqualTo(PipeHealth.NORMAL);
  }

  @Test
  void detailsAreAskedFromTheDataNodesNowAndASilentOneIsARow() throws Exception {
    ok(client.call(c -> c.createDatabase(new CreateDatabaseReq("root.a", false))));
    ok(client.createPipe("p", "demo"));
    ok(client.call(c -> c.startPipe("p")));
    List<Region> regions = node.image().databases().liveRegions();
    one.feeds =
        List.of(
            new FeedDetails(
                regions.get(0).uuid().toString(),
                "root.a",
                PipeHealth.NORMAL,
                "",
                new Endpoint("10.0.0.1", 6667),
                true,
                7,
                9,
                1,
                500,
                100));
    two.kill();
    PipeDetailsResp answer = client.call(c -> c.getPipeDetails("p"));
    ok(answer.getStatus());
    assertThat(answer.getPipe().getStatus()).isEqualTo(PipeStatus.RUNNING);
    assertThat(answer.getDetails()).hasSize(2);
    PipeDetail shipped = answer.getDetails().get(0);
    assertThat(shipped.getRegion()).isEqualTo(regions.get(0).id());
    assertThat(shipped.getDataNode().getId()).isEqualTo(1);
    assertThat(shipped.getFeed()).isEqualTo(one.feeds.get(0));
    PipeDetail silent = answer.getDetails().get(1);
    assertThat(silent.getDataNode().getId()).isEqualTo(2);
    assertThat(silent.isSetFeed()).isFalse();
    assertThat(silent.getHealth()).isEqualTo(PipeHealth.WARN);
    assertThat(silent.getMessage()).contains("DataNode 2 does not answer: Connection refused");
    refused(
        client.call(c -> c.getPipeDetails("nosuch")).getStatus(),
        1107,
        "PIPE [nosuch] does not exist");
  }

  @Test
  void showVariablesSaysWhereNodesDiffer() throws Exception {
    one.settings = Map.of("ip_white_list", "10.0.0.0/8", "dn_rpc_port", "6667");
    two.settings = Map.of("ip_white_list", "127.0.0.1/32", "dn_rpc_port", "6668");
    assertThat(client.call(c -> c.getVariables()).getVariables())
        .containsEntry("ip_white_list", "10.0.0.0/8 on DataNode 1; 127.0.0.1/32 on DataNode 2")
        .doesNotContainKey("dn_rpc_port");
  }
}
