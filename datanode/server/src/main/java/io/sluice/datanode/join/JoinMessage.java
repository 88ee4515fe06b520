package io.sluice.datanode.join;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A request or an answer of the join protocol; see {@code docs/formats/join.md}. */
record JoinMessage(Type type, List<String> fields, Map<String, String> options) {
  /** "SLUJ". */
  static final int MAGIC = 0x534C554A;

  static final int HEADER_BYTES = Integer.BYTES + Short.BYTES;
  static final int BODY_BYTES_MAX = 0xFFFF;

  enum Type {
    AUTHORITY_WANTED(0x01, 0),
    JOIN(0x02, 7),
    RENEW(0x03, 0),
    RETURN(0x04, 7),
    AUTHORITY(0x11, 1),
    CERTIFICATE(0x12, 2),
    REJECTED(0x13, 1),
    RETRY(0x14, 1);

    private final int code;
    private final int fields;

    Type(int code, int fields) {
      this.code = code;
      this.fields = fields;
    }
  }

  static JoinMessage of(Type type, String... fields) {
    return new JoinMessage(type, List.of(fields), Map.of());
  }

  JoinMessage with(Map<String, String> named) {
    return new JoinMessage(type, fields, named);
  }

  Optional<String> option(String name) {
    return Optional.ofNullable(options.get(name));
  }

  String field(int index) {
    return fields.get(index);
  }

  byte[] toBytes() throws IOException {
    var body = new ByteArrayOutputStream();
    var out = new DataOutputStream(body);
    out.writeByte(type.code);
    for (String field : fields) {
      out.writeUTF(field);
    }
    for (Map.Entry<String, String> option : options.entrySet()) {
      out.writeUTF(option.getKey());
      out.writeUTF(option.getValue());
    }
    if (body.size() > BODY_BYTES_MAX) {
      throw new IOException("a join message of " + body.size() + " bytes is too long");
    }
    return ByteBuffer.allocate(HEADER_BYTES + body.size())
        .putInt(MAGIC)
        .putShort((short) body.size())
        .put(body.toByteArray())
        .array();
  }

  /** Reads one message. Version 0.4.0 ignores the options. */
  static JoinMessage read(InputStream stream) throws IOException {
    var in = new DataInputStream(stream);
    if (in.readInt() != MAGIC) {
      throw new IOException("the other end does not speak the join protocol. Check the port");
    }
    var body = new DataInputStream(new ByteArrayInputStream(in.readNBytes(in.readUnsignedShort())));
    int code = body.readUnsignedByte();
    Type type =
        Stream.of(Type.values())
            .filter(known -> known.code == code)
            .findFirst()
            .orElseThrow(() -> new IOException("unknown join message " + code));
    List<String> fields = new ArrayList<>();
    while (fields.size() < type.fields) {
      fields.add(body.readUTF());
    }
    Map<String, String> options = new LinkedHashMap<>();
    while (body.available() > 0) {
      options.put(body.readUTF(), body.readUTF());
    }
    return new JoinMessage(type, fields, options);
  }

  /** Omits the fields, which may hold a token. */
  @Override
  public String toString() {
    return type.name();
  }
}
