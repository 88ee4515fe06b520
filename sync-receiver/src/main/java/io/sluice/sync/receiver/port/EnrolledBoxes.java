package io.sluice.sync.receiver.port;

import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.UUID;

/** The boxes that have joined this cluster with a token (ADR 79). Thread-safe. */
public interface EnrolledBoxes {
  /** For a cluster without an authority. */
  EnrolledBoxes NONE =
      new EnrolledBoxes() {
        @Override
        public boolean hasIssued(X509Certificate certificate) {
          return false;
        }

        @Override
        public Optional<Box> ownerOf(PublicKey key) {
          return Optional.empty();
        }
      };

  /** An enrolled box, whose user has the same name. */
  record Box(String name, UUID clusterId) {}

  /** Returns whether this cluster's authority has issued the certificate to a box. */
  boolean hasIssued(X509Certificate certificate);

  /** Returns the box that is enrolled with this key. Quick. */
  Optional<Box> ownerOf(PublicKey key);
}
