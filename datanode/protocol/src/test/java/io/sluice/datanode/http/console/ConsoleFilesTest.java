package io.sluice.datanode.http.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.http.HttpFixture;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConsoleFilesTest extends HttpFixture {
  @BeforeEach
  void addRoutes() {
    extraRoutes.addAll(ConsoleFiles.routes());
  }

  private HttpResponse<String> get(String path, String... headers) throws Exception {
    return send("GET", path, new byte[0], headers);
  }

  @Test
  void servesThePageAndTheChartLibraryWithAStrictPolicy() throws Exception {
    assertThat(get("/").headers().firstValue("Location")).contains("console/");
    HttpResponse<String> page = get("/console/");
    assertThat(page.body()).contains("<title>Sluice</title>");
    assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
        .contains("default-src 'none'", "frame-ancestors 'none'")
        .doesNotContain("unsafe");
    assertThat(get("/console/lib/uplot.js").body()).contains("uPlot as default");
    assertThat(get("/console/lib/uplot.css").body()).contains(".uplot");
  }

  @Test
  void sendsAFileOnlyIfTheBrowserHasAnotherVersion() throws Exception {
    String tag = get("/console/main.js").headers().firstValue("ETag").orElseThrow();

    assertThat(get("/console/main.js", "If-None-Match", tag).statusCode()).isEqualTo(304);
    assertThat(get("/console/ui/dom.js", "If-None-Match", tag).statusCode()).isEqualTo(200);
  }

  @Test
  void servesNothingElse() throws Exception {
    for (String path :
        List.of("missing.js", "ui", "ui/", "../version.properties", "%2e%2e/console/main.js")) {
      assertThat(get("/console/" + path).statusCode()).as(path).isEqualTo(404);
    }
  }
}
