package io.sluice.it.http;

import io.sluice.it.ExternalProgram;
import io.sluice.tools.local.ScratchFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A PostgreSQL server that listens only on a socket in its own directory, which is also its home.
 */
@SuppressWarnings("try") // Stopping the server can be interrupted.
final class ScratchPostgres implements AutoCloseable {
  /** PostgreSQL refuses to run as root. */
  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  private final ScratchFolder home = new ScratchFolder("sluice-postgres");
  private final Path programs = ExternalProgram.PG_CTL.path().toRealPath().getParent();

  /** Creates a server whose home has files with the given names and contents. */
  ScratchPostgres(Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(home.path().resolve(file.getKey()), file.getValue());
    }
    if (ROOT) {
      Files.setOwner(
          home.path(),
          home.path()
              .getFileSystem()
              .getUserPrincipalLookupService()
              .lookupPrincipalByName("nobody"));
    }
  }

  void start() throws IOException, InterruptedException {
    run("initdb", "--no-sync", "-E", "UTF8").lines();
    String options = "-c listen_addresses= -k " + home.path();
    run("pg_ctl", "start", "-w", "-o", options, "-l", home.path() + "/log").lines();
  }

  Command execute(String sql) throws IOException, InterruptedException {
    return run("psql", "-XAtq", "-h", home.path().toString(), "-d", "postgres", "-c", sql);
  }

  private Command run(String program, String... arguments)
      throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(ROOT ? List.of("/usr/sbin/runuser", "-u", "nobody", "--") : List.of());
    words.addAll(
        List.of("env", "-C", home.path().toString(), "HOME=" + home.path(), "PGDATA=data"));
    words.add(programs.resolve(program).toString());
    words.addAll(List.of(arguments));
    return Command.run(Map.of(), words.toArray());
  }

  @Override
  public void close() throws IOException, InterruptedException {
    try (home) {
      run("pg_ctl", "stop", "-m", "immediate");
    }
  }
}
