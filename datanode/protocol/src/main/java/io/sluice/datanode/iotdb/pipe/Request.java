package io.sluice.datanode.iotdb.pipe;

import java.nio.ByteBuffer;

/** One request of a sender: one of the types below, and its body. */
record Request(short type, ByteBuffer body) {
  /** The only version of the protocol so far. */
  static final byte VERSION = 1;

  static final short CONFIG_HANDSHAKE_V1 = 0;
  static final short HANDSHAKE_V1 = 1;
  static final short INSERT_NODE = 2;
  static final short RAW_TABLET = 3;
  static final short FILE_PIECE = 4;
  static final short FILE_SEAL = 5;
  static final short BATCH = 6;
  static final short WAL_ENTRY = 7;
  static final short FILES_PIECE = 8;
  static final short FILES_SEAL = 9;
  static final short INSERT_NODE_V2 = 10;
  static final short RAW_TABLET_V2 = 11;
  static final short WAL_ENTRY_V2 = 12;
  static final short BATCH_V2 = 13;
  static final short CONFIG_HANDSHAKE_V2 = 50;
  static final short HANDSHAKE_V2 = 51;
  static final short PLAN = 100;
  static final short SCHEMA_PIECE = 101;
  static final short SCHEMA_SEAL = 102;
  static final short CONFIG_PLAN = 200;
  static final short CONFIG_PIECE = 201;
  static final short CONFIG_SEAL = 202;
  static final short COMPRESSED = 300;
  static final short SLICE = 400;

  /** Returns a reader at the beginning of the body. */
  WireReader reader() {
    return new WireReader(body);
  }

  boolean isHandshake() {
    return switch (type) {
      case CONFIG_HANDSHAKE_V1, HANDSHAKE_V1, CONFIG_HANDSHAKE_V2, HANDSHAKE_V2 -> true;
      default -> false;
    };
  }
}
