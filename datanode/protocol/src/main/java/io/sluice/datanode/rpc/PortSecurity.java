package io.sluice.datanode.rpc;

import io.sluice.common.tls.TlsIdentity;
import io.sluice.sync.receiver.WhiteList;

/**
 * Which connections the client port takes. Senders without TLS are turned away by the receiver,
 * which can tell them why.
 *
 * @param identity shown to those who connect with TLS; null: nobody can
 * @param plainClients whether SQL clients may connect without
 * @param forBoxes shown to boxes instead of the operator's certificate; null if all get the same
 *     one
 * @param proxies the addresses that may send a PROXY header
 */
public record PortSecurity(
    TlsIdentity identity, boolean plainClients, TlsIdentity forBoxes, WhiteList proxies) {
  /** Plain connections only. */
  public static final PortSecurity NONE = new PortSecurity(null, true);

  /** Describes a port with at most one certificate and without proxies. */
  public PortSecurity(TlsIdentity identity, boolean plainClients) {
    this(identity, plainClients, null, WhiteList.EMPTY);
  }
}
