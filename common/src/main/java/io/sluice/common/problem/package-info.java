/**
 * What can be wrong. A component reports a {@link io.sluice.common.problem.Finding}, and the
 * leading ConfigNode adds its subject and its beginning (ADR 95). Nothing here performs I/O.
 */
package io.sluice.common.problem;
