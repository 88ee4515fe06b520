package io.sluice.common.status;

/**
 * Status codes of the client protocol, as published clients understand them, and the few of our own
 * that never leave the cluster (1190 and up).
 */
public final class StatusCode {
  public static final int SUCCESS = 200;
  public static final int INCOMPATIBLE_VERSION = 201;
  public static final int UNSUPPORTED_DIALECT = 205;
  public static final int UNSUPPORTED = 300;
  public static final int EXECUTE_ERROR = 301;
  public static final int MULTIPLE_ERROR = 302;
  public static final int ILLEGAL_PARAMETER = 303;
  public static final int INTERNAL_ERROR = 305;
  public static final int DISPATCH_ERROR = 306;
  public static final int REDIRECTION_RECOMMEND = 400;
  public static final int DATABASE_NOT_EXIST = 500;
  public static final int DATABASE_ALREADY_EXISTS = 501;

  /** A new series would exceed the memory for the schema. IoTDB calls it SERIES_OVERFLOW. */
  public static final int SERIES_LIMIT = 502;

  public static final int ALIAS_ALREADY_EXISTS = 505;
  public static final int METADATA_ERROR = 507;
  public static final int PATH_NOT_EXIST = 508;
  public static final int ILLEGAL_PATH = 509;
  public static final int SERIES_ALREADY_EXISTS = 503;
  public static final int CREATE_TEMPLATE_ERROR = 510;
  public static final int TEMPLATE_NOT_SET = 513;
  public static final int TEMPLATE_IS_IN_USE = 515;
  public static final int TEMPLATE_INCOMPATIBLE = 516;
  public static final int TEMPLATE_NOT_ACTIVATED = 524;
  public static final int MEASUREMENT_IN_TEMPLATE = 527;
  public static final int READ_ONLY = 600;
  public static final int WRITE_REJECTED = 606;
  public static final int OUT_OF_TTL = 607;
  public static final int ALIGNMENT_ERROR = 609;

  /** A point would replace another only through rounding or mapping. IoTDB has no such code. */
  public static final int POINT_COLLISION = 690;

  public static final int SQL_PARSE_ERROR = 700;
  public static final int SEMANTIC_ERROR = 701;

  /** A result exceeds a limit of the REST API. IoTDB calls it QUERY_PROCESS_ERROR. */
  public static final int RESULT_TOO_LARGE = 708;

  public static final int NO_SUCH_QUERY = 714;
  public static final int QUERY_WAS_KILLED = 715;
  public static final int QUERY_TIMEOUT = 720;

  /** An HTTP request has no credentials. IoTDB calls it INIT_AUTH_ERROR. */
  public static final int NO_CREDENTIALS = 800;

  public static final int WRONG_PASSWORD = 801;
  public static final int NOT_LOGGED_IN = 802;
  public static final int NO_PERMISSION = 803;
  public static final int USER_NOT_EXIST = 804;
  public static final int USER_ALREADY_EXISTS = 805;
  public static final int USER_HAS_ROLE = 806;
  public static final int USER_HAS_NOT_ROLE = 807;
  public static final int ROLE_NOT_EXIST = 808;
  public static final int ROLE_ALREADY_EXISTS = 809;
  public static final int HAS_PRIVILEGE = 810;
  public static final int HAS_NOT_PRIVILEGE = 811;
  public static final int NO_SUCH_PRIVILEGE = 813;
  public static final int PIPESINK_ERROR = 1106;
  public static final int PIPE_ERROR = 1107;
  public static final int PIPESERVER_ERROR = 1108;

  public static final int NO_SUCH_CONTINUOUS_QUERY = 1400;
  public static final int CONTINUOUS_QUERY_EXISTS = 1402;

  /** Internal: this ConfigNode does not lead; the status names who does. */
  public static final int NOT_LEADER = 1190;

  /** Internal: the region's applied position is not the one that the changeset expects. */
  public static final int RECORD_MISMATCH = 1191;

  /** Internal: the region is not (yet, any more) on this node; the caller refreshes its catalog. */
  public static final int REGION_NOT_HERE = 1192;

  /** Internal: still at work; the caller asks again, which does not start the work again. */
  public static final int STILL_WORKING = 1193;

  private StatusCode() {}
}
