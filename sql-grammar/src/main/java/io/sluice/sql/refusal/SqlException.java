package io.sluice.sql.refusal;

/** A text that is not a valid statement. The message is for its author. */
public final class SqlException extends Exception {
  /** The text does not follow the grammar; the message names line and column. */
  public static final int SYNTAX = 700;

  /** The text follows the grammar but asks for something impossible. */
  public static final int SEMANTIC = 701;

  /** IoTDB's code for an invalid continuous query. */
  public static final int CONTINUOUS_QUERY = 305;

  /** The statement belongs to the table model. */
  public static final int TABLE_MODEL = 205;

  private final int code;

  private SqlException(int code, String message) {
    super(message);
    this.code = code;
  }

  /**
   * {@link #SYNTAX}, {@link #SEMANTIC}, {@link #TABLE_MODEL} or {@link #CONTINUOUS_QUERY}, the
   * client protocol's status codes.
   */
  public int code() {
    return code;
  }

  public static SqlException syntax(int line, int column, String text) {
    return new SqlException(
        SYNTAX,
        "Error occurred while parsing SQL to physical plan: line "
            + line
            + ":"
            + column
            + " "
            + text);
  }

  static SqlException continuousQuery(String message) {
    return new SqlException(CONTINUOUS_QUERY, message);
  }

  static SqlException tableModel(String statement) {
    return new SqlException(
        TABLE_MODEL,
        statement
            + " needs the table model, which Sluice does not support. Use the tree model, in which"
            + " paths begin with root.");
  }

  static SqlException semantic(String message) {
    return new SqlException(SEMANTIC, message);
  }
}
