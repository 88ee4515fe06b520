package io.sluice.confignode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.Patience;
import io.sluice.common.credential.PasswordKey;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.User;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("security")
class PasswordResetTest {
  @TempDir Path folder;
  private final List<ConfigNode> nodes = new ArrayList<>();

  private ConfigNode start(String name) throws Exception {
    ConfigNodeOptions options =
        ConfigNodeOptions.initialMember(folder.resolve(name), "edge").withTuning(Tunings.STEADY);
    if (!name.equals("a")) {
      options = options.withSeeds(List.of(nodes.get(0).internal()));
    }
    ConfigNode node = new ConfigNode(options, new SimpleMeterRegistry());
    nodes.add(node);
    node.start();
    return node;
  }

  @AfterEach
  void stop() {
    nodes.forEach(ConfigNode::close);
  }

  private static boolean rootHas(ConfigNode node, String password) {
    User root = node.image().users().users().get(User.ROOT);
    return root != null && root.verifier().accepts(PasswordKey.of(User.ROOT, password));
  }

  @Test
  void theNextStartChangesThePasswordAndNothingElse() throws Exception {
    ConfigNode node = start("a");
    try (TestClient client = new TestClient(node.internal())) {
      assertThat(client.createSink("kept").getCode()).isEqualTo(200);
    }
    ClusterImage before = node.image();
    node.close();

    ResetPasswordCommand.request(folder.resolve("a"), "new pass\u00e9");
    assertThat(folder.resolve("a/password-reset")).content().doesNotContain("new pass");
    ConfigNode restarted = start("a");

    Patience.await().until(() -> !Files.exists(folder.resolve("a/password-reset")));
    assertThat(rootHas(restarted, "new pass\u00e9")).isTrue();
    assertThat(restarted.image())
        .extracting(ClusterImage::identity, ClusterImage::databases, ClusterImage::pipes)
        .containsExactly(before.identity(), before.databases(), before.pipes());
  }

  @Test
  void aFollowerSendsTheRequestToTheLeader() throws Exception {
    ConfigNode first = start("a");
    start("b");
    start("c").close();

    ResetPasswordCommand.request(folder.resolve("c"), "through a follower");
    start("c");

    Patience.await().until(() -> rootHas(first, "through a follower"));
  }

  @Test
  void invalidRequestsChangeNothing() throws Exception {
    start("a");
    assertThatIOException()
        .isThrownBy(() -> ResetPasswordCommand.request(folder.resolve("a"), "secret"))
        .withMessageContaining("is running. Stop the node with ./sluice stop");
    assertThatIOException()
        .isThrownBy(() -> ResetPasswordCommand.request(folder.resolve("a"), ""))
        .withMessageContaining("1 to 256 characters");
    assertThatIOException()
        .isThrownBy(() -> ResetPasswordCommand.request(folder.resolve("typo"), "secret"))
        .withMessageContaining("holds no ConfigNode");
    assertThat(folder.resolve("a/password-reset")).doesNotExist();
    assertThat(folder.resolve("typo")).doesNotExist();
  }
}
