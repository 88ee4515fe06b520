package io.sluice.datanode.http.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.datanode.http.HttpFixture;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CookieLoginsTest extends HttpFixture {
  private static final byte[] NOTHING = {};
  private static final String TOKEN = "X-CSRF-Token";

  private final AtomicLong nowMs = new AtomicLong();

  private record Login(String token, String setCookie) {
    String cookie() {
      return setCookie.substring(0, setCookie.indexOf(';'));
    }
  }

  @BeforeEach
  void acceptCookies() {
    CookieLogins logins = new CookieLogins(sessions, nowMs::get);
    authenticator = logins;
    extraRoutes.addAll(logins.routes());
  }

  private Login logIn(String authorization) throws Exception {
    HttpResponse<String> answer =
        send("POST", "/api/v1/login", NOTHING, "Authorization", authorization);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return new Login(
        new ObjectMapper().readTree(answer.body()).path("csrfToken").asText(),
        answer.headers().firstValue("Set-Cookie").orElseThrow());
  }

  private int status(String... headers) throws Exception {
    return send("POST", "/rest/v2/query", sql("show version"), headers).statusCode();
  }

  private int status(Login login) throws Exception {
    return status(TOKEN, login.token(), "Cookie", "other=1; " + login.cookie());
  }

  @Test
  void aRequestNeedsBothTheCookieAndTheTokenOfOneLogin() throws Exception {
    Login login = logIn(ROOT);
    Login other = logIn(ROOT);

    assertThat(login.setCookie()).containsIgnoringCase("HttpOnly").contains("SameSite=Strict");
    assertThat(status("Cookie", login.cookie())).isEqualTo(401);
    assertThat(status(TOKEN, login.token())).isEqualTo(401);
    assertThat(status(TOKEN, login.token(), "Cookie", other.cookie())).isEqualTo(401);
    assertThat(status(TOKEN, login.token(), "Cookie", login.cookie() + "z")).isEqualTo(401);
    assertThat(status(TOKEN, login.token(), "Cookie", login.cookie(), "Origin", "http://other"))
        .isEqualTo(403);
    assertThat(status(login)).isEqualTo(200);
  }

  @Test
  void aLoginNeedsTheRightPassword() throws Exception {
    String wrong = basic("root", "wrong");
    assertThat(send("POST", "/api/v1/login", NOTHING, "Authorization", wrong).statusCode())
        .isEqualTo(401);

    Login login = logIn(ROOT);
    String[] headers = {"Authorization", wrong, TOKEN, login.token(), "Cookie", login.cookie()};
    assertThat(send("POST", "/api/v1/login", NOTHING, headers).statusCode()).isEqualTo(400);
  }

  @Test
  void loggingOutEndsOnlyThatLogin() throws Exception {
    Login login = logIn(ROOT);
    Login other = logIn(ROOT);

    HttpResponse<String> answer = send("POST", "/api/v1/logout", NOTHING, TOKEN, login.token());

    assertThat(answer.headers().firstValue("Set-Cookie").orElseThrow()).contains("Max-Age=0");
    assertThat(status(login)).isEqualTo(401);
    assertThat(status(other)).isEqualTo(200);
  }

  @Test
  void aChangedPasswordEndsTheLoginWithoutDelayingTheNext() throws Exception {
    nonQuery("create user ann 'first:password'");
    Login login = logIn(basic("ann", "first:password"));
    assertThat(status(login)).isEqualTo(200);

    nonQuery("alter user ann set password 'second-password'");

    for (int request = 0; request < 5; request++) {
      assertThat(status(login)).isEqualTo(401);
    }
    assertThat(status(logIn(basic("ann", "second-password")))).isEqualTo(200);
  }

  @Test
  void aLoginChangesNoPasswordWithoutTheCurrentOne() throws Exception {
    nonQuery("create user ann 'first:password'");
    String ann = basic("ann", "first:password");
    byte[] change = sql("/* hidden */ alter user ann set password 'second-password'");

    for (Login login : new Login[] {logIn(ann), logIn(ROOT)}) {
      HttpResponse<String> answer =
          send("POST", "/rest/v2/nonQuery", change, TOKEN, login.token(), "Cookie", login.cookie());
      assertThat(answer.body()).contains("803", "current password");
      assertThat(status(login)).isEqualTo(200);
    }
    assertThat(status("Authorization", ann)).isEqualTo(200);

    send("POST", "/rest/v2/nonQuery", change, "Authorization", ann);
    assertThat(status("Authorization", basic("ann", "second-password"))).isEqualTo(200);
  }

  @Test
  void anIdleLoginExpires() throws Exception {
    Login used = logIn(ROOT);
    Login idle = logIn(ROOT);
    nowMs.addAndGet(LoginStore.IDLE_MS_MAX);
    assertThat(status(used)).isEqualTo(200);

    nowMs.incrementAndGet();

    assertThat(status(idle)).isEqualTo(401);
    assertThat(status(used)).isEqualTo(200);
  }

  @Test
  void tooManyLoginsEndTheOldestOfTheSameUser() throws Exception {
    nonQuery("create user ann 'first-password'");
    Login ann = logIn(basic("ann", "first-password"));
    Login oldest = logIn(ROOT);
    nowMs.incrementAndGet();
    Login second = logIn(ROOT);
    for (int count = 2; count <= LoginStore.LOGINS_PER_USER_MAX; count++) {
      logIn(ROOT);
    }

    assertThat(status(oldest)).isEqualTo(401);
    assertThat(status(second)).isEqualTo(200);
    assertThat(status(ann)).isEqualTo(200);
  }

  @Test
  void aUserWithAColonLogsInByRepeatingTheName() throws Exception {
    nonQuery("create user `jo:hn` 'a:password'");
    String authorization = basic("jo:hn", "a:password");

    assertThat(status("Authorization", authorization, "Sluice-User", "jo%3Ahn")).isEqualTo(200);
    assertThat(status("Authorization", authorization, "Sluice-User", "root")).isEqualTo(401);
    assertThat(status("Authorization", authorization, "Sluice-User", "%")).isEqualTo(401);
  }
}
