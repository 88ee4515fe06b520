package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LastOrderTest {
  private final QueriedCluster cluster = new QueriedCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  private String series(String clauses) {
    return cluster
        .values("select last * from root.p.d " + clauses)
        .replaceAll("root.p.d.(\\w+),\\S+", "$1")
        .replace(" / ", " ");
  }

  @Test
  void sortsNumbersByValueAndBeforeOtherTypes() throws StatusException {
    cluster.execute(
        "insert into root.p.d(time, a, b, c, d, e, f, g, h) values (1, 9.5, 120, -3.0, -20.0, 1.0e10, 'x7', true, 85.0)");

    assertThat(series("order by value")).isEqualTo("d c a h b e g f");
    assertThat(series("order by value desc")).isEqualTo("e b h a c d f g");
    assertThat(series("order by time, VALUE desc limit 2 offset 1")).isEqualTo("b h");
    assertThat(series("order by timeseries desc, value limit 2")).isEqualTo("h g");
    cluster.check("select last a from root.p.d order by value", "root.p.d.a,9.5,DOUBLE");
  }

  @Test
  void comparesLargeIntegersExactly() throws StatusException {
    for (String name : List.of("a", "b", "c")) {
      cluster.execute("create timeseries root.p.d." + name + " with datatype=INT64");
    }
    cluster.execute(
        "insert into root.p.d(time, a, b, c) values (1, 9223372036854775806, 9223372036854775807, 9223372036854775805)");

    assertThat(series("order by value")).isEqualTo("c a b");
  }
}
