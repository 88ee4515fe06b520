/**
 * Refuses queries that are valid SQL, but do not mean what their authors think.
 *
 * <p>Each check finds at most one {@link io.sluice.datanode.query.mistake.Mistake} from the
 * statement and the schema. {@link io.sluice.datanode.query.mistake.QueryCheck} applies its
 * remedies to the text of the statement, and suggests only a statement that can be planned.
 */
package io.sluice.datanode.query.mistake;
