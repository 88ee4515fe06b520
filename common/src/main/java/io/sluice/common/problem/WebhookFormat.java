package io.sluice.common.problem;

/** What a webhook receives. The names are sent and stored. */
public enum WebhookFormat {
  JSON,
  SLACK,
  ALERTMANAGER,
  /** Regular requests without content, whose absence shows that the cluster is down. */
  PING
}
