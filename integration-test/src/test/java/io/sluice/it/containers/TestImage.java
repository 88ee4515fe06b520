package io.sluice.it.containers;

import io.sluice.it.Build;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The images that the tests use: one of this build, and one with tools for network faults. */
final class TestImage {
  private static final String TAG = "sluice:under-test";
  private static final String TOOLS = "sluice-base";
  private static final long BUILD_MINUTES_MAX = 15;

  private TestImage() {}

  /** The image of this build; built on first use, which takes a minute. */
  static String name() {
    return Made.NAME;
  }

  /** An image with iptables and tc. */
  static String tools() {
    return Made.TOOLS_NAME;
  }

  /** An image with systemd and unattended-upgrades; built on first use, which takes a minute. */
  static String withSystemd() {
    return run(
        "docker/base-image.sh", "sluice-systemd", "systemd,systemd-sysv,dbus,unattended-upgrades");
  }

  /** Built once per test process; unchanged layers come from the engine's cache. */
  private static final class Made {
    static final String TOOLS_NAME = run("docker/base-image.sh", TOOLS);
    static final String NAME = run("docker/image.sh", TAG);
  }

  /** One build at a time on this machine, since test classes run in parallel. */
  private static String run(String script, String image, String... arguments) {
    var command = new ArrayList<>(List.of(Build.root().resolve(script).toString(), image));
    command.addAll(List.of(arguments));
    Path root = Build.root();
    try (FileChannel lock =
            FileChannel.open(
                root.resolve("docker/target/image.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        FileLock ignored = lock.lock()) {
      Process process =
          new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true).start();
      process.getOutputStream().close();
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!process.waitFor(BUILD_MINUTES_MAX, TimeUnit.MINUTES) || process.exitValue() != 0) {
        process.destroyForcibly();
        throw new IllegalStateException(script + " made no " + image + ":\n" + said);
      }
      return image;
    } catch (IOException e) {
      throw new IllegalStateException(script + " cannot be run", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while " + script + " ran", e);
    }
  }
}
