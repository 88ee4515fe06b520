package io.sluice.datanode.rpc;

import io.sluice.common.net.LocalAddresses;
import io.sluice.common.net.WhiteList;
import io.sluice.common.tls.TlsIdentity;
import java.net.InetAddress;
import java.util.Optional;

/**
 * Which connections the client port takes. Senders without TLS are turned away by the receiver,
 * which can tell them why.
 *
 * @param identity shown to those who connect with TLS; null: nobody can
 * @param plainClients whether SQL clients may connect without
 * @param forBoxes shown to boxes instead of the operator's certificate; null if all get the same
 *     one
 * @param proxies the addresses that may send a PROXY header
 * @param plainNetworks the other hosts that may send a password without TLS
 */
public record PortSecurity(
    TlsIdentity identity,
    boolean plainClients,
    TlsIdentity forBoxes,
    WhiteList proxies,
    WhiteList plainNetworks) {
  /** Plain connections only. */
  public static final PortSecurity NONE = new PortSecurity(null, true);

  /** Describes a port with at most one certificate and without proxies. */
  public PortSecurity(TlsIdentity identity, boolean plainClients) {
    this(identity, plainClients, null, WhiteList.EMPTY, WhiteList.ALL);
  }

  /**
   * Returns why a connection must not carry a password, or empty if it may. Every protocol asks
   * before it checks a password (ADR 122).
   *
   * @param peer the address after the PROXY protocol
   */
  public Optional<String> passwordRefusal(InetAddress peer, boolean encrypted) {
    if (encrypted || plainNetworks.allows(peer) || LocalAddresses.contains(peer)) {
      return Optional.empty();
    }
    return Optional.of(
        ("This node accepts passwords from other hosts only over TLS. Enable TLS in the client and"
                + " trust the node's authority.pem, or add %s to plain_login_networks.")
            .formatted(peer.getHostAddress()));
  }
}
