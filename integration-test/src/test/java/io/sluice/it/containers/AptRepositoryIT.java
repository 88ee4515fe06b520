package io.sluice.it.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that build a release and publish it. */
@NeedsEngine
@Tag("fleet")
class AptRepositoryIT {
  @TempDir Path directory;
  private AptRepository repository;

  @BeforeEach
  void createKey() throws IOException {
    repository = new AptRepository(directory);
  }

  @AfterEach
  void close() throws IOException {
    if (repository != null) {
      repository.close();
    }
  }

  @Test
  void oneCommandInstallsWhatTheSuiteOffersAndOnlyWithItsSignature() throws Exception {
    repository.release();
    String version = AptRepository.version();
    repository.run(
        "cd packages/releases/*; gpgv --keyring ../../sluice.gpg SHA256SUMS.asc SHA256SUMS");
    try (var machine = new Machine(TestImage.tools(), repository::mountIn)) {
      repository.addTo(machine, "file:/srv/sluice", "stable");
      assertThat(machine.run("apt-cache policy sluice")).isEmpty();

      repository.publish("stable", version);
      assertThat(machine.run("apt-get update 2>&1")).doesNotContain("W: ", "N: ", "E: ");
      machine.run("apt-get install -y sluice; sluice start; sluice cli -e 'SHOW VERSION'");

      repository.run("sed -i 's/^Label: .*/Label: Other/' packages/dists/stable/InRelease");
      assertThat(machine.run("rm -r /var/lib/apt/lists/*; apt-get update 2>&1 || true"))
          .contains("BADSIG");
    }
  }

  @Test
  void aPublishedVersionAndTheKeyCannotChange() throws Exception {
    repository.release();
    String published = repository.run("cat packages/dists/*/InRelease; ls -A packages/releases");
    NextRelease.write(directory.resolve("next"));
    repository.run("echo >>next/sluice-libraries_*.deb");

    assertThatThrownBy(() -> repository.release(directory.resolve("next")))
        .hasMessageContainingAll("sluice-libraries_", "Raise its version");
    repository.run(
        """
        cd next; dpkg-deb -R opcua/*.deb older; rm opcua/*.deb; cp ../packages/releases/*/sluice-libraries* .
        sed -i 's/^Version: .*/Version: 1.0/' older/DEBIAN/control; dpkg-deb -Znone --build older opcua
        """);
    assertThatThrownBy(() -> repository.release(directory.resolve("next")))
        .hasMessageContaining("sluice-opcua_1.0_all.deb has a lower version");
    repository.run("truncate -s 1M next/cloud/*.deb");
    assertThatThrownBy(() -> repository.release(directory.resolve("next")))
        .hasMessageContaining("is damaged");
    assertThatThrownBy(() -> repository.publish("stable", "9.9.9"))
        .hasMessageContaining("there is no release 9.9.9");
    repository.run("gpg --batch --passphrase '' --quick-generate-key Another ed25519 sign never");
    assertThatThrownBy(
            () -> repository.run("\"$SOURCE\"/docker/publish.sh packages Another canary none"))
        .hasMessageContaining("the edges trust the key");
    assertThat(repository.run("cat packages/dists/*/InRelease; ls -A packages/releases"))
        .isEqualTo(published);

    repository.run("cp next/sluice_9.9.9_all.deb packages/releases/*/");
    repository.publish("stable", AptRepository.version());
    assertThat(repository.run("cat packages/dists/stable/main/binary-all/Packages"))
        .contains("Package: sluice-opcua")
        .doesNotContain("9.9.9");
  }

  /** The second release would be refused if one byte differed. */
  @Test
  @Tag("containers-long")
  void twoBuildsOfACommitAreEqual() throws Exception {
    repository.run(
        """
        git clone -q "$SOURCE" checkout
        checkout/docker/release.sh packages 'Sluice packages'
        umask 077
        TZ=Asia/Kolkata LC_ALL=C checkout/docker/release.sh packages 'Sluice packages'
        """);
    assertThat(repository.run("cd packages/releases/*; sha256sum --check SHA256SUMS"))
        .hasLineCount(5);
  }
}
