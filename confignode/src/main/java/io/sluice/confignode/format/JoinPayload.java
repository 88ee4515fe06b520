package io.sluice.confignode.format;

import io.sluice.confignode.core.metadata.Authority;
import io.sluice.confignode.core.metadata.Enrolment;
import io.sluice.confignode.core.metadata.JoinToken;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** The fields of the records about the authority, join tokens and boxes: types 105 to 108. */
final class JoinPayload {
  private static final int AUTHORITY_SET = 105;
  private static final int JOIN_TOKEN_SET = 106;
  private static final int JOIN_TOKEN_GONE = 107;
  private static final int ENROLMENT_SET = 108;

  private JoinPayload() {}

  static int type(MetadataRecord.OfJoins record) {
    if (record instanceof MetadataRecord.AuthoritySet) {
      return AUTHORITY_SET;
    } else if (record instanceof MetadataRecord.JoinTokenSet) {
      return JOIN_TOKEN_SET;
    }
    return record instanceof MetadataRecord.JoinTokenGone ? JOIN_TOKEN_GONE : ENROLMENT_SET;
  }

  static void write(DataOutput out, MetadataRecord.OfJoins record) throws IOException {
    if (record instanceof MetadataRecord.AuthoritySet set) {
      UserPayload.write(out, set.authority().privateKey());
      FieldBytes.writeText(out, set.authority().certificate());
      FieldBytes.writeTexts(out, set.authority().hosts());
    } else if (record instanceof MetadataRecord.JoinTokenSet set) {
      JoinToken token = set.token();
      FieldBytes.writeText(out, token.id());
      UserPayload.write(out, token.hash());
      FieldBytes.writeText(out, token.creator());
      out.writeLong(token.createdAtMs());
      out.writeLong(token.expiresAtMs());
      out.writeInt(token.uses());
      out.writeInt(token.used());
      FieldBytes.writeText(out, token.namePattern());
      out.writeBoolean(token.replaces());
    } else if (record instanceof MetadataRecord.JoinTokenGone gone) {
      FieldBytes.writeText(out, gone.id());
    } else if (record instanceof MetadataRecord.EnrolmentSet set) {
      FieldBytes.writeText(out, set.enrolment().name());
      FieldBytes.writeUuid(out, set.enrolment().clusterId());
      FieldBytes.writeText(out, set.enrolment().key());
      UserPayload.write(out, set.enrolment().tokenHash());
    }
  }

  /** Returns null if the type is none of these. */
  static MetadataRecord readOrNull(DataInput in, int type) throws IOException {
    return switch (type) {
      case AUTHORITY_SET ->
          new MetadataRecord.AuthoritySet(
              new Authority(
                  UserPayload.readSecret(in), FieldBytes.readText(in), FieldBytes.readTexts(in)));
      case JOIN_TOKEN_SET ->
          new MetadataRecord.JoinTokenSet(
              new JoinToken(
                  FieldBytes.readText(in),
                  UserPayload.readSecret(in),
                  FieldBytes.readText(in),
                  in.readLong(),
                  in.readLong(),
                  in.readInt(),
                  in.readInt(),
                  FieldBytes.readText(in),
                  in.readBoolean()));
      case JOIN_TOKEN_GONE -> new MetadataRecord.JoinTokenGone(FieldBytes.readText(in));
      case ENROLMENT_SET ->
          new MetadataRecord.EnrolmentSet(
              new Enrolment(
                  FieldBytes.readText(in),
                  FieldBytes.readUuid(in),
                  FieldBytes.readText(in),
                  UserPayload.readSecret(in)));
      default -> null;
    };
  }
}
