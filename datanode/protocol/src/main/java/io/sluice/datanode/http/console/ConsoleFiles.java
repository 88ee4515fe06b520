package io.sluice.datanode.http.console;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/** Serves the console's files from the class path. It keeps none of them in memory. */
public final class ConsoleFiles {
  private static final String PREFIX = "/console/";
  private static final String OWN_FILES = "/io/sluice/datanode/console/";
  private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

  private static final Map<String, String> LIBRARIES =
      Map.of("lib/uplot.js", UPLOT + "uPlot.esm.js", "lib/uplot.css", UPLOT + "uPlot.min.css");

  /** The only dot is that of the extension, so a name cannot leave the directory. */
  private static final Pattern FILE = Pattern.compile("(?:[a-z]+/)?[a-z-]+\\.(html|css|js|svg)");

  private static final Map<String, String> CONTENT_TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  /** Allows only the node's own files, and forbids every API that turns a string into markup. */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types 'none'";

  private ConsoleFiles() {}

  /** Returns the routes of the files, and those that redirect to them. */
  public static List<Route> routes() {
    return List.of(
        redirect("/"), redirect("/console"), Route.ofLoginPage(PREFIX + "*", ConsoleFiles::serve));
  }

  /** The location is relative, so that it also works below a path of a reverse proxy. */
  private static Route redirect(String path) {
    return Route.anonymous(
        HttpMethod.GET,
        path,
        request ->
            Response.empty(HttpResponseStatus.FOUND).with(HttpHeaderNames.LOCATION, "console/"));
  }

  private static Response serve(Request request) throws HttpException {
    String path = request.head().path().substring(PREFIX.length());
    Matcher file = FILE.matcher(path.isEmpty() ? "index.html" : path);
    if (!file.matches()) {
      throw notFound();
    }
    byte[] content = read(LIBRARIES.getOrDefault(file.group(), OWN_FILES + file.group()));
    String tag = entityTag(content);
    Response response =
        request.head().headers().get(HttpHeaderNames.IF_NONE_MATCH, "").contains(tag)
            ? Response.empty(HttpResponseStatus.NOT_MODIFIED)
            : Response.of(HttpResponseStatus.OK, CONTENT_TYPES.get(file.group(1)), content);
    return response
        .with(HttpHeaderNames.ETAG, tag)
        .with(HttpHeaderNames.CACHE_CONTROL, "no-cache")
        .with(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY)
        .with("Referrer-Policy", "same-origin")
        .with("Cross-Origin-Resource-Policy", "same-origin");
  }

  private static byte[] read(String resource) throws HttpException {
    try (InputStream in = ConsoleFiles.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw notFound();
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String entityTag(byte[] content) {
    CRC32 checksum = new CRC32();
    checksum.update(content);
    return "\"" + content.length + "-" + Long.toHexString(checksum.getValue()) + "\"";
  }

  private static HttpException notFound() {
    return new HttpException(
        HttpResponseStatus.NOT_FOUND,
        StatusCode.UNSUPPORTED,
        "The console has no such file. Open " + PREFIX + " instead.");
  }
}
