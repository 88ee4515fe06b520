/** The state of held series at the start time of a pipe, and around a fetched range (ADR 129). */
package io.sluice.datanode.pipe.held;
