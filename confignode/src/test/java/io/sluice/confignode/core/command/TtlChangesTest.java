package io.sluice.confignode.core.command;

import static io.sluice.confignode.core.command.Images.after;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.feature.Feature;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.confignode.core.command.DatabaseCommand.SetTtl;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.format.SnapshotBytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TtlChangesTest {
  private static final ClusterImage OLDER = after(Images.cluster(1), create("root.a"));
  private static final ClusterImage IMAGE =
      OLDER.replay(List.of(new MetadataRecord.FeatureLevelSet(3)));

  private static Command create(String name) {
    return new DatabaseCommand.CreateDatabase(
        name, false, 1, List.of(1), Map.of(), List.of(new UUID(7, name.hashCode())));
  }

  private static DatabaseTtl ttl(ClusterImage image, String database) {
    return image.databases().ttlOf(image.databases().databases().get(database));
  }

  @Test
  void aPatternSetsTheTtlOfItsPresentAndFutureDatabases() {
    ClusterImage set =
        after(IMAGE, new SetTtl("root.**", 9), new SetTtl("root.**", 5), create("root.b"));
    assertThat(ttl(set, "root.a").databaseMs()).isEqualTo(5);
    assertThat(ttl(set, "root.b").databaseMs()).isEqualTo(5);

    ClusterImage unset = after(set, new SetTtl("root.**", 0), create("root.c"));
    assertThat(unset.databases().databases().values()).allMatch(one -> one.ttlMs() == 0);
  }

  /** Each history ends with the TTL of root.x.y. */
  @ParameterizedTest
  @CsvSource({
    "root.x.y=9 root.**=5, 9",
    "root.x.y=5 root.**=9, 5",
    "root.**=9 root.x.y=9 root.**=5, 9",
    "root.x.y=9 root.**=9 root.**=5, 9",
    "root.x.y=9 root.*.y=5, 9",
    "root.x.**=9 root.**=5, 9",
    "root.*.y=9 root.**=5, 9",
    "root.**=9 root.x.**=5, 5",
    "root.*.y=9 root.*.y=5, 5",
    "root.**=9 root.x.y=5, 5",
    "root.x.y=9 root.x.y=0 root.**=5, 5",
    "root.x.y=9 root.**=0, 0"
  })
  void aPatternReplacesOnlyTheTtlOfTheSameOrAWiderPath(String history, long ttlMs)
      throws IOException {
    ClusterImage image = upgraded(after(IMAGE, create("root.x.y")));
    for (String step : history.split(" ", -1)) {
      String[] parts = step.split("=", 2);
      image = after(image, new SetTtl(parts[0], Long.parseLong(parts[1])));
      image = SnapshotBytes.read(SnapshotBytes.of(image), "snapshot");
    }
    assertThat(ttl(image, "root.x.y").databaseMs()).isEqualTo(ttlMs);
  }

  @Test
  void aTtlOfAnEarlierVersionIsTheDatabasesOwnUnlessARuleHasItsLength() {
    ClusterImage old =
        after(IMAGE, create("root.b"), new SetTtl("root.**", 7), new SetTtl("root.a", 9));
    assertThat(old.databases().databases().values()).allMatch(one -> one.ttlSource().isEmpty());

    ClusterImage set = after(upgraded(old), new SetTtl("root.**", 9), new SetTtl("root.**", 5));

    assertThat(ttl(set, "root.a").databaseMs()).isEqualTo(9);
    assertThat(ttl(set, "root.b").databaseMs()).isEqualTo(5);
  }

  private static ClusterImage upgraded(ClusterImage image) {
    return image.replay(List.of(new MetadataRecord.FeatureLevelSet(Feature.TTL_SOURCES.level())));
  }

  @Test
  void theInfOfADatabaseOutlastsAWiderTtlButNotItsOwn() {
    ClusterImage kept =
        after(IMAGE, new SetTtl("root.a", DatabaseTtl.INF), new SetTtl("root.**", 5));
    assertThat(ttl(kept, "root.a").ofDevice("root.a")).isEqualTo(DatabaseTtl.FOREVER);
    assertThat(ttl(kept, "root.a").ofDevice("root.a.d")).isEqualTo(DatabaseTtl.FOREVER);
    assertThat(ttl(after(kept, new SetTtl("root.a", 7)), "root.a").longestMs()).isEqualTo(7);
  }

  @Test
  void anInfAboveADatabaseOutlastsAWiderTtl() {
    ClusterImage kept =
        after(
            IMAGE,
            create("root.x.y"),
            new SetTtl("root.x.**", DatabaseTtl.INF),
            new SetTtl("root.**", 5));
    assertThat(ttl(kept, "root.x.y").ofDevice("root.x.y.d")).isEqualTo(DatabaseTtl.FOREVER);
    assertThat(ttl(kept, "root.a").databaseMs()).isEqualTo(5);
    assertThat(ttl(after(kept, new SetTtl("root.x.**", 7)), "root.x.y").longestMs()).isEqualTo(7);
  }

  @Test
  void anInfOnThePathOfALaterDatabaseCoversItsDevices() {
    ClusterImage kept =
        after(
            IMAGE,
            new SetTtl("root.**", 5),
            new SetTtl("root.x.y", DatabaseTtl.INF),
            create("root.x.y"));
    assertThat(ttl(kept, "root.x.y").ofDevice("root.x.y.d")).isEqualTo(DatabaseTtl.FOREVER);
  }

  @Test
  void rulesSurviveASnapshotAndGoWithTheirDatabase() throws IOException {
    ClusterImage set =
        after(IMAGE, new SetTtl("root.a.d", 5), new SetTtl("root.ab.x.**", DatabaseTtl.INF));
    assertThat(SnapshotBytes.read(SnapshotBytes.of(set), "snapshot")).isEqualTo(set);
    ClusterImage dropped = after(set, new DatabaseCommand.DeleteDatabases(List.of("root.a")));
    assertThat(dropped.databases().ttlRules()).isEqualTo(Map.of("root.ab.x.**", 0L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"root.nosuch", "root.a.*", "root.*.d.**"})
  void aPathThatIsNeitherDatabaseNorRuleIsRejected(String path) {
    assertThatThrownBy(() -> new SetTtl(path, 5).decide(IMAGE, 0))
        .hasMessageStartingWith("Path [" + path + "] does not exist");
  }

  @Test
  void anOlderClusterGetsNoRule() {
    assertThat(after(OLDER, new SetTtl("root.**", 5)).databases().ttlRules()).isEmpty();
  }

  @Test
  void theNumberOfRulesIsLimited() throws Exception {
    ClusterImage full =
        IMAGE.replay(
            IntStream.range(0, TtlChanges.RULES_MAX)
                .<MetadataRecord>mapToObj(i -> new MetadataRecord.TtlRuleSet("root.a.d" + i, 5))
                .toList());
    assertThat(new SetTtl("root.a.d0", 6).decide(full, 0)).hasSize(1);
    assertThatThrownBy(() -> new SetTtl("root.a.e", 5).decide(full, 0))
        .hasMessageContaining("1000 TTL rules");
  }
}
