package io.sluice.tools.storm.model;

/**
 * What a pipe sends.
 *
 * @param startTimeMs the first timestamp that is sent; 0 for a pipe without a FROM clause
 * @param syncDeletions the pipe's attribute SyncDelOp
 */
public record PipeSettings(long startTimeMs, boolean syncDeletions) {}
