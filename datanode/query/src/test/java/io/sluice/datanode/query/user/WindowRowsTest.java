package io.sluice.datanode.query.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.apache.iotdb.udf.api.customizer.strategy.SlidingSizeWindowAccessStrategy;
import org.apache.iotdb.udf.api.type.Type;
import org.junit.jupiter.api.Test;

class WindowRowsTest {
  private final WindowRows room = new WindowRows(5);

  private RowWindows windows() {
    return RowWindows.of(
        new SlidingSizeWindowAccessStrategy(4), List.of(Type.INT32), room, window -> {});
  }

  private static void take(RowWindows windows, int rows) throws Exception {
    for (int i = 0; i < rows; i++) {
      windows.take(new UserRow(i, List.of(Type.INT32), new Object[] {i}));
    }
  }

  @Test
  void allWindowsOfANodeShareItsRoom() throws Exception {
    RowWindows one = windows();
    RowWindows two = windows();
    take(one, 3);
    assertThatThrownBy(() -> take(two, 3)).hasMessageContaining("no more fit");
    one.close();
    take(two, 2);
    assertThat(room.kept()).isZero();
  }
}
