/**
 * The cluster feature level, which keeps newer nodes from writing what older nodes cannot read
 * during a rolling upgrade (ADR 45).
 *
 * <p>To gate new behavior, add a constant to {@link io.sluice.common.feature.Feature} and check it
 * with {@link io.sluice.common.feature.ClusterFeatures}. The level never falls, so the result of a
 * successful check stays valid.
 */
package io.sluice.common.feature;
