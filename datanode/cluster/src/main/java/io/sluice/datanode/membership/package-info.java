/**
 * This DataNode's membership in its cluster: it registers at every start ({@link
 * io.sluice.datanode.membership.ClusterMembership}), detects another process with its identity
 * ({@link io.sluice.datanode.membership.IdentityWatch}), finds the ConfigNode that leads ({@link
 * io.sluice.datanode.membership.ConfigNodeClient}), and keeps the time it trusts.
 *
 * <p>Invariant: a call that may have reached a ConfigNode is only repeated if it is idempotent.
 */
package io.sluice.datanode.membership;
