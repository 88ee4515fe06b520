package io.sluice.confignode.core.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.StoredPatterns;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.SinkOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class AlterPipeTest {
  private ClusterImage image =
      ClusterImage.EMPTY.replay(
          List.of(
              new MetadataRecord.PipeSet(
                  new Pipe(1, "p", "s", 0, PipeScope.from(0), false, Pipe.Status.RUNNING, 1))));

  private static Command begin(long startTimeMs) {
    return new PipeCommand.Begin(
        new PipeRequest.Alter("p", PipeSelection.from(startTimeMs)), new TreeSet<>());
  }

  private Pipe alter(long startTimeMs, boolean everyNodeTold) throws StatusException {
    long procedure = image.pipes().nextProcedureId();
    image = image.replay(begin(startTimeMs).decide(image, 0));
    image = image.replay(new PipeCommand.End(procedure, everyNodeTold).decide(image, 0));
    return image.pipes().pipe("p").orElseThrow();
  }

  @Test
  void theChangeStaysIfANodeWasNotToldAndRepeatingItAddsNoRevision() throws StatusException {
    PipeScope altered = PipeScope.from(0).alteredTo(PipeSelection.from(5));
    assertThat(alter(5, false).scope()).isEqualTo(altered);
    Pipe repeated = alter(5, true);
    assertThat(repeated.scope()).isEqualTo(altered);
    assertThat(repeated.status()).isEqualTo(Pipe.Status.RUNNING);
    assertThat(begin(5).requiredFeature()).contains(Feature.PIPE_SCOPES);
  }

  @Test
  void theNumberOfChangesIsLimited() throws StatusException {
    for (int change = 1; change <= 100; change++) {
      alter(change, true);
    }
    assertThatThrownBy(() -> alter(101, true))
        .hasMessageContaining("100 times, which is the limit");
  }

  @Test
  void aPipeGetsItsGapSeriesOnceAllNodesAreUpgraded() throws StatusException {
    var named = new PipeSelection(List.of(PathPattern.parse("root.a.**.kw")), TimeRange.ALL);
    Command alter = new PipeCommand.Begin(new PipeRequest.Alter("p", named), new TreeSet<>());
    image = image.replay(alter.decide(image, 0));
    image = image.replay(new PipeCommand.End(1, true).decide(image, 0));
    Pipe before = image.pipes().pipe("p").orElseThrow();
    assertThat(before.scope().selection()).isEqualTo(named);
    assertThat(new WidenSelections().decide(image, 0)).isEmpty();

    image =
        image.replay(List.of(new MetadataRecord.FeatureLevelSet(Feature.SELECTED_GAPS.level())));
    image = image.replay(new WidenSelections().decide(image, 0));

    Pipe after = image.pipes().pipe("p").orElseThrow();
    assertThat(after.scope()).isEqualTo(before.scope().alteredTo(named.withGaps()));
    assertThat(after.changedAt()).isGreaterThan(before.changedAt());
    assertThat(new WidenSelections().decide(image, 0)).isEmpty();
    assertThat(image.replay(alter.decide(image, 0)).pipes().pipe("p").orElseThrow().scope())
        .isEqualTo(after.scope());
  }

  private void apply(Command command) throws StatusException {
    image = image.replay(command.decide(image, 0));
  }

  private static SinkOptions.Change managing(String selection) {
    return new SinkOptions.Change(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        new LinkAttributes(Map.of("managed_selection", selection)));
  }

  @Test
  void aPipeGetsNamesInBackquotesWithinTheManagedSelection() throws StatusException {
    apply(new PipeSinkCommand.CreatePipeSink("s", "IoTDB", "host", 1, managing("root.a.pump*.**")));
    var stored =
        new PipeSelection(
            StoredPatterns.read(List.of("root.a.pump*.kw", "root.a.fan*.kw")), TimeRange.ALL);
    apply(new PipeCommand.Begin(new PipeRequest.Alter("p", stored), new TreeSet<>()));
    apply(new PipeCommand.End(1, true));
    image = image.replay(List.of(new MetadataRecord.FeatureLevelSet(Feature.QUOTED_NAMES.level())));
    apply(new WidenSelections());

    PipeScope limited = image.pipes().pipe("p").orElseThrow().scope();
    assertThat(limited.selection().series().matches("root.a.`fan 2`.kw")).isTrue();
    assertThat(limited.selection().series().matches("root.a.`pump 2`.kw")).isFalse();
    assertThat(limited.selection().series().matches("root.a.`pump 2`.@online")).isFalse();
    assertThat(limited.selectionOf(1)).isEqualTo(stored);
    assertThat(stored.includesSeriesOf(limited.selection(), "root.a")).isFalse();
    assertThat(new WidenSelections().decide(image, 0)).isEmpty();

    apply(new PipeSinkCommand.AlterPipeSink("s", managing("root.a.pump*.**")));
    apply(new WidenSelections());
    PipeScope widened = image.pipes().pipe("p").orElseThrow().scope();
    assertThat(widened.selection().series().matches("root.a.`pump 2`.kw")).isTrue();
    assertThat(widened.revision()).isEqualTo(3);
    assertThat(image.pipes().sinks().get("s").options().link())
        .hasToString("managed_selection='root.a.pump*.**'");
  }
}
