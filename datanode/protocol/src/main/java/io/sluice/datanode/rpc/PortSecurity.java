package io.sluice.datanode.rpc;

import io.sluice.common.tls.TlsIdentity;

/**
 * Which connections the client port takes. Senders without TLS are turned away by the receiver,
 * which can tell them why.
 *
 * @param identity shown to those who connect with TLS; null: nobody can
 * @param plainClients whether SQL clients may connect without
 */
public record PortSecurity(TlsIdentity identity, boolean plainClients) {
  /** Plain connections only. */
  public static final PortSecurity NONE = new PortSecurity(null, true);
}
