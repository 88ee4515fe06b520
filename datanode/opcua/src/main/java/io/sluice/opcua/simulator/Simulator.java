package io.sluice.opcua.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.opcua.ApplicationCertificate;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.eclipse.milo.opcua.sdk.server.EndpointConfig;
import org.eclipse.milo.opcua.sdk.server.OpcUaServer;
import org.eclipse.milo.opcua.sdk.server.OpcUaServerConfig;
import org.eclipse.milo.opcua.stack.core.security.DefaultCertificateManager;
import org.eclipse.milo.opcua.stack.core.security.SecurityPolicy;
import org.eclipse.milo.opcua.stack.core.types.builtin.LocalizedText;
import org.eclipse.milo.opcua.stack.core.types.enumerated.MessageSecurityMode;
import org.eclipse.milo.opcua.stack.transport.server.tcp.OpcTcpServerTransport;
import org.eclipse.milo.opcua.stack.transport.server.tcp.OpcTcpServerTransportConfig;

/**
 * {@code ./sluice opcua simulate PORT}: serves the lines of standard input until it ends. The
 * server listens on 127.0.0.1, requires encryption, and admits every client without a login.
 */
public final class Simulator {
  private static final String HOST = "127.0.0.1";

  private Simulator() {}

  public static void main(String[] arguments) throws InterruptedException {
    if (arguments.length != 1 || !arguments[0].matches("[1-9]\\d{0,4}")) {
      System.err.println("usage: sluice opcua simulate PORT");
      System.exit(2);
    }
    try {
      run(Integer.parseInt(arguments[0]));
      System.exit(0);
    } catch (IOException | ExecutionException | IllegalArgumentException e) {
      System.err.println("sluice: " + e.getMessage());
      System.exit(1);
    }
  }

  private static void run(int port) throws IOException, ExecutionException, InterruptedException {
    ApplicationCertificate own = ApplicationCertificate.generate("Sluice simulator");
    EndpointConfig.Builder endpoint =
        EndpointConfig.newBuilder()
            .setBindAddress(HOST)
            .setHostname(HOST)
            .setBindPort(port)
            .setCertificate(own.certificate())
            .addTokenPolicies(OpcUaServerConfig.USER_TOKEN_POLICY_ANONYMOUS);
    var server =
        new OpcUaServer(
            OpcUaServerConfig.builder()
                .setApplicationName(LocalizedText.english("Sluice simulator"))
                .setApplicationUri(own.uri())
                .setCertificateManager(
                    new DefaultCertificateManager(own.group((chain, uri, hosts) -> {})))
                .setEndpoints(
                    Set.of(
                        endpoint
                            .setSecurityPolicy(SecurityPolicy.Basic256Sha256)
                            .setSecurityMode(MessageSecurityMode.SignAndEncrypt)
                            .build()))
                .build(),
            profile -> new OpcTcpServerTransport(OpcTcpServerTransportConfig.newBuilder().build()));
    var machines = new Machines(server);
    machines.startup();
    server.startup().get();
    System.out.println("url = opc.tcp://" + HOST + ":" + port);
    System.out.println(
        "server_certificate = " + ApplicationCertificate.fingerprint(own.certificate()));
    new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().forEach(machines::apply);
  }
}
