/** Both ends of {@code sluice join}, and the certificates that a node renews itself (ADR 79). */
package io.sluice.datanode.join;
