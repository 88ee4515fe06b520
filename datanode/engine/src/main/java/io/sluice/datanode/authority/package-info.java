/** The hosts of a cluster's own authority, and the join tokens that pin an authority. */
package io.sluice.datanode.authority;
