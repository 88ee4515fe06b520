package io.sluice.confignode;

import io.sluice.common.config.HostPort;
import io.sluice.common.credential.Verifier;
import io.sluice.common.net.InternalClients;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.thread.Backoff;
import io.sluice.common.thread.Lane;
import io.sluice.confignode.core.metadata.User;
import io.sluice.confignode.thrift.ImageConverter;
import io.sluice.confignode.thrift.UserConverter;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the request of {@link ResetPasswordCommand}: sends the leading ConfigNode the same call
 * as ALTER USER does, and repeats it until the password is set.
 */
final class PasswordReset implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PasswordReset.class);
  private static final int CALL_MS_MAX = 15_000;
  private static final long RETRY_INTERVAL_MS = 200;

  private final PasswordResetFile file;
  private final UserInfo root;
  private final HostPort self;
  private final InternalClients<ConfigNodeService.Client> clients;
  private final Lane lane = Lane.serial("password-reset");

  /**
   * Prepares the reset.
   *
   * @param self this ConfigNode, which leads or names the leader
   */
  PasswordReset(PasswordResetFile file, Verifier verifier, HostPort self, NodeTls tls) {
    this.file = file;
    this.root = UserConverter.credentials(new User(User.ROOT, verifier));
    this.self = self;
    this.clients =
        new InternalClients<>(
            new ConfigNodeService.Client.Factory(), tls, CALL_MS_MAX, CALL_MS_MAX);
  }

  /** Waits up to {@code waitMs} for the reset; after that it continues in the background. */
  void start(long waitMs) throws InterruptedException {
    lane.execute(this::run);
    lane.shutdown();
    if (!lane.awaitTermination(waitMs, TimeUnit.MILLISECONDS)) {
      LOG.warn("The password of root will be reset when a quorum of ConfigNodes is running");
    }
  }

  private void run() {
    try {
      Backoff.endless(RETRY_INTERVAL_MS).await(this::trySetPassword);
      file.delete();
      LOG.warn("The password of root was reset, as requested by ./sluice reset-password");
    } catch (IOException e) {
      LOG.error(
          "The password of root was reset, but the request could not be deleted. Delete it, or the"
              + " next start resets the password again.",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean trySetPassword() {
    try {
      Status answer =
          clients.callIdempotent(ImageConverter.endpoint(self), node -> node.setPassword(root));
      if (answer.isSetLeader()) {
        answer = clients.callIdempotent(answer.getLeader(), node -> node.setPassword(root));
      }
      return answer.getCode() == StatusCode.SUCCESS;
    } catch (TException e) {
      LOG.debug("The password of root is not reset yet", e);
      return false;
    }
  }

  @Override
  public void close() {
    lane.shutdownNow();
    clients.close();
  }
}
