package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sluice.it.Build;
import io.sluice.tools.proxy.ProxyNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code ./sluice storm} with seeds on which version 0.2.0 fails, and with one for the
 * features added since. Each test also checks that the history still has the steps for which its
 * seed was chosen; if a change to the drawing of steps removes them, choose another seed. The
 * command runs as a separate process, since it needs its own version of the client library's
 * dependencies.
 */
@Tag("pipes")
class StormIT {
  private static final long RUN_MINUTES_MAX = 10;
  private static final String SMALL = "--standalone --points=0 --writers=0 ";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path folder;

  @Test
  void aNodeRestartsAfterEveryKindOfLastWrite() throws Exception {
    String history = storm(SMALL + "--seed=36 --steps=0 --kills=11 --mix=kill-after-write");

    assertThat(history).contains("long preallocated tail; then kill -9");
  }

  @Test
  void deletedPointsDoNotReturnThroughAReplacedPipe() throws Exception {
    String history =
        storm(
            SMALL
                + "--seed=727 --steps=25 --kills=0 --mix=recreate-series,replace-pipe,await-pipe");

    assertThat(history)
        .containsSubsequence(
            "wait", "DROP PIPE", "time >= 1000000000138) WITH SyncDelOp=true", "DELETE TIMESERIES");
  }

  @Test
  void pointsThatExpireDuringAnOutageReachTheCloud() throws Exception {
    assumeTrue(ProxyNetwork.missing().isEmpty(), ProxyNetwork.missing());

    String history =
        storm(
            SMALL
                + "--seed=3653 --steps=14 --kills=0 --mix=ttl,stop-pipe,edit-cloud,pause,partition");

    assertThat(history).containsPattern("cut the network.*\\n(.*\\n){1,4}.* SET TTL");
  }

  @Test
  void clustersUnderLoadSeeNewDatabasesAtEveryNodeAndSurviveKills() throws Exception {
    String history =
        storm(
            "--seed=244 --steps=30 --kills=3 --points=300000 --writers=2 --mix=recreate-database,read");

    assertThat(history)
        .containsPattern("DELETE DATABASE.*\\n.* write .*\\n.* DELETE FROM root\\.\\*");
  }

  @Test
  void onlySelectedPointsAndTagsArriveBelowEachPrefix() throws Exception {
    String history =
        storm(
            SMALL
                + "--seed=320 --steps=22 --kills=0"
                + " --mix=select,prefix,alter-pipe,tags,move-sink,delete,edit-cloud");

    assertThat(history)
        .containsSubsequence(
            "FROM (select s3, s4 from root.db0.** where time <",
            "prefix='root.site1'",
            "REPAIR PIPE",
            "SyncProperties=true, prefix='root.fleet.site2'",
            "UPSERT TAGS",
            "ALTER PIPESINK",
            "ALTER PIPE storm FROM (select * from");
  }

  @Test
  void loadedPointsAndDeviceTtlsSurviveARestore() throws Exception {
    String history =
        storm(
            "--standalone --points=0 --writers=2 --seed=5 --steps=30 --kills=0"
                + " --mix=load,device-ttl,restore,delete,ttl,recreate-series");

    assertThat(history)
        .containsSubsequence("SET TTL TO root.db0.plain1 ", "with LOAD", "back up the edge");
  }

  @Test
  void summariesEqualTheirQueryAfterLateRowsAndKills() throws Exception {
    String history =
        storm("--standalone --points=0 --writers=0 --seed=213 --steps=6 --kills=0 --mix=summarize");

    assertThat(history)
        .containsSubsequence("CREATE CQ", "kill -9 [edge standalone]", "equals its query");
  }

  /** Runs a storm that must find nothing, and returns its output. */
  private static String storm(String options) throws Exception {
    Path said = Files.createTempFile(folder, "storm", ".txt");
    List<String> words = new ArrayList<>();
    words.addAll(List.of(Build.root().resolve("sluice").toString(), "storm", "--folder=" + folder));
    words.addAll(List.of(options.split(" ")));
    ProcessBuilder command = new ProcessBuilder(words);
    command.environment().putAll(Build.environment());
    command.redirectErrorStream(true);
    command.redirectOutput(said.toFile());
    Process storm = command.start();
    try {
      boolean ended = storm.waitFor(RUN_MINUTES_MAX, TimeUnit.MINUTES);
      String report = Files.readString(said);
      assertThat(ended).as("ended in time:%n%s", report).isTrue();
      assertThat(storm.exitValue()).as("%s", report).isZero();
      assertThat(report).contains("nothing lost, nothing doubled");
      return report;
    } finally {
      storm.descendants().forEach(ProcessHandle::destroyForcibly);
      storm.destroyForcibly();
    }
  }
}
