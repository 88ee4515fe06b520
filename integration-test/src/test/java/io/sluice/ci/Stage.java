package io.sluice.ci;

/** The two test runs of CI. */
public enum Stage {
  VERIFY,
  SHARD
}
