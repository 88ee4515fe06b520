package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Databases, series and devices: columns, texts and codes. */
class DatabaseAnswersTest extends ExecutedStatements {
  @Test
  void schemaIsListedAndCounted() throws Exception {
    usersExample();
    assertThat(ask("SHOW TIMESERIES"))
        .isEqualTo(
            """
            |        Timeseries|Alias|    Database|DataType|Encoding|Compression|Tags|Attributes|Deadband|DeadbandParameters|ViewType|
            |root.vehicle.d0.s0| null|root.vehicle|   INT32|     RLE|     SNAPPY|null|      null|    null|              null|    BASE|
            |root.vehicle.d0.s1| null|root.vehicle|    TEXT|   PLAIN|     SNAPPY|null|      null|    null|              null|    BASE|
            |root.vehicle.d1.s2| null|root.vehicle|   FLOAT|     RLE|     SNAPPY|null|      null|    null|              null|    BASE|
            |root.vehicle.d1.s3| null|root.vehicle| BOOLEAN|   PLAIN|     SNAPPY|null|      null|    null|              null|    BASE|
            """);
    assertThat(ask("COUNT TIMESERIES")).isEqualTo("|count(timeseries)|\n|                4|\n");
    assertThat(ask("COUNT TIMESERIES root.nosuch.**"))
        .isEqualTo("|count(timeseries)|\n|                0|\n");
    assertThat(ask("COUNT DEVICES")).isEqualTo("|count(devices)|\n|             2|\n");
    assertThat(ask("SHOW DEVICES"))
        .isEqualTo(
            """
            |         Device|IsAligned|Template|TTL(ms)|
            |root.vehicle.d0|    false|    null|    INF|
            |root.vehicle.d1|    false|    null|    INF|
            """);
    assertThat(ask("SHOW DATABASES"))
        .isEqualTo(
            """
            |    Database| TTL|SchemaReplicationFactor|DataReplicationFactor|TimePartitionInterval|
            |root.vehicle|null|                      1|                    1|            604800000|
            """);
    assertThat(ask("COUNT DATABASES")).isEqualTo("|count|\n|    1|\n");
  }

  @Test
  void aDatabaseIsMadeWithItsTimeToLive() throws Exception {
    run("CREATE DATABASE root.a WITH TTL=86400000, DATA_REPLICATION_FACTOR=1");
    cluster.configNode.olderRelease = true;
    run("create database root.b with ttl=5ms", "ALTER DATABASE root.a WITH TTL=7ms");
    assertThat(ask("SHOW ALL TTL"))
        .isEqualTo(
            """
            |Database|TTL|
            |  root.a|  7|
            |  root.b|  5|
            """);
    cluster.configNode.refusesTtl = true;
    refused(
        "create database root.c with ttl=5ms",
        "301: Database root.c was created, but has no TTL yet; use SET TTL: not now");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CREATE DATABASE root.x WITH TTL=0|701: TTL must be more than 0 ms",
        "CREATE DATABASE root.x WITH TTL=x|701: TTL=x is not a positive integer",
        "CREATE DATABASE root.x WITH DATA_REGION_GROUP_NUM=0|701: DATA_REGION_GROUP_NUM=0 is not a positive integer",
        "ALTER DATABASE root.a WITH TTL=1ms, TIME_PARTITION_INTERVAL=3"
            + "|300: TIME_PARTITION_INTERVAL of a database cannot be altered, only its TTL and DATA_REPLICATION_FACTOR",
        "ALTER DATABASE root.nosuch WITH TTL=1ms|500: Path [root.nosuch] does not exist"
      })
  void attributesThatMeanNothingHereAreRefused(String sql, String answer) throws Exception {
    run("CREATE DATABASE root.a");
    refused(sql, answer);
    assertThat(ask("SHOW ALL TTL").replace(" ", "")).isEqualTo("|Database|TTL|\n|root.a|null|\n");
  }

  @Test
  void attributesOfLaterVersionsAreAccepted() throws Exception {
    run(
        "CREATE DATABASE root.a WITH TTL=5ms, TIME_PARTITION_INTERVAL=2592000000, DATA_REGION_GROUP_NUM=2",
        "ALTER DATABASE root.a WITH SCHEMA_REGION_GROUP_NUM=3");
    assertThat(ask("SHOW ALL TTL").replace(" ", "")).isEqualTo("|Database|TTL|\n|root.a|5|\n");
  }

  @Test
  void aTtlOfADeviceNeedsAnUpgradedCluster() throws Exception {
    run("CREATE DATABASE root.a WITH TTL=5ms");
    cluster.features = new ClusterFeatures(2, List.of());
    refused("SET TTL TO root.a.d 5ms", "300: " + cluster.features.rejection(Feature.TTL_RULES));
    run("SET TTL TO root.a INF");
    assertThat(ask("SHOW ALL TTL")).contains("null");
  }

  @Test
  void detailsOfDatabasesCountTheirRegions() throws Exception {
    run("CREATE DATABASE root.a", "CREATE DATABASE root.b");
    assertThat(ask("SHOW DATABASES DETAILS root.a").replace(" ", ""))
        .isEqualTo(
            "|Database|TTL|SchemaReplicationFactor|DataReplicationFactor|TimePartitionInterval"
                + "|SchemaRegionGroupNum|MinSchemaRegionGroupNum|MaxSchemaRegionGroupNum"
                + "|DataRegionGroupNum|MinDataRegionGroupNum|MaxDataRegionGroupNum|\n"
                + "|root.a|null|1|1|604800000|0|0|0|2|2|2|\n");
  }

  @Test
  void aTimeToLiveIsSetShownAndUnset() throws Exception {
    usersExample();
    run("create database root.ship", "SET TTL TO root.vehicle 3600000");
    assertThat(ask("SHOW ALL TTL"))
        .isEqualTo(
            """
            |    Database|    TTL|
            |   root.ship|   null|
            |root.vehicle|3600000|
            """);
    run("set ttl to root.vehicle 1000ms");
    assertThat(ask("show ttl on root.vehicle, root.nosuch"))
        .isEqualTo(
            """
            |    Database| TTL|
            |root.vehicle|1000|
            """);
    run("UNSET TTL TO root.vehicle");
    assertThat(ask("SHOW TTL ON root.v*"))
        .isEqualTo(
            """
            |    Database| TTL|
            |root.vehicle|null|
            """);
    refused("SET TTL TO root.nosuch 1000ms", "500: Path [root.nosuch] does not exist");
    refused("UNSET TTL TO root.nosuch", "500: Path [root.nosuch] does not exist");
  }

  @Test
  void whatCannotBeMeantDeletesNothingAndSaysSo() throws Exception {
    run("insert into root.del.tick(time,p) values(1,1),(5,2)");
    refused(
        "delete from root.del.tick where time >= 5",
        "508: root.del.tick is a device, not a timeseries. Use root.del.tick.* for its"
            + " timeseries.");
    refused(
        "delete from root.del.*",
        "508: root.del.* is a device, not a timeseries. Use root.del.*.* for its timeseries.");
    refused(
        "delete from root.del.tick.p where time > 5 and time < 2",
        "701: Cannot delete because the time range ends before it begins");
    run("delete from root.del.nothing", "delete from root.del.tick.* where time >= 5");
    assertThat(ask("select p from root.del.tick")).contains("1.0").doesNotContain("2.0");
  }

  @Test
  void flushNamesWhatIsMissing() throws Exception {
    usersExample();
    run("FLUSH root.vehicle");
    refused("FLUSH root.nosuch", "500: storageGroup root.nosuch does not exist");
  }

  @Test
  void flushPassesOverWhatIsDroppedMeanwhile() throws Exception {
    usersExample();
    run("CREATE DATABASE root.gone");
    cluster.databases.get("root.gone").forEach(region -> region.dropped = true);
    run("FLUSH", "FLUSH root.gone, root.vehicle");
    assertThat(cluster.databases.get("root.vehicle"))
        .allSatisfy(region -> assertThat(region.flushes).hasValue(3));
  }
}
