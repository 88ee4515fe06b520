/** The command that lets an operator compare the replicas of a region. */
package io.sluice.maintenance.checksum;
