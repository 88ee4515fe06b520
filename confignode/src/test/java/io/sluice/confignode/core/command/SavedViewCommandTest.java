package io.sluice.confignode.core.command;

import static io.sluice.confignode.core.command.Images.after;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.SavedView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SavedViewCommandTest {
  private ClusterImage image = Images.cluster(1);

  private void createUser(String name) {
    image = after(image, new UserCommand.CreateUser(Images.user(name, 1), false));
  }

  private static Command save(String owner, String name, boolean shared, int pathChars) {
    List<String> series = List.of("s".repeat(pathChars));
    return new SavedViewCommand.Save(new SavedView(name, owner, shared, series, Map.of(), 1));
  }

  private void assertRefused(Command command, String text) {
    assertThatThrownBy(() -> command.decide(image, Images.NOW_MS)).hasMessageContaining(text);
  }

  @Test
  void aSharedViewBelongsToItsOwnerAndOutlivesIt() {
    createUser("ann");
    createUser("bob");
    image =
        after(
            image,
            save("ann", "ovens", true, 1),
            save("ann", "ovens", true, 2),
            save("ann", "ovens", false, 3),
            save("bob", "ovens", false, 4));
    var shared = SavedView.Key.of("bob", "ovens", true);
    assertRefused(save("bob", "ovens", true, 5), "Choose another name");
    assertRefused(new SavedViewCommand.Drop(shared, "bob", false), "MAINTAIN");

    image = after(image, new UserCommand.DropUser("ann"));
    assertRefused(save("ann", "late", false, 1), "does not exist");
    createUser("ann");

    assertThat(image.savedViews().values())
        .map(view -> view.owner() + ":" + view.series().get(0))
        .containsExactly(":ss", "bob:ssss");
    assertRefused(save("ann", "ovens", true, 5), "Choose another name");
    assertThat(after(image, new SavedViewCommand.Drop(shared, "root", true)).savedViews())
        .hasSize(1);
  }

  @Test
  void aFullUserCanStillReplaceAView() {
    assertRefused(save("root", "long", false, SavedViewCommand.VIEW_CHARS_MAX), "fewer series");
    for (int i = 0; i < SavedViewCommand.USER_VIEWS_MAX; i++) {
      image = after(image, save("root", "v" + i, i % 2 == 0, 10));
    }

    assertRefused(save("root", "more", false, 10), "Delete one of yours");
    assertThat(after(image, save("root", "v0", true, 20)).savedViews())
        .hasSize(SavedViewCommand.USER_VIEWS_MAX);
  }

  @Test
  void charactersAreLimitedForEachUserAndForAll() {
    for (int user = 0; user < 22; user++) {
      createUser("u" + user);
      for (int view = 0; view < 12; view++) {
        image = after(image, save("u" + user, "v" + view, false, 15_100));
      }
    }
    image = after(image, new SavedViewCommand.Drop(new SavedView.Key("u1", "v0"), "u1", false));
    image = after(image, save("u0", "13th", false, 15_100));

    assertRefused(save("u0", "14th", false, 5_000), "A user can save");
    assertRefused(save("u1", "v0", false, 15_100), "A cluster can store");
  }
}
