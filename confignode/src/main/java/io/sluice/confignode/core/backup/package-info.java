/** When a cluster is backed up. */
package io.sluice.confignode.core.backup;
