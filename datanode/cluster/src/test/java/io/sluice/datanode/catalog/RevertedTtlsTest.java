package io.sluice.datanode.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DatabaseInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RevertedTtlsTest {
  @TempDir Path folder;

  @Test
  void eachTtlStaysRevertedUntilItChanges() throws IOException {
    Map<String, Long> forever = Map.of("root.p.`a b`", 0L);
    assertThat(startWith(9, 365, forever)).isEmpty();
    assertThat(startWith(5, 30, Map.of())).containsExactly("root.p", "root.p.`a b`");
    assertThat(startWith(6, 30, forever)).containsExactly("root.p");
    assertThat(startWith(7, 365, forever)).isEmpty();
    assertThat(startWith(8, 1, Map.of())).isEmpty();
  }

  private List<String> startWith(long version, long ttlMs, Map<String, Long> rules)
      throws IOException {
    Catalog catalog =
        new Catalog()
            .setVersion(version)
            .setTtlRules(rules)
            .setDatabases(List.of(new DatabaseInfo().setName("root.p").setTtlMs(ttlMs)));
    return new RevertedTtls(folder, () -> catalog).update();
  }
}
