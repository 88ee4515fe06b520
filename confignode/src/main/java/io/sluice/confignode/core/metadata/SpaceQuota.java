package io.sluice.confignode.core.metadata;

/**
 * The limits of the databases at or below one path. Each is positive; {@link Long#MAX_VALUE} stands
 * for no limit.
 */
public record SpaceQuota(long devices, long series, long diskBytes) {
  public static final SpaceQuota UNLIMITED =
      new SpaceQuota(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);
}
