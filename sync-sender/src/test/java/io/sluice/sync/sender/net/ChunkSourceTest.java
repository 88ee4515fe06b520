package io.sluice.sync.sender.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.FrameDecoder;
import io.sluice.sync.sender.config.SinkTerms;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkSourceTest {
  private static final long END = 7;
  private static final int SHORT_BYTES = 64 << 10;

  @TempDir Path folder;
  private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);

  @AfterEach
  void everyBufferWasReleased() {
    assertThat(allocator.metric().usedDirectMemory()).isZero();
  }

  private FileChannel file(byte[] content) throws IOException {
    return FileChannel.open(Files.write(folder.resolve("f"), content));
  }

  /** All chunks are read before the first is sent. */
  @Test
  void whatIsToBeEncryptedIsTheFileInFrames() throws Exception {
    byte[] content = new byte[150_000];
    new Random(1).nextBytes(content);
    List<ByteBuf> sent = new ArrayList<>();
    try (FileChannel file = file(content)) {
      ChunkSource source = new ChunkSource(file, END, 100, content.length, true);
      while (source.more()) {
        ChunkSource.Next next = source.read(SinkTerms.NONE, ChunkSource.CHUNK_BYTES, allocator);
        assertThat(next.head()).isNull();
        sent.add(next.content());
      }
    }
    EmbeddedChannel receiver = new EmbeddedChannel(new FrameDecoder(false));
    receiver.writeInbound(sent.toArray());
    ByteBuf received = Unpooled.buffer();
    for (Object each = receiver.readInbound(); each != null; each = receiver.readInbound()) {
      if (each instanceof ByteBuf part) {
        received.writeBytes(part);
        part.release();
      } else {
        Frame.Chunk chunk = (Frame.Chunk) each;
        assertThat(chunk.end()).isEqualTo(END);
        assertThat(chunk.offset()).isEqualTo(100 + received.readableBytes());
      }
    }
    assertThat(received).isEqualTo(Unpooled.wrappedBuffer(content, 100, content.length - 100));
  }

  @Test
  void onlyAQuickLineHasLongChunksInMemory() throws Exception {
    try (FileChannel file = file(new byte[1 << 20])) {
      ChunkSource source = new ChunkSource(file, END, 0, 1 << 20, true);
      assertThat(nextLength(source)).isEqualTo(SHORT_BYTES);
      source.left(1);
      assertThat(nextLength(source)).isEqualTo(ChunkSource.CHUNK_BYTES);
      source.left(1_000);
      assertThat(nextLength(source)).isEqualTo(SHORT_BYTES);
    }
  }

  private int nextLength(ChunkSource source) throws IOException {
    ChunkSource.Next next = source.read(SinkTerms.NONE, ChunkSource.CHUNK_BYTES, allocator);
    next.release();
    return next.chunk().lengthBytes();
  }

  @Test
  void aFileThatIsTooShortFails() throws Exception {
    try (FileChannel file = file(new byte[10])) {
      ChunkSource source = new ChunkSource(file, END, 0, 11, true);
      assertThatThrownBy(() -> source.read(SinkTerms.NONE, ChunkSource.CHUNK_BYTES, allocator))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("shorter than 11 bytes");
    }
  }
}
