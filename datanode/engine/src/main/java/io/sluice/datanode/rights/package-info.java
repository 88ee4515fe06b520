/**
 * Authorization of statements and client calls.
 *
 * <p>Nouns: {@link io.sluice.datanode.rights.Need} (the privileges that a statement or a call
 * needs), {@link io.sluice.datanode.rights.Rights} (the privileges of one user, including those of
 * its roles), {@link io.sluice.datanode.rights.AllowedRegions} (the cluster without series that a
 * user may not see).
 *
 * <p>A statement: {@link io.sluice.datanode.rights.StatementNeeds} says what it needs, which is
 * compared with the user's {@link io.sluice.datanode.rights.CatalogRights}. Series that it finds by
 * patterns are checked one by one, since a pattern may match more than the user may see, and an
 * alias may stand for another path.
 *
 * <p>Invariants: statements that are not listed are reserved for root; root may do everything; a
 * change applies as soon as this node's catalog has it.
 */
package io.sluice.datanode.rights;
