/** Gives the copy of a standalone node a new cluster ID. See ADR 53. */
package io.sluice.maintenance.identity;
