package io.sluice.datanode.iotdb.classic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.rpc.Receipt;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PipeDataTest {
  private static final byte[] FILE = hex("00 0000000000000007 00000001 2f 00000001 66");
  private static final byte[] LEGACY = hex("00 ffffffffffffffff 00000000 00000001 66");
  private static final byte[] DELETION =
      hex("01 0000000000000008 ffffffff 0000000000000001 0000000000000002 00000001 70");

  @Test
  void decodesFilesAndDeletions() throws Exception {
    assertThat(decode(FILE)).isEqualTo(new PipeData.TsFile("f", false));
    assertThat(decode(LEGACY)).isEqualTo(new PipeData.TsFile("f", true));
    assertThat(decode(DELETION)).isEqualTo(new PipeData.Deletion(8, "", new TimeRange(1, 2), "p"));
  }

  @Test
  void rejectsEveryOtherLength() {
    for (byte[] whole : List.of(FILE, LEGACY, DELETION)) {
      for (int length = 0; length < whole.length + 3; length++) {
        byte[] bytes = Arrays.copyOf(whole, length);
        if (length != whole.length) {
          assertThatThrownBy(() -> decode(bytes)).isInstanceOf(StatusException.class);
        }
      }
    }
  }

  @Test
  void mutatedMessagesAreDecodedOrRejected() {
    Random random = new Random(1);
    int rejected = 0;
    for (int round = 0; round < 20_000; round++) {
      byte[] bytes = List.of(FILE, LEGACY, DELETION).get(round % 3).clone();
      for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
      }
      try {
        assertThat(decode(bytes)).isNotNull();
      } catch (StatusException e) {
        assertThat(e.code()).isEqualTo(StatusCode.ILLEGAL_PARAMETER);
        rejected++;
      }
    }
    assertThat(rejected).isBetween(1_000, 19_000);
  }

  @Test
  void storedReceiptsKeepTheirValues() throws Exception {
    Fingerprints pipe = new Fingerprints("p", 5);
    assertThat(pipe.of((PipeData.TsFile) decode(FILE), 9, 3, "root.a"))
        .isEqualTo(new Receipt("9c94e22d-c38f-3e30-bcd5-f4ab36df6d18", 564851238923555377L, ""));
    assertThat(pipe.of((PipeData.TsFile) decode(LEGACY), 9, 3, "root.a"))
        .isEqualTo(
            new Receipt("94e26c30-6e0f-3569-b08d-4b700432a6bd", 564851238923555377L, "root.a"));
    assertThat(pipe.of((PipeData.Deletion) decode(DELETION), "::1"))
        .isEqualTo(new Receipt("b4038d1a-e620-3c07-818f-62e98756cf6a", 5250948353109553897L, ""));
  }

  private static PipeData decode(byte[] bytes) throws StatusException {
    return PipeData.decode(ByteBuffer.wrap(bytes));
  }

  private static byte[] hex(String text) {
    return HexFormat.of().parseHex(text.replace(" ", ""));
  }
}
