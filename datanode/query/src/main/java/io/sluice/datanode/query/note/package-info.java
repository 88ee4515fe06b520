/**
 * Notes on queries that are valid, but probably do not mean what their authors think.
 *
 * <p>Each check finds at most one {@link io.sluice.datanode.query.note.Doubt}. {@link
 * io.sluice.datanode.query.note.QueryNotes} applies its remedies to the text of the statement, and
 * suggests only a statement that can be planned. A check that reads data reads a bounded sample, or
 * statistics.
 */
package io.sluice.datanode.query.note;
