/** Issues and reads the certificates of a cluster's own authority. */
package io.sluice.common.authority;
