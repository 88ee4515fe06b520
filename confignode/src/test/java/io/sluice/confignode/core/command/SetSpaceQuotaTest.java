package io.sluice.confignode.core.command;

import static io.sluice.confignode.core.command.Images.after;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.SpaceQuota;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SetSpaceQuotaTest {
  private static final long NONE = Long.MAX_VALUE;
  private static final List<String> A = List.of("root.a");

  private final ClusterImage cluster = after(Images.cluster(1), Images.database("root.a", 1));

  @Test
  void omittedLimitsAreKeptAndAQuotaWithoutLimitsIsRemoved() {
    ClusterImage limited =
        after(cluster, new SetSpaceQuota(A, 3, 5, 0), new SetSpaceQuota(A, 0, 7, 0));
    assertThat(limited.quotas()).containsEntry("root.a", new SpaceQuota(3, 7, NONE));
    assertThat(limited.catalogVersion()).isGreaterThan(cluster.catalogVersion());
    assertThat(after(limited, new SetSpaceQuota(A, NONE, NONE, 0)).quotas()).isEmpty();
  }

  @Test
  void rejectsPathsThatCannotBeDatabases() {
    assertThatThrownBy(() -> new SetSpaceQuota(List.of("root.a.d"), 1, 0, 0).decide(cluster, 0))
        .hasMessageContaining("Set the quota on root.a instead");
    assertThatThrownBy(() -> new SetSpaceQuota(List.of("root"), 1, 0, 0).decide(cluster, 0))
        .hasMessageContaining("not a legal database name");
  }

  @Test
  void limitsTheNumberOfQuotas() {
    List<String> many =
        IntStream.range(0, SetSpaceQuota.QUOTAS_MAX).mapToObj(i -> "root.db" + i).toList();
    ClusterImage full = after(cluster, new SetSpaceQuota(many, 1, 0, 0));
    assertThatThrownBy(() -> new SetSpaceQuota(A, 1, 0, 0).decide(full, 0))
        .hasMessageContaining("At most 1000");
  }
}
