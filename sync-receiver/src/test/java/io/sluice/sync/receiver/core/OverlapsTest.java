package io.sluice.sync.receiver.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Coverages;
import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Route;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OverlapsTest {
  private static final Route RELAYED = Route.of(new UUID(8, 8));

  @Test
  void whatStartsBelowTheDeliveredIndexIsARepeat() {
    var overlaps = new Overlaps(100, Coverages.NONE);
    assertThat(overlaps.ofPoints(0, 90, Route.HERE)).isEqualTo(new Overlap(100, 0));
    assertThat(overlaps.ofEntry(91).repeats()).isTrue();
    assertThat(overlaps.ofPoints(91, 120, Route.HERE)).isEqualTo(new Overlap(100, 91));
    assertThat(overlaps.ofPoints(120, 130, Route.HERE).repeats()).isFalse();
    assertThat(overlaps.ofPoints(50, 140, Route.HERE).repeats()).as("a merged file").isTrue();
  }

  @Test
  void otherRoutesDeletionsAndSlicesMakeNoFileARepeat() {
    var overlaps = new Overlaps(0, Coverages.NONE);
    overlaps.ofPoints(0, 9, RELAYED);
    overlaps.ofEntry(10);
    overlaps.declare(10);
    assertThat(overlaps.ofPoints(10, 11, Route.HERE).repeats()).isFalse();
    assertThat(overlaps.ofPoints(0, 12, Route.HERE).repeats()).isFalse();
  }

  @Test
  void aDeclarationAppliesToOneChangeset() {
    var overlaps = new Overlaps(10, Coverages.NONE);
    overlaps.declare(0);
    assertThat(overlaps.ofPoints(10, 11, Route.HERE)).isEqualTo(new Overlap(10, 0));
    assertThat(overlaps.ofPoints(11, 12, Route.HERE).repeats()).isFalse();
  }
}
