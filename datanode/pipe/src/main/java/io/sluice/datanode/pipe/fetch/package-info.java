/**
 * FETCH PIPE: copies history from a pipe's receiver back to this cluster (ADR 54).
 *
 * <p>{@code HistoryFetch} asks the receiver for series and pages of points, and {@code
 * FetchedPoints} loads them as files whose route contains the receiver. No pipe sends such a file
 * back to that receiver.
 *
 * <p>FETCH SENDERS copies in the other direction: {@code HistoryUpload} sends the pages, and {@code
 * UploadedPoints} loads them in the same way (ADR 80).
 */
package io.sluice.datanode.pipe.fetch;
