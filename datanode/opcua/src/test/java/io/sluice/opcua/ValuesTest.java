package io.sluice.opcua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.sluice.common.value.Quality;
import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.port.AddressSpace.Shape;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.eclipse.milo.opcua.stack.core.StatusCodes;
import org.eclipse.milo.opcua.stack.core.UaSerializationException;
import org.eclipse.milo.opcua.stack.core.encoding.binary.OpcUaBinaryEncoder;
import org.eclipse.milo.opcua.stack.core.types.builtin.DataValue;
import org.eclipse.milo.opcua.stack.core.types.builtin.DateTime;
import org.eclipse.milo.opcua.stack.core.types.builtin.NodeId;
import org.eclipse.milo.opcua.stack.core.types.builtin.StatusCode;
import org.eclipse.milo.opcua.stack.core.types.builtin.Variant;
import org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.UByte;
import org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.UInteger;
import org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.ULong;
import org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.UShort;
import org.eclipse.milo.opcua.stack.core.types.structured.WriteRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.WriteValue;
import org.junit.jupiter.api.Test;

class ValuesTest {
  private static Reading read(Object value, long status) {
    return Values.reading(
        1,
        new DataValue(
            new Variant(value),
            new StatusCode(status),
            new DateTime(Instant.ofEpochSecond(7, 100)),
            DateTime.NULL_VALUE));
  }

  @Test
  void unsignedNumbersKeepTheirValue() {
    assertThat(read(UByte.MAX, 0).value()).isEqualTo(255);
    assertThat(read(UShort.MAX, 0).value()).isEqualTo(65_535);
    assertThat(read(UInteger.MAX, 0).value()).isEqualTo(4_294_967_295L);
    assertThat(read(ULong.valueOf(Long.MAX_VALUE), 0).value()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aValueThatCannotBeStoredHasABadQualityAndACause() {
    assertThat(
            Stream.<Object>of(
                    ULong.MAX,
                    new Double[Reading.ELEMENTS_MAX + 1],
                    new NodeId(1, 2),
                    "x".repeat(Reading.VALUE_BYTES_MAX + 1))
                .map(value -> read(value, 0)))
        .allMatch(reading -> reading.quality() == Quality.BAD && reading.value() == null)
        .extracting(Reading::defect)
        .containsExactly(
            Reading.Defect.OUT_OF_RANGE,
            Reading.Defect.ARRAY,
            Reading.Defect.UNSUPPORTED,
            Reading.Defect.TOO_LARGE);
  }

  @Test
  void theLastValueOfALostSourceIsNoReading() {
    assertThat(Stream.of(0x408F_0000L, 0x408F_0480L, 0x4090_0000L, 0x4092_0000L, 0xC000_0000L))
        .map(status -> read(1.5, status))
        .allMatch(reading -> reading.quality() == Quality.BAD && reading.value() == null);
    assertThat(Stream.of(0x4000_0000L, 0x4091_0000L, 0x4093_0000L, 0x4094_0000L))
        .map(status -> read(1.5, status))
        .allMatch(reading -> reading.quality() == Quality.UNCERTAIN && reading.value() != null);
  }

  @Test
  void aDeadbandAppliesOnlyToARankThatExcludesArrays() {
    var number = new Shape(TSDataType.DOUBLE, null, /* isNumber= */ true, /* isArray= */ false);

    assertThat(Stream.of(-1, -2, -3))
        .map(rank -> MiloAddressSpace.withoutDimensions(number, rank).isNumber())
        .containsExactly(true, false, false);
  }

  @Test
  void theOverflowFlagDoesNotChangeTheQuality() {
    assertThat(read(1.5, 0x480))
        .isEqualTo(
            new Reading(
                1,
                TSDataType.DOUBLE,
                1.5,
                Quality.GOOD,
                true,
                7 * Ticks.SECOND + 1,
                Ticks.NONE,
                null));
    assertThat(read(1.5, 0x400).overflow()).isFalse();
    assertThat(read(null, StatusCodes.Bad_NodeIdUnknown | 0x480).defect())
        .isEqualTo(Reading.Defect.REMOVED);
  }

  @Test
  void noRequestCanChangeAServer() {
    var write = new WriteRequest(null, new WriteValue[0]);
    assertThatThrownBy(
            () ->
                new OpcUaBinaryEncoder(Codecs.CONTEXT)
                    .setBuffer(Unpooled.buffer())
                    .encodeMessage(null, write))
        .isInstanceOf(UaSerializationException.class);
  }

  @Test
  void anArrayKeepsTheElementsThatCanBeStored() {
    Reading reading = read(new ULong[] {ULong.valueOf(1), ULong.MAX}, 0);

    assertThat(reading.value()).isEqualTo(Arrays.asList(1L, null));
    assertThat(reading.defect()).isEqualTo(Reading.Defect.OUT_OF_RANGE);
    assertThat(read(new double[] {1.5}, 0).value()).isEqualTo(List.of(1.5));
  }
}
