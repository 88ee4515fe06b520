/** Immutable snapshots of the progress and health of feeds. */
package io.sluice.sync.sender.report;
