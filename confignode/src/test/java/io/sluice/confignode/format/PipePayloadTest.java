package io.sluice.confignode.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.confignode.core.metadata.Pipe;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class PipePayloadTest {
  private static Pipe pipe(PipeScope scope) {
    return new Pipe(3, "p", "s", 4, scope, true, Pipe.Status.RUNNING, 9);
  }

  @Test
  void onlyAPipeThatOlderVersionsCannotRunHasTheNewType() {
    PipeScope plain = PipeScope.from(5);
    assertThat(PipePayload.type(pipe(plain))).isEqualTo(10);
    assertThat(PipePayload.type(pipe(plain.alteredTo(PipeSelection.ALL)))).isEqualTo(49);
  }

  @Test
  void aScopeHasTheDocumentedBytes() throws IOException {
    PipeSelection selection =
        new PipeSelection(List.of(PathPattern.parse("root.a.*")), new TimeRange(1, 2));
    Pipe pipe =
        pipe(
            new PipeScope(PipeSelection.from(7), PathPrefix.parse("root.b"), true)
                .alteredTo(selection));
    byte[] golden =
        HexFormat.of()
            .parseHex(
                "0000000000000003 0000000170 0000000173 0000000000000004"
                    .concat("00000001 00000008726f6f742e612e2a 0000000000000001 0000000000000002")
                    .concat("00000001 0000000162 01 00000001")
                    .concat("00000001 00000007726f6f742e2a2a 0000000000000007 7fffffffffffffff")
                    .concat("01 01 0000000000000009")
                    .replace(" ", ""));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PipePayload.write(new DataOutputStream(bytes), pipe);
    assertThat(bytes.toByteArray()).isEqualTo(golden);
    assertThat(PipePayload.read(new DataInputStream(new ByteArrayInputStream(golden)), 49))
        .isEqualTo(pipe);
  }

  @Test
  void eachRevisionRecordsWhetherItAddsGapSeries() throws IOException {
    var named = new PipeSelection(List.of(PathPattern.parse("root.a.kw")), TimeRange.ALL);
    Pipe pipe = pipe(new PipeScope(named, PathPrefix.NONE, false).alteredTo(named.withGaps()));
    var bytes = new ByteArrayOutputStream();

    PipePayload.write(new DataOutputStream(bytes), pipe);

    assertThat(PipePayload.type(pipe)).isEqualTo(175);
    var in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
    assertThat(PipePayload.read(in, 175)).isEqualTo(pipe);
  }
}
