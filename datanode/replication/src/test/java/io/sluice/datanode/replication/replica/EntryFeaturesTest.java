package io.sluice.datanode.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.FormatPage;
import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.Route;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.defer.Deferral;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

class EntryFeaturesTest {
  @Test
  void eachTypeWaitsForItsDocumentedLevel() throws IOException {
    FormatPage page = FormatPage.read("log-entry.md");
    assertThat(FormatPage.typesOf(LogEntry.class))
        .allSatisfy(
            type ->
                assertThat(
                        page.kinds().stream()
                            .filter(kind -> kind.name().equals(type.getSimpleName()))
                            .mapToInt(FormatPage.Kind::version)
                            .min())
                    .hasValue(
                        EntryFeatures.ofType(type)
                            .map(Feature::level)
                            .orElse(FeatureLevels.OF_0_1_0)));
  }

  @Test
  void aWrappedEntryWaitsForItsOwnLevel() {
    var entry =
        new LogEntry.Restricted(
            List.of(PathPattern.parse("root.x.d.s")),
            new LogEntry.SetDataType(
                new TypeChange("root.x.d", Writes.spec("s", TSDataType.DOUBLE), Route.HERE)));
    var cluster = new ClusterFeatures(Feature.RESTRICTED_ENTRIES.level(), List.of());
    assertThat(EntryFeatures.rejection(entry, cluster))
        .contains(
            new ApplyResult.Unavailable(
                StatusCode.UNSUPPORTED, cluster.rejection(Feature.TYPE_CHANGES)));
    assertThat(EntryFeatures.rejection(entry, ClusterFeatures.ALL)).isEmpty();
  }

  @Test
  void onlyADeferralWithUnconfirmedChangesetsWaitsForLevel6() {
    var cluster = new ClusterFeatures(5, List.of());
    var confirmed = new LogEntry.ChangeDeferrals(1, new Deferral.Defer(9, 9, 9, List.of(), false));
    var unconfirmed =
        new LogEntry.ChangeDeferrals(1, new Deferral.Defer(9, 9, 8, List.of(), false));
    assertThat(EntryFeatures.rejection(confirmed, cluster)).isEmpty();
    assertThat(EntryFeatures.rejection(unconfirmed, cluster)).isPresent();
    assertThat(EntryFeatures.rejection(unconfirmed, ClusterFeatures.ALL)).isEmpty();
  }

  @Test
  void noNewVariantInheritsTheLevelOfItsEntry() {
    assertThat(
            Stream.of(Deferral.class, PropertyChange.class)
                .flatMap(FormatPage::typesOf)
                .map(Class::getSimpleName))
        .as("Give a new variant its feature in EntryFeatures.ofContent, then list it here")
        .containsOnly(
            "Defer",
            "Resume",
            "AddSlice",
            "SetSequel",
            "DeferHistory",
            "Divide",
            "Rename",
            "SetValues",
            "Drop",
            "AddTags",
            "AddAttributes",
            "Upsert");
  }
}
