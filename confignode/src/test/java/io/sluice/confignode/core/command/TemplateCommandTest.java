package io.sluice.confignode.core.command;

import static io.sluice.confignode.core.command.Images.after;
import static io.sluice.confignode.core.command.Images.database;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.command.TemplateCommand.CreateTemplate;
import io.sluice.confignode.core.command.TemplateCommand.DropTemplate;
import io.sluice.confignode.core.command.TemplateCommand.ExtendTemplate;
import io.sluice.confignode.core.command.TemplateCommand.RenewPaths;
import io.sluice.confignode.core.command.TemplateCommand.SetTemplate;
import io.sluice.confignode.core.command.TemplateCommand.UnsetTemplate;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Template;
import io.sluice.confignode.core.metadata.Template.Measurement;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TemplateCommandTest {
  private static final Measurement SPEED = new Measurement("speed", 4, 8, 1);
  private static final Measurement GEAR = new Measurement("gear", 1, 2, 1);

  private static final ClusterImage MADE =
      after(
          Images.cluster(2),
          database("root.fleet", 1),
          new CreateTemplate(new Template("truck", true, List.of(SPEED))),
          new CreateTemplate(new Template("car", false, List.of())));

  private static final ClusterImage SET =
      after(MADE, new SetTemplate("truck", "root.fleet.north.a"));

  private static void refused(ClusterImage image, Command command, int code, String text) {
    assertThatExceptionOfType(StatusException.class)
        .isThrownBy(() -> command.decide(image, Images.NOW_MS))
        .withMessage(text)
        .satisfies(refusal -> assertThat(refusal.code()).isEqualTo(code));
  }

  @Test
  void aTemplateGrowsAndKeepsWhatItHas() {
    Measurement other = new Measurement("speed", 1, 2, 1);
    ClusterImage grown = after(SET, new ExtendTemplate("truck", List.of(other, GEAR)));
    assertThat(grown.templates().templates().get("truck"))
        .isEqualTo(new Template("truck", true, List.of(SPEED, GEAR)));
    assertThat(grown.catalogVersion()).isGreaterThan(SET.catalogVersion());
    assertThat(after(grown, new ExtendTemplate("truck", List.of(GEAR))).catalogVersion())
        .as("nothing new")
        .isEqualTo(grown.catalogVersion());
  }

  @Test
  void pathsWithTemplatesAreNeverAboveOneAnother() {
    String there = "Template already exists on root.fleet.north.a";
    for (String path :
        List.of("root.fleet.north.a", "root.fleet.north", "root.fleet", "root.fleet.north.a.b")) {
      refused(SET, new SetTemplate("car", path), 507, there);
    }
    assertThat(after(SET, new SetTemplate("car", "root.fleet.north.ab")).templates().paths())
        .hasSize(2);
    refused(
        SET,
        new SetTemplate("car", "root.fleets.a"),
        500,
        "Database is not set for current seriesPath: [root.fleets.a]");
  }

  @Test
  void onlyWhatIsNowhereSetIsDropped() {
    refused(
        SET,
        new DropTemplate("truck"),
        507,
        "Template [truck] has been set on MTree, cannot be dropped now.");
    ClusterImage dropped =
        after(SET, new UnsetTemplate("truck", "root.fleet.north.a"), new DropTemplate("truck"));
    assertThat(dropped.templates().templates()).containsOnlyKeys("car");
    refused(dropped, new DropTemplate("truck"), 507, "Template truck does not exist");
  }

  @Test
  void aDroppedDatabaseTakesItsPathsWithIt() {
    ClusterImage dropped = after(SET, new DatabaseCommand.DeleteDatabases(List.of("root.fleet")));
    assertThat(dropped.templates().paths()).isEmpty();
    assertThat(dropped.templates().templates()).containsOnlyKeys("car", "truck");
  }

  @Test
  void aPathThatIsRenewedOrSetAgainHasAGenerationOfItsOwn() {
    ClusterImage renewed = after(SET, new RenewPaths(List.of("root.fleet.north.a", "root.gone")));
    ClusterImage again =
        after(
            renewed,
            new UnsetTemplate("truck", "root.fleet.north.a"),
            new SetTemplate("truck", "root.fleet.north.a"));
    assertThat(List.of(SET, renewed, again))
        .extracting(image -> image.templates().paths().get("root.fleet.north.a").generation())
        .doesNotHaveDuplicates();
  }

  @Test
  void whatIsNotThereOrTooMuchIsRefused() {
    refused(SET, new SetTemplate("bus", "root.fleet.south"), 507, "Template bus does not exist");
    refused(SET, new ExtendTemplate("bus", List.of(GEAR)), 507, "Template bus does not exist");
    refused(
        SET,
        new UnsetTemplate("car", "root.fleet.north.a"),
        513,
        "No template on root.fleet.north.a");
    refused(
        SET,
        new CreateTemplate(new Template("truck", false, List.of())),
        507,
        "Duplicated template name: truck");
    List<Measurement> many =
        IntStream.range(0, TemplateCommand.MEASUREMENTS_MAX)
            .mapToObj(i -> new Measurement("s" + i, 1, 2, 1))
            .toList();
    refused(
        SET,
        new ExtendTemplate("truck", many),
        507,
        "Template truck would exceed the limit of 10000 measurements");
  }
}
