package io.sluice.confignode.format;

import io.sluice.common.sync.LinkAttributes;
import io.sluice.confignode.core.metadata.PipeSink;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * The fields of a sink that has link attributes: these, and then the record of the sink without
 * them.
 */
final class LinkSinkPayload {
  static final int PIPE_SINK_WITH_LINK_SET = 90;

  private LinkSinkPayload() {}

  static void write(DataOutput out, PipeSink sink) throws IOException {
    Map<String, String> texts = sink.options().link().texts();
    out.writeInt(texts.size());
    for (Map.Entry<String, String> text : texts.entrySet()) {
      FieldBytes.writeText(out, text.getKey());
      FieldBytes.writeText(out, text.getValue());
    }
    PipeSink rest = sink.with(sink.options().withLink(LinkAttributes.NONE));
    if (rest.receiverCluster().isPresent()) {
      out.writeByte(MovedSinkPayload.MOVED_PIPE_SINK_SET);
      MovedSinkPayload.write(out, rest);
    } else {
      out.writeByte(SinkPayload.type(rest));
      SinkPayload.write(out, rest);
    }
  }

  static PipeSink read(DataInput in) throws IOException {
    Map<String, String> texts = new HashMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      String key = FieldBytes.readText(in);
      if (!LinkAttributes.accepts(key)) {
        throw new NewerFormatException("the sink attribute " + key + " is of a newer release");
      }
      texts.put(key, FieldBytes.readText(in));
    }
    int type = in.readUnsignedByte();
    PipeSink rest =
        type == MovedSinkPayload.MOVED_PIPE_SINK_SET
            ? MovedSinkPayload.read(in)
            : SinkPayload.read(in, type);
    return rest.with(rest.options().withLink(new LinkAttributes(texts)));
  }
}
