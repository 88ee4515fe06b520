package io.sluice.cli.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SeenValuesTest {
  @Test
  void allPartsTogetherFindWhatAMapFinds() {
    Replacements found = new Replacements();
    Map<Long, Integer> values = new HashMap<>();
    long same = 0;
    long other = 0;
    for (int part = 0; part < 3; part++) {
      SeenValues seen = new SeenValues(part, 3);
      SplittableRandom random = new SplittableRandom(7);
      for (int line = 1; line <= 200_000; line++) {
        long time = random.nextInt(150_000) * 1_000L;
        int value = random.nextInt(2);
        var row = new RowReader.Row(line, time, 0, Set.of(), List.of(), List.of(), List.of());
        seen.see(row, 1, new Object[] {value, null}, found);
        if (part == 0) {
          Integer old = values.put(time, value);
          same += old != null && old == value ? 1 : 0;
          other += old != null && old != value ? 1 : 0;
        }
      }
    }
    assertThat(found.lines()).isEqualTo(same + other).isPositive();
    assertThat(found.changedLines()).isEqualTo(other);
    assertThat(found.rows()).isEqualTo(200_000 - values.size());
  }
}
