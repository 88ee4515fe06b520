/** What a pipe has passed in a region's log and sends later (ADR 75). Performs no I/O. */
package io.sluice.storage.region.defer;
