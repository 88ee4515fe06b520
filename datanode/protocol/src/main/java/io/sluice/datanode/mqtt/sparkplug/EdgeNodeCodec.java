package io.sluice.datanode.mqtt.sparkplug;

import io.sluice.datanode.mqtt.sparkplug.core.Birth;
import io.sluice.datanode.mqtt.sparkplug.core.EdgeNode;
import io.sluice.datanode.mqtt.sparkplug.core.Metric;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.tsfile.utils.Binary;

/** Encodes the change of an edge node's state: {@code docs/formats/sparkplug.md}. */
final class EdgeNodeCodec {
  /** In the order of their codes. */
  private static final List<EdgeNode.Status> STATUSES =
      List.of(EdgeNode.Status.SYNCHRONIZED, EdgeNode.Status.NEEDS_BIRTH, EdgeNode.Status.DEAD);

  private static final int UNCHANGED = -1;

  private EdgeNodeCodec() {}

  static void write(DataOutputStream out, EdgeNode before, EdgeNode after) throws IOException {
    EdgeNode.Position position = after.position();
    out.writeByte(STATUSES.indexOf(position.status()));
    out.writeShort(position.seq());
    out.writeByte(position.unreadable());
    out.writeLong(position.bdSeq());
    out.writeBoolean(position.queued());
    if (after.confirmed().equals(before.confirmed())) {
      out.writeInt(UNCHANGED);
    } else {
      out.writeInt(after.confirmed().size());
      for (String device : new TreeSet<>(after.confirmed())) {
        out.writeUTF(device);
      }
    }
    List<String> reborn =
        after.births().keySet().stream()
            .filter(device -> !after.births().get(device).equals(before.births().get(device)))
            .sorted()
            .toList();
    out.writeInt(reborn.size());
    for (String device : reborn) {
      out.writeUTF(device);
      writeBirth(out, after.births().get(device));
    }
    int kept = 0;
    int shorter = Math.min(before.held().size(), after.held().size());
    while (kept < shorter && Objects.equals(before.held().get(kept), after.held().get(kept))) {
      kept++;
    }
    out.writeInt(kept);
    out.writeInt(after.held().size() - kept);
    for (EdgeNode.Held held : after.held().subList(kept, after.held().size())) {
      writeHeld(out, held);
    }
  }

  /** Applies a change. Its held values count as held since {@code nowMs}. */
  static EdgeNode read(DataInputStream in, EdgeNode before, long nowMs) throws IOException {
    EdgeNode.Position position =
        new EdgeNode.Position(
            STATUSES.get(in.readByte()),
            in.readShort(),
            in.readByte(),
            in.readLong(),
            in.readBoolean());
    int confirmedCount = in.readInt();
    Set<String> confirmed = confirmedCount == UNCHANGED ? before.confirmed() : new HashSet<>();
    for (int i = 0; i < confirmedCount; i++) {
      confirmed.add(in.readUTF());
    }
    int reborn = in.readInt();
    Map<String, Birth> births = reborn == 0 ? before.births() : new HashMap<>(before.births());
    for (int i = 0; i < reborn; i++) {
      births.put(in.readUTF(), readBirth(in));
    }
    List<EdgeNode.Held> held = new ArrayList<>(before.held().subList(0, in.readInt()));
    for (int i = in.readInt(); i > 0; i--) {
      held.add(readHeld(in, nowMs));
    }
    return new EdgeNode(position, confirmed, births, held);
  }

  private static void writeBirth(DataOutputStream out, Birth birth) throws IOException {
    out.writeInt(birth.names().size());
    for (Map.Entry<Long, String> alias : new TreeMap<>(birth.names()).entrySet()) {
      out.writeLong(alias.getKey());
      out.writeUTF(alias.getValue());
    }
    out.writeInt(birth.datatypes().size());
    for (Map.Entry<String, Integer> name : new TreeMap<>(birth.datatypes()).entrySet()) {
      out.writeUTF(name.getKey());
      out.writeInt(name.getValue());
    }
  }

  private static Birth readBirth(DataInputStream in) throws IOException {
    Map<Long, String> names = new HashMap<>();
    for (int i = in.readInt(); i > 0; i--) {
      names.put(in.readLong(), in.readUTF());
    }
    Map<String, Integer> datatypes = new HashMap<>();
    for (int i = in.readInt(); i > 0; i--) {
      datatypes.put(in.readUTF(), in.readInt());
    }
    return new Birth(names, datatypes);
  }

  private static void writeHeld(DataOutputStream out, EdgeNode.Held held) throws IOException {
    Metric metric = held.metric();
    out.writeUTF(held.device());
    out.writeLong(held.sentMs());
    writeValue(out, metric.alias());
    writeValue(out, metric.name());
    out.writeUTF(metric.member());
    out.writeInt(metric.datatype());
    out.writeLong(metric.time());
    out.writeInt(metric.quality());
    writeValue(out, metric.value());
  }

  private static EdgeNode.Held readHeld(DataInputStream in, long nowMs) throws IOException {
    String device = in.readUTF();
    long sentMs = in.readLong();
    Metric metric =
        new Metric(
            (Long) readValue(in),
            (String) readValue(in),
            in.readUTF(),
            in.readInt(),
            in.readLong(),
            in.readInt(),
            readValue(in),
            true,
            false);
    return new EdgeNode.Held(device, metric, sentMs, nowMs);
  }

  private static void writeValue(DataOutputStream out, Object value) throws IOException {
    if (value == null) {
      out.writeByte(0);
    } else if (value instanceof Integer number) {
      out.writeByte(1);
      out.writeInt(number);
    } else if (value instanceof Long number) {
      out.writeByte(2);
      out.writeLong(number);
    } else if (value instanceof Float number) {
      out.writeByte(3);
      out.writeFloat(number);
    } else if (value instanceof Double number) {
      out.writeByte(4);
      out.writeDouble(number);
    } else if (value instanceof Boolean flag) {
      out.writeByte(5);
      out.writeBoolean(flag);
    } else {
      byte[] bytes =
          value instanceof Binary binary
              ? binary.getValues()
              : ((String) value).getBytes(StandardCharsets.UTF_8);
      out.writeByte(value instanceof Binary ? 7 : 6);
      out.writeInt(bytes.length);
      out.write(bytes);
    }
  }

  private static Object readValue(DataInputStream in) throws IOException {
    int kind = in.readByte();
    return switch (kind) {
      case 0 -> null;
      case 1 -> in.readInt();
      case 2 -> in.readLong();
      case 3 -> in.readFloat();
      case 4 -> in.readDouble();
      case 5 -> in.readBoolean();
      case 6 -> new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
      case 7 -> new Binary(in.readNBytes(in.readInt()));
      default -> throw new IOException("unknown kind of value " + kind);
    };
  }
}
