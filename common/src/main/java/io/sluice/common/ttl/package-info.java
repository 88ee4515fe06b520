/** The rules that decide which TTL applies to a device. ConfigNodes and DataNodes share them. */
package io.sluice.common.ttl;
