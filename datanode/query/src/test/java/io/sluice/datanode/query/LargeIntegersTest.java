package io.sluice.datanode.query;

import io.sluice.common.status.StatusException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Operators, functions and clauses on integers that a DOUBLE would round. 2^53 is 9007199254740992.
 */
class LargeIntegersTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void write() throws StatusException {
    cluster.execute(
        "create aligned timeseries root.p.d(id INT64, neg INT64, gap INT64, x DOUBLE, big INT64, n INT32)");
    cluster.execute(
        "insert into root.p.d(time, id, neg, gap, x) aligned values (1, 9007199254740993, 9007199254740993, 9007199254740993, 9007199254740993)");
    cluster.execute(
        "insert into root.p.d(time, id, neg, big, n) aligned values (2, 9007199254740992, -9007199254740992, 9223372036854775807, 2147483647)");
    cluster.execute(
        "insert into root.p.d(time, id, gap, big, n) aligned values (3, 9007199254740997, 9007199254740997, -9223372036854775808, -2147483648)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '^',
      textBlock =
          """
          id % 10.0, id % 2.5, id / 1 % 10, id / 3 % 10 => 3.0,0.5,3.0,1.0
          -(id + 0) % 10, abs(0 - id) % 10 => -3.0,3.0
          floor(id) % 10, ceil(id) % 10, round(id, 2) % 10, round(id + 10, -1) % 100 => 3.0,3.0,3.0,0.0
          id - x, id = x, id > x, x = 9007199254740993 => 1.0,false,true,true
          id = 9007199254740992.0, id = 9007199254740993.0, id = 9007199254740993.5 => false,true,false
          id >= 9007199254740993.1, id > 9007199254740992.9, id < 9007199254740993.1 => false,true,true
          9007199254740993.1 <= id, id != 9007199254740993.5 => false,true
          id in (9007199254740992, 1.5), id between 0.5 and 9007199254740992.0 => false,false
          case when id > 0 then id else 0.5 end % 10 => 3.0
          case id when 9007199254740992.0 then 'rounded' else 'exact' end => exact
          cast(id + 2 as int64), cast(id as text) => 9007199254740995,9007199254740993
          on_off(id, 'threshold'='9007199254740993'), on_off(id - 1, 'threshold'='9007199254740993') => true,false
          in_range(id, 'lower'='0', 'upper'='9007199254740992') => false
          id / 0, id % 0, -id * 0 => Infinity,NaN,-0.0
          """)
  void operatorsRoundOnlyTheirResult(String query, String expected) {
    cluster.check("select " + query + " from root.p.d where time = 1", expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '^',
      textBlock =
          """
          diff(id), derivative(id) from root.p.d where time < 3 => -1.0,-1.0
          sum(neg), avg(neg) from root.p.d where id > 0 => 1.0,0.5
          sum(big) from root.p.d where id > 0 => -1.0
          var_pop(id), stddev_pop(id) from root.p.d where time < 3 => 0.25,0.5
          var_pop(id) from root.p.d group by ([1, 3), 2ms, 1ms) => 0.25 / 0.0
          max_value(id) - min_value(id), extreme(neg) from root.p.d where id > 0 => 5.0,9007199254740993
          max_by(time, id), min_by(time, id) from root.p.d => 3,2
          count(id) from root.p.d group by variation(id, 0.5) => 1 / 1 / 1
          count(id) from root.p.d group by variation(id, 3) => 2 / 1
          count(id) from root.p.d where id > 0 having first_value(id) % 2 = 1 => 3
          id from root.p.d order by id => 9007199254740992 / 9007199254740993 / 9007199254740997
          gap, n from root.p.d fill(linear) limit 1 offset 1 => 9007199254740995,2147483647
          bottom_k(id, 'k'='1') from root.p.d => 9007199254740992
          equal_size_bucket_agg_sample(id, 'type'='variance') from root.p.d where time < 3 => 0.25
          equal_size_bucket_outlier_sample(id, 'number'='1') from root.p.d => 9007199254740997
          big < 9223372036854775808, big + 1 > big from root.p.d where time = 2 => true,true
          big > -9223372036854775809, big / -1 from root.p.d where time = 3 => true,9.223372036854776E18
          -big from root.p.d => 301: The result of a negation is out of range for INT64
          abs(n) from root.p.d => 301: The result of abs is out of range for INT32
          difference(n) from root.p.d => 301: The result of a difference is out of range for INT32
          """)
  void functionsAndClausesKeepTheLastDigit(String query, String expected) {
    cluster.check("select " + query, expected);
  }
}
