package io.sluice.datanode.http.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.http.HttpFixture;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SqlApiTest extends HttpFixture {
  @BeforeEach
  void addRoute() {
    extraRoutes.add(SqlApi.route(() -> 42));
  }

  private HttpResponse<String> execute(String sql, Object rowLimit) throws Exception {
    return post("/api/v1/sql", "{\"sql\":\"" + sql + "\",\"rowLimit\":" + rowLimit + "}");
  }

  @Test
  void returnsEveryValueAsAString() throws Exception {
    assertThat(
            execute("insert into root.a.d(time, n, t) values (1, 9007199254740993, 'é')", null)
                .body())
        .isEqualTo(
            "{\"columns\":[],\"rows\":[],\"truncated\":false,\"note\":\"\",\"serverTime\":42}");
    execute("insert into root.a.d(time, t) values (2, 'null')", null);

    assertThat(execute("select n, t from root.a.d", null).body())
        .contains("{\"name\":\"Time\",\"type\":\"TIMESTAMP\"}")
        .contains("{\"name\":\"root.a.d.n\",\"type\":\"INT64\"}")
        .contains("[[\"1\",\"9007199254740993\",\"é\"],[\"2\",null,\"null\"]]");
  }

  @Test
  void reportsTruncationOnlyIfRowsAreLeftOut() throws Exception {
    execute("insert into root.a.d(time, v) values (1, true), (2, true), (3, true)", null);

    assertThat(execute("select v from root.a.d", 2).body())
        .contains("[\"2\",\"true\"]],\"truncated\":true");
    assertThat(execute("select v from root.a.d", 3).body())
        .contains("[\"3\",\"true\"]],\"truncated\":false");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/api/v1/sql", "/rest/v1/nonQuery", "/rest/v2/nonQuery"})
  void acceptsSetTimeZoneOnlyIfTheRequestHasThatZone(String path) throws Exception {
    byte[] set = sql("SET TIME_ZONE = 'UTC'");

    assertThat(send("POST", path, set, "Authorization", ROOT, "Time-Zone", "Europe/Berlin").body())
        .contains("\"code\":300", "'Time-Zone: UTC'");
    assertThat(send("POST", path, set, "Authorization", ROOT, "Time-Zone", "Etc/UTC").body())
        .containsAnyOf("\"code\":200", "\"rows\":[]");
  }

  @Test
  void rejectsInvalidRequestsWithAnErrorStatus() throws Exception {
    HttpResponse<String> syntax = execute("select v form root", null);
    assertThat(syntax.statusCode()).isEqualTo(400);
    assertThat(syntax.body()).contains("\"code\":700", "line 1:9");

    assertThat(execute("show databases", 0).body()).contains("rowLimit must be a positive");
  }
}
