package io.sluice.sql.statement;

import java.util.List;

/**
 * LOAD 'path' [, ...] [options | WITH (attributes)]: the points of TsFiles that lie on the node
 * that is asked.
 *
 * @param paths TsFiles, or directories in which and below which they are
 * @param databaseLevel nodes below root in the name of a new database; null if not given
 * @param database the name of the database to create for devices below it; null if not given
 * @param verified whether a conflict of types fails the statement before anything is written
 * @param deleted whether a file is deleted once it is loaded
 * @param skipsTables whether files of IoTDB's table model are skipped instead of rejected
 * @param detached whether the statement returns before the files are loaded
 */
public record LoadFiles(
    List<String> paths,
    Integer databaseLevel,
    String database,
    boolean verified,
    Conversion conversion,
    boolean deleted,
    boolean skipsTables,
    boolean detached)
    implements Statement {
  /** What may be changed to make a file fit the existing series. */
  public enum Conversion {
    NONE,
    ALIGNMENT,
    /** Also converts values to a type that can represent them. */
    ALIGNMENT_AND_TYPES
  }
}
