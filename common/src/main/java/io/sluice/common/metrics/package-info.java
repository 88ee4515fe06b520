/**
 * A node's meters and the page Prometheus scrapes. Which meters there are is said in {@code
 * docs/reference/metrics.md}.
 */
package io.sluice.common.metrics;
