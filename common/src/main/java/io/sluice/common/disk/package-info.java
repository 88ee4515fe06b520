/**
 * The limits within which data is placed on a disk. ConfigNodes and DataNodes apply the same ones.
 */
package io.sluice.common.disk;
