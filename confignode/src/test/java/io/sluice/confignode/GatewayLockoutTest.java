package io.sluice.confignode;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.PipeSink;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SinkOptions;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class GatewayLockoutTest {
  private static final ClusterImage GATEWAY =
      ClusterImage.EMPTY.replay(
          List.of(
              sink(Map.of("free_delivered", "true")),
              pipe("root.**"),
              database("root.site1"),
              sender(false)));
  private static final MetadataRecord TTL =
      new MetadataRecord.DatabaseTtlSet("root.site1", 86_400_000, "");

  private static MetadataRecord sink(Map<String, String> attributes) {
    SinkOptions options = SinkOptions.NONE.withLink(new LinkAttributes(attributes));
    return new MetadataRecord.PipeSinkSet(
        new PipeSink("cloud", PipeSink.TYPE, "127.0.0.1", 6667, 0, options));
  }

  private static MetadataRecord pipe(String pattern) {
    var selection =
        new PipeSelection(List.of(PathPattern.parse(pattern)), PipeSelection.ALL.times());
    var scope = new PipeScope(selection, PathPrefix.NONE, false);
    return new MetadataRecord.PipeSet(
        new Pipe(1, "to_cloud", "cloud", 0, scope, false, Pipe.Status.RUNNING, 1));
  }

  private static MetadataRecord database(String name) {
    return new MetadataRecord.DatabaseSet(new Database(name, 1, 1, List.of(), 0));
  }

  private static MetadataRecord sender(boolean retired) {
    return new MetadataRecord.SenderSet(
        new Sender(
            new Sender.Profile(new UUID(0, 1), "site1", "upload", 1, 0, "", 30),
            new Sender.Peer("10.0.0.1", "site1", "", "0.6.0"),
            Pipe.Status.RUNNING,
            Sender.State.SILENT,
            "",
            new Sender.Activity(0, 0, 0, null),
            retired));
  }

  private static List<String> after(MetadataRecord... changes) {
    return GatewayLockout.of(GATEWAY.replay(List.of(changes)));
  }

  @Test
  void namesEachDatabaseUntilItHasATtl() {
    assertThat(after())
        .singleElement()
        .asString()
        .contains("TTL for root.site1", "ALTER PIPESINK cloud (free_delivered='false')")
        .hasSizeLessThan(250);
    assertThat(after(TTL)).isEmpty();
    assertThat(after(new MetadataRecord.TtlRuleSet("root.site1.line.**", 86_400_000L))).isEmpty();
    assertThat(after(TTL, database("root.site2"))).singleElement().asString().contains("site2");
  }

  @Test
  void passesIfTheUpgradeChangesNothing() {
    assertThat(after(sender(true))).as("no sender").isEmpty();
    assertThat(after(sink(Map.of("free_delivered", "false")))).as("decided").isEmpty();
    assertThat(after(sink(Map.of()))).as("has never freed").isEmpty();
    assertThat(after(pipe("root.other.**"))).as("not sent").isEmpty();
  }
}
