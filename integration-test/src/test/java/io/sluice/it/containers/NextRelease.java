package io.sluice.it.containers;

import io.sluice.it.Build;
import io.sluice.tools.local.Programs;
import java.io.IOException;
import java.nio.file.Path;

/** Makes version 9.9.9 from this build. Only its version and its configuration files differ. */
final class NextRelease {
  private NextRelease() {}

  /** Writes the files that a build leaves in {@code docker/target}. */
  static void write(Path directory) throws IOException {
    Programs.run(
        "bash",
        "-ec",
        """
        mkdir -p "$1"; cd "$1"
        cp -r "$0"/{cloud,opcua,sluice-libraries_*.deb} .
        : >sluice-9.9.9.tar.gz
        dpkg-deb --raw-extract "$0"/sluice_*.deb next
        sed -i 's/^Version: .*/Version: 9.9.9/' next/DEBIAN/control
        echo '# new' | tee -a next/etc/sluice/*.properties
        echo '9.9.9 (next)' >next/usr/lib/sluice/installed/VERSION
        (cd next/usr/lib/sluice/installed; sed -i "/  VERSION$/c$(sha256sum VERSION)" SHA256SUMS)
        dpkg-deb -Znone --root-owner-group --build next sluice_9.9.9_all.deb
        rm -r next
        """,
        Build.root().resolve("docker/target").toString(),
        directory.toString());
  }
}
