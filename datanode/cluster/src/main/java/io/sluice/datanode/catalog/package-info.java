/**
 * This node's copy of the databases, regions and DataNodes that the ConfigNodes keep, and which
 * points have expired by the databases' TTL. The copy's version only rises.
 */
package io.sluice.datanode.catalog;
