package io.sluice.it.containers;

import io.sluice.it.Build;
import io.sluice.it.ExternalProgram;
import io.sluice.tools.local.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.testcontainers.containers.GenericContainer;

/** A repository with a new key, made and followed as the manual describes. */
final class AptRepository implements AutoCloseable {
  private static final String PAGE = "operate/repository.md";

  /** Starts what the timers of apt start on a new day. */
  static final String DAILY_UPGRADE =
      "rm -f /var/lib/apt/periodic/* /var/log/unattended-upgrades/*; systemctl start apt-daily.service apt-daily-upgrade.service";

  private final Path directory;

  AptRepository(Path directory) throws IOException {
    ExternalProgram.assumeInstalled(ExternalProgram.APT_FTPARCHIVE, ExternalProgram.GPG);
    this.directory = directory;
    run("mkdir -m 700 keys; mkdir -m 755 packages");
    run(Build.codeBlock(PAGE, "gpg --quick").replace("gpg", "gpg --batch --passphrase ''"));
  }

  /** Runs commands in the parent of the directory {@code packages}, with access to the key. */
  String run(String script) throws IOException {
    return Programs.run(
        "bash",
        "-ec",
        "cd \"$0\"; export GNUPGHOME=$PWD/keys SOURCE=$1\n" + script,
        directory.toString(),
        Build.root().toString());
  }

  /** Offers this build to the suite canary. */
  String release() throws IOException {
    return release(Build.root().resolve("docker/target"));
  }

  String release(Path built) throws IOException {
    return run("\"$SOURCE\"/docker/release.sh packages 'Sluice packages' --built '" + built + "'");
  }

  /** Offers version 9.9.9 to the suite canary. */
  void releaseNext() throws IOException {
    NextRelease.write(directory.resolve("next"));
    release(directory.resolve("next"));
  }

  void publish(String suite, String version) throws IOException {
    run("\"$SOURCE\"/docker/publish.sh packages 'Sluice packages' " + suite + " " + version);
  }

  /** Returns the version of this build. */
  static String version() throws IOException {
    return Files.readString(Build.root().resolve("docker/target/dist/VERSION")).split(" ", -1)[0];
  }

  /** Lets a container read the repository at /srv/sluice. */
  void mountIn(GenericContainer<?> container) {
    Machine.mount(container, directory.resolve("packages"), "/srv/sluice");
  }

  void addTo(Machine machine, String url, String suite) throws IOException, InterruptedException {
    machine.copy(directory.resolve("packages/sluice.gpg"), "/root");
    machine.follow(
        PAGE,
        "sluice.sources",
        Map.of("https://packages.example.com/sluice", url, "stable", suite));
  }

  static void enableUnattendedUpgrades(Machine machine) throws IOException, InterruptedException {
    machine.follow(PAGE, "60sluice", Map.of());
  }

  /** Returns the logs of the upgrade. */
  static String runDailyUpgrade(Machine machine) throws IOException, InterruptedException {
    return machine.run(DAILY_UPGRADE + "; cat /var/log/unattended-upgrades/*");
  }

  @Override
  public void close() throws IOException {
    run("gpgconf --kill gpg-agent");
  }
}
