package io.sluice.common.node;

/**
 * The agreement between ConfigNodes and DataNodes about dropped databases (ADR 37). A DataNode may
 * assume that a database still exists for {@link #DURATION_MS} after it asked for the catalog. In
 * return, DELETE DATABASE is not acknowledged until every DataNode has the new catalog or that time
 * has passed.
 */
public final class CatalogLease {
  public static final long DURATION_MS = 2_000;

  private CatalogLease() {}
}
