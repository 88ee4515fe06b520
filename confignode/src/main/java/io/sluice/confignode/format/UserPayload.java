package io.sluice.confignode.format;

import io.sluice.common.credential.SecretBytes;
import io.sluice.common.credential.Verifier;
import io.sluice.common.rights.Grants;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.User;
import io.sluice.confignode.core.metadata.UserRights;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The fields of the records about users and roles: types 30, 31 and 33 to 35. */
final class UserPayload {
  static final int USER_SET = 30;
  static final int USER_GONE = 31;
  static final int USER_RIGHTS_SET = 33;
  static final int ROLE_SET = 34;
  static final int ROLE_GONE = 35;

  /** Salt, keys: what is read of a corrupt length at most. */
  private static final int SECRET_BYTES_MAX = 1_024;

  private UserPayload() {}

  static void write(DataOutput out, User user) throws IOException {
    FieldBytes.writeText(out, user.name());
    Verifier verifier = user.verifier();
    write(out, verifier.salt());
    out.writeInt(verifier.iterations());
    write(out, verifier.storedKey());
    write(out, verifier.serverKey());
  }

  /** Null: the type is none of these. */
  static MetadataRecord readOrNull(DataInput in, int type) throws IOException {
    return switch (type) {
      case USER_SET ->
          new MetadataRecord.UserSet(new User(FieldBytes.readText(in), readVerifier(in)));
      case USER_GONE -> new MetadataRecord.UserGone(FieldBytes.readText(in));
      case USER_RIGHTS_SET ->
          new MetadataRecord.UserRightsSet(
              FieldBytes.readText(in),
              new UserRights(readGrants(in), new TreeSet<>(FieldBytes.readTexts(in))));
      case ROLE_SET -> new MetadataRecord.RoleSet(FieldBytes.readText(in), readGrants(in));
      case ROLE_GONE -> new MetadataRecord.RoleGone(FieldBytes.readText(in));
      default -> null;
    };
  }

  static void write(DataOutput out, UserRights rights) throws IOException {
    write(out, rights.own());
    FieldBytes.writeTexts(out, rights.roles());
  }

  static void write(DataOutput out, Grants grants) throws IOException {
    out.writeInt(grants.byPath().size());
    for (String path : grants.byPath().keySet()) {
      FieldBytes.writeText(out, path);
      FieldBytes.writeTexts(out, grants.names(path));
    }
  }

  private static Grants readGrants(DataInput in) throws IOException {
    int count = FieldBytes.readCount(in, FieldBytes.LIST_ENTRIES_MAX);
    Grants grants = Grants.NONE;
    List<String> unknown = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      grants = grants.withNames(FieldBytes.readText(in), FieldBytes.readTexts(in), unknown::add);
    }
    if (!unknown.isEmpty()) {
      throw new NewerFormatException("privilege " + unknown.get(0) + " is of a newer release");
    }
    return grants;
  }

  private static Verifier readVerifier(DataInput in) throws IOException {
    try {
      return new Verifier(readSecret(in), in.readInt(), readSecret(in), readSecret(in));
    } catch (IllegalArgumentException e) {
      throw new IOException(e);
    }
  }

  static void write(DataOutput out, SecretBytes secret) throws IOException {
    out.writeInt(secret.length());
    out.write(secret.toArray());
  }

  static SecretBytes readSecret(DataInput in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > SECRET_BYTES_MAX) {
      throw new IOException("length " + length + " is outside 0.." + SECRET_BYTES_MAX);
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return SecretBytes.of(bytes);
  }
}
