package io.sluice.storage.region;

import io.sluice.common.sync.Route;

/** A deletion, its log index, and the clusters that it has passed. */
public record DeletionAt(long index, Route route, Deletion deletion) {}
