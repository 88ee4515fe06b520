package io.sluice.datanode.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rights.Privilege;
import io.sluice.datanode.rpc.LoopbackServer;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpAccessTest extends HttpFixture {
  private static final byte[] LINE = "m v=1".getBytes(UTF_8);

  private int write(String authorization) throws Exception {
    return send("POST", "/write?db=db", LINE, "Authorization", authorization).statusCode();
  }

  @Test
  void acceptsEveryFormOfCredentialsAndFollowsChangesOfTheUser() throws Exception {
    nonQuery("create user ann 'a:b;c'");
    assertThat(write(basic("ann", "a:b;c"))).isEqualTo(204);
    assertThat(write(basic("ann", "a:b;c").replace("Basic ", ""))).isEqualTo(204);
    assertThat(write("Token ann:a:b;c")).isEqualTo(204);
    assertThat(write("Bearer ann:a:b;c")).isEqualTo(204);
    assertThat(send("POST", "/write?db=db&u=ann&p=a%3Ab;c", LINE).statusCode()).isEqualTo(204);

    nonQuery("alter user ann set password 'second'");
    assertThat(write("Token ann:a:b;c")).isEqualTo(401);
    assertThat(write("Token ann:second")).isEqualTo(204);

    nonQuery("drop user ann");
    assertThat(write("Token ann:second")).isEqualTo(401);
  }

  @Test
  void rejectsMissingCredentialsWithoutMakingABrowserCacheAPassword() throws Exception {
    HttpResponse<String> response = send("POST", "/rest/v2/query", sql("show databases"));

    assertThat(response.statusCode()).isEqualTo(401);
    assertThat(response.body()).startsWith("{\"code\":800");
    assertThat(response.headers().firstValue("WWW-Authenticate").orElseThrow()).startsWith("Token");
    assertThat(write("Basic %%%")).isEqualTo(401);
    assertThat(write("Token secret")).isEqualTo(401);
  }

  @Test
  void aLoginThatIsDelayedAfterWrongPasswordsIsWorthARetry() throws Exception {
    int status = 401;
    for (int attempt = 0; attempt < 20 && status == 401; attempt++) {
      status = write("Token root:wrong");
    }
    assertThat(status).isEqualTo(503);
    assertThat(
            send(
                    "POST",
                    "/api/v2/write?bucket=db",
                    new byte[0],
                    "Authorization",
                    "Token root:wrong")
                .statusCode())
        .isEqualTo(429);
  }

  @Test
  void privilegesApply() throws Exception {
    cluster.grant("bob", "root.other.**", Privilege.READ_TIMESERIES);
    authenticator =
        head ->
            cluster.sessions(LoopbackServer.ANYBODY).logIn("bob", "", head.address(), head.zone());

    assertThat(write("")).isEqualTo(403);
    assertThat(nonQuery("insert into root.db.d(time, s) values (1, 1)"))
        .startsWith("{\"code\":803");
    assertThat(cluster.databases).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Origin, http://other.example",
    "Origin, null",
    "Origin, http://127.0.0.1:1",
    "Sec-Fetch-Site, cross-site",
    "Sec-Fetch-Site, same-site"
  })
  void anotherSiteCannotUseTheCredentialsOfABrowser(String header, String value) throws Exception {
    for (String uri : new String[] {"/write?db=db", "/query?q=create+database+db"}) {
      assertThat(send("POST", uri, LINE, "Authorization", ROOT, header, value).statusCode())
          .isEqualTo(403);
    }
    byte[] create = sql("create database root.db");
    assertThat(
            send("POST", "/rest/v2/nonQuery", create, "Authorization", ROOT, header, value)
                .statusCode())
        .isEqualTo(403);
    assertThat(cluster.databases).isEmpty();
  }

  @Test
  void pagesOfThePortItselfCanWrite() throws Exception {
    String origin = "http://127.0.0.1:" + port();
    assertThat(
            send("POST", "/write?db=db", LINE, "Authorization", ROOT, "Origin", origin)
                .statusCode())
        .isEqualTo(204);
  }
}
