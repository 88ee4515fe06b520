package io.sluice.cli.server;

import io.sluice.common.net.LocalAddresses;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the password of root for a node that runs on this machine, if the caller may read it. */
public final class LocalPassword {
  /** The launcher passes these two properties to every node, in this order. */
  private static final Pattern HOME = Pattern.compile(" -Dsluice\\.home=(.+?) -Dsluice\\.logs=");

  private static final int FILE_BYTES_MAX = 1_024;

  private LocalPassword() {}

  /**
   * Returns the generated password of the node at an address, or else {@code SLUICE_ROOT_PASSWORD}.
   * Neither is ever returned for another machine.
   */
  public static Optional<String> find(String host, int port, Map<String, String> environment) {
    InetAddress address;
    try {
      address = InetAddress.getByName(host);
    } catch (UnknownHostException reportedByTheConnection) {
      return Optional.empty();
    }
    if (!LocalAddresses.contains(address)) {
      return Optional.empty();
    }
    try (Stream<ProcessHandle> processes = ProcessHandle.allProcesses()) {
      return processes
          .flatMap(process -> generatedBy(process, address, port).stream())
          .findFirst()
          .or(() -> Optional.ofNullable(environment.get("SLUICE_ROOT_PASSWORD")))
          .filter(password -> !password.isEmpty());
    }
  }

  private static Optional<String> generatedBy(
      ProcessHandle process, InetAddress address, int port) {
    ProcessHandle.Info info = process.info();
    Matcher home = HOME.matcher(info.commandLine().orElse(""));
    if (!home.find()) {
      return Optional.empty();
    }
    // Any account can start a process that names the directory of another one, or links to it.
    try (DirectoryStream<Path> opened = Files.newDirectoryStream(Path.of(home.group(1), "run"))) {
      if (!(opened instanceof SecureDirectoryStream<Path> run) || !belongsTo(run, info)) {
        return Optional.empty();
      }
      String[] served = read(run, "client-address").split(" ", -1);
      if (served.length != 3
          || !served[0].equals(Long.toString(process.pid()))
          || !served[2].equals(Integer.toString(port))) {
        return Optional.empty();
      }
      InetAddress listening = InetAddress.getByName(served[1]);
      return listening.isAnyLocalAddress() || listening.equals(address)
          ? Optional.of(read(run, "root-password"))
          : Optional.empty();
    } catch (IOException unreadableOrNotGenerated) {
      return Optional.empty();
    }
  }

  /** A process has no user name if its ID has no account, as often in a container. */
  private static boolean belongsTo(SecureDirectoryStream<Path> run, ProcessHandle.Info process)
      throws IOException {
    String owner = run.getFileAttributeView(PosixFileAttributeView.class).getOwner().getName();
    return process.user().map(owner::equals).orElseGet(() -> owner.matches("[0-9]+"));
  }

  private static String read(SecureDirectoryStream<Path> run, String name) throws IOException {
    Set<OpenOption> options = Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
    try (InputStream in = Channels.newInputStream(run.newByteChannel(Path.of(name), options))) {
      return new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.UTF_8).strip();
    }
  }
}
