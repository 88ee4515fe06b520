# In each test the problem begins at minute 10. The alert must not fire one minute before its delay has passed.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'sluice_sender_problem{cluster="c",pipe="p",name="site09",state="silent"}', values: _x10 1x300}
      - {series: 'sluice_sender_problem{cluster="c",pipe="p",name="site17",state="behind"}', values: 1x300}
    alert_rule_test:
      - {alertname: SluiceEdgeSilent, eval_time: 10m, exp_alerts: []}
      - alertname: SluiceEdgeSilent
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c, name: site09, pipe: p}
            exp_annotations:
              summary: Edge site09 is silent.
              description: Check its power and its network link. If it is gone for good, run DROP SENDER.
  - interval: 1m
    input_series:
      - {series: 'sluice_senders{cluster="c",state="refused"}', values: 0x9 1x300}
      - {series: 'sluice_senders{cluster="c",state="online"}', values: 5x300}
    alert_rule_test:
      - {alertname: SluiceEdgeRefused, eval_time: 14m, exp_alerts: []}
      - alertname: SluiceEdgeRefused
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c}
            exp_annotations:
              summary: Cluster c refuses senders.
              description: SHOW SENDERS names them and gives the cause.
  - interval: 1m
    input_series:
      - {series: 'sluice_sender_problem{cluster="c",pipe="p",name="site09",state="behind"}', values: _x10 1x300}
      - {series: 'sluice_sender_problem{cluster="c",pipe="p",name="site17",state="silent"}', values: 1x300}
    alert_rule_test:
      - {alertname: SluiceEdgeBehind, eval_time: 39m, exp_alerts: []}
      - alertname: SluiceEdgeBehind
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, name: site09, pipe: p}
            exp_annotations:
              summary: Edge site09 is behind.
              description: SHOW SENDERS gives the cause and the backlog.
  - interval: 1m
    input_series:
      - {series: 'sluice_pipe_health{cluster="c",pipe="p"}', values: 1x9 2x300}
    alert_rule_test:
      - {alertname: SluicePipeError, eval_time: 14m, exp_alerts: []}
      - alertname: SluicePipeError
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c, pipe: p}
            exp_annotations:
              summary: Pipe p shows ERROR.
              description: SHOW PIPE name DETAILS at the sender gives the cause.
  - interval: 1m
    input_series:
      - {series: 'sluice_pipe_health{cluster="c",pipe="p"}', values: 0x9 1x300}
    alert_rule_test:
      - {alertname: SluicePipeWarning, eval_time: 39m, exp_alerts: []}
      - alertname: SluicePipeWarning
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, pipe: p}
            exp_annotations:
              summary: Pipe p shows WARN.
              description: Series may be quarantined. SHOW PIPE name DETAILS at the sender gives the cause.
  - interval: 1m
    input_series:
      - {series: 'sluice_pipe_backlog_seconds{cluster="c",pipe="p"}', values: 600x9 601x300}
    alert_rule_test:
      - {alertname: SluicePipeBehind, eval_time: 19m, exp_alerts: []}
      - alertname: SluicePipeBehind
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, pipe: p}
            exp_annotations:
              summary: Pipe p has unsent data that is older than 10 minutes.
              description: The link is down, or too slow for the data.
  - interval: 1m
    input_series:
      - {series: 'sluice_pipe_caught_up{cluster="c",pipe="p"}', values: 0x300}
      - {series: 'sluice_pipe_seconds_since_acknowledgement{cluster="c",pipe="p"}', values: 5x9 -1x4 900x300}
      - {series: 'sluice_pipe_caught_up{cluster="c",pipe="idle"}', values: 1x300}
      - {series: 'sluice_pipe_seconds_since_acknowledgement{cluster="c",pipe="idle"}', values: 900x300}
      - {series: 'sluice_pipe_caught_up{cluster="c",pipe="slow"}', values: 0x300}
      - {series: 'sluice_pipe_bytes_per_second{cluster="c",pipe="slow"}', values: 900x300}
    alert_rule_test:
      - {alertname: SluicePipeStalled, eval_time: 19m, exp_alerts: []}
      - alertname: SluicePipeStalled
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, pipe: p}
            exp_annotations:
              summary: Pipe p makes no progress.
              description: SHOW PIPE name DETAILS at the sender gives the cause.
  - interval: 1m
    input_series:
      - {series: 'sluice_cluster_pipes{cluster="c",status="stop"}', values: 0x9 1x300}
    alert_rule_test:
      - {alertname: SluicePipeStopped, eval_time: 69m, exp_alerts: []}
      - alertname: SluicePipeStopped
        eval_time: 70m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c}
            exp_annotations:
              summary: A pipe of c is stopped.
              description: Its backlog grows until you run START PIPE or DROP PIPE.
  - interval: 1m
    input_series:
      - {series: 'sluice_region_dropped_unsent_bytes{cluster="c",database="root.a"}', values: 500x9 900x300}
    alert_rule_test:
      - {alertname: SluiceDataDropped, eval_time: 9m, exp_alerts: []}
      - alertname: SluiceDataDropped
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c, database: root.a}
            exp_annotations:
              summary: Unsent data of root.a was deleted.
              description: SHOW PIPE name QUARANTINE lists what was lost. Restore the link or add disk space.
  - interval: 1m
    input_series:
      - {series: 'up{job="sluice",instance="n:9092"}', values: 1x9 0x300}
      - {series: 'up{job="other"}', values: 0x300}
    alert_rule_test:
      - {alertname: SluiceNodeDown, eval_time: 11m, exp_alerts: []}
      - alertname: SluiceNodeDown
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: critical, job: sluice, instance: 'n:9092'}
            exp_annotations:
              summary: Node n:9092 is down.
              description: Prometheus cannot scrape it. Read the end of its node.log.
  - interval: 1m
    input_series:
      - {series: 'sluice_disk_free_bytes{cluster="c",instance="n:9092"}', values: 15x9 14x300}
      - {series: 'sluice_disk_total_bytes{cluster="c",instance="n:9092"}', values: 100x300}
    alert_rule_test:
      - {alertname: SluiceDiskLow, eval_time: 19m, exp_alerts: []}
      - alertname: SluiceDiskLow
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, instance: 'n:9092'}
            exp_annotations:
              summary: The data disk of n:9092 has less than 15% free.
              description: Free or add space before the node becomes read-only.
  - interval: 1m
    input_series:
      - {series: 'sluice_read_only{cluster="c",instance="n:9092"}', values: 0x9 1x300}
    alert_rule_test:
      - {alertname: SluiceNodeReadOnly, eval_time: 10m, exp_alerts: []}
      - alertname: SluiceNodeReadOnly
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c, instance: 'n:9092'}
            exp_annotations:
              summary: Node n:9092 rejects writes.
              description: Its disk is nearly full, or the backlog of its pipes has reached the limit.
  - interval: 1m
    input_series:
      - {series: 'sluice_certificate_seconds_left{cluster="c",instance="n:9092"}', values: 1209600x9 1209599x300}
      - {series: 'sluice_internal_certificate_seconds_left{cluster="c",instance="n:9092"}', values: NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN}
    alert_rule_test:
      - {alertname: SluiceCertificateExpiring, eval_time: 9m, exp_alerts: []}
      - alertname: SluiceCertificateExpiring
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, instance: 'n:9092'}
            exp_annotations:
              summary: A certificate of n:9092 expires within 14 days or has expired.
              description: Renew the certificate in key_store_path or internal_key_store_path.
  - interval: 1m
    input_series:
      - {series: 'sluice_writes_rejected_total{cluster="c",instance="n:9092",code="507"}', values: _x10 1x300}
    alert_rule_test:
      - {alertname: SluiceWritesRejected, eval_time: 9m, exp_alerts: []}
      - {alertname: SluiceWritesRejected, eval_time: 21m, exp_alerts: []}
      - alertname: SluiceWritesRejected
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, instance: 'n:9092'}
            exp_annotations:
              summary: Node n:9092 has rejected writes.
              description: Its node.log names the clients and the reasons.
  - interval: 1m
    input_series:
      - {series: 'sluice_schema_memory_bytes{cluster="c",instance="n:9092"}', values: 80x9 81x300}
      - {series: 'sluice_schema_memory_limit_bytes{cluster="c",instance="n:9092"}', values: 100x300}
    alert_rule_test:
      - {alertname: SluiceSchemaMemoryHigh, eval_time: 19m, exp_alerts: []}
      - alertname: SluiceSchemaMemoryHigh
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, instance: 'n:9092'}
            exp_annotations:
              summary: The schema of n:9092 is near its memory limit.
              description: Delete series or give the node more memory.
  - interval: 1m
    input_series:
      - {series: 'sluice_metadata_leads{cluster="c",instance="n:9092"}', values: 1x9 0x300}
      - {series: 'sluice_metadata_leads{cluster="c",instance="m"}', values: 0x300}
      - {series: 'sluice_metadata_leads{cluster="d"}', values: 1x300}
    alert_rule_test:
      - {alertname: SluiceNoConfigLeader, eval_time: 10m, exp_alerts: []}
      - alertname: SluiceNoConfigLeader
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c}
            exp_annotations:
              summary: The ConfigNodes of c have no leader.
              description: Start the ConfigNodes that are down.
  - interval: 1m
    input_series:
      - {series: 'sluice_cluster_regions_without_leader{cluster="c",instance="n:9092"}', values: 0x9 1x300}
    alert_rule_test:
      - {alertname: SluiceRegionUnavailable, eval_time: 10m, exp_alerts: []}
      - alertname: SluiceRegionUnavailable
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c}
            exp_annotations:
              summary: Regions of c have no leader.
              description: SHOW REGIONS lists them. Start enough DataNodes for a quorum.
  - interval: 1m
    input_series:
      - {series: 'sluice_cluster_replicas_down{cluster="c",instance="n:9092"}', values: 0x9 1x300}
    alert_rule_test:
      - {alertname: SluiceReplicaDown, eval_time: 19m, exp_alerts: []}
      - alertname: SluiceReplicaDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c}
            exp_annotations:
              summary: Replicas of c are down.
              description: SHOW REGIONS lists them.
  - interval: 1m
    input_series:
      - {series: 'sluice_scrub_damaged_files{cluster="c",instance="n:9092"}', values: 0x9 1x300}
    alert_rule_test:
      - {alertname: SluiceFileCorrupt, eval_time: 24m, exp_alerts: []}
      - alertname: SluiceFileCorrupt
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c, instance: 'n:9092'}
            exp_annotations:
              summary: Node n:9092 has a corrupt file that it could not repair.
              description: Its node.log names the file.
  - interval: 1m
    input_series:
      - {series: 'sluice_unknown_regions{cluster="c",instance="n:9092"}', values: 0x9 1x300}
    alert_rule_test:
      - {alertname: SluiceUnknownRegions, eval_time: 19m, exp_alerts: []}
      - alertname: SluiceUnknownRegions
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, instance: 'n:9092'}
            exp_annotations:
              summary: Node n:9092 has data that belongs to no database.
              description: The metadata is older than the data. Its node.log names the regions.
  - interval: 1m
    input_series:
      - {series: 'sluice_clock_trusted{cluster="c",instance="n:9092"}', values: 1x9 0x300}
    alert_rule_test:
      - {alertname: SluiceClockUntrusted, eval_time: 189m, exp_alerts: []}
      - alertname: SluiceClockUntrusted
        eval_time: 190m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, instance: 'n:9092'}
            exp_annotations:
              summary: The clock of n:9092 keeps jumping.
              description: Expired data is not removed until time synchronization is fixed.
  - interval: 1m
    input_series:
      - {series: 'sluice_node_problem{cluster="c",instance="n:9092",kind="mqtt_broker"}', values: 0x9 1x300}
    alert_rule_test:
      - {alertname: SluiceNodeProblem, eval_time: 14m, exp_alerts: []}
      - alertname: SluiceNodeProblem
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, instance: 'n:9092', kind: mqtt_broker}
            exp_annotations:
              summary: Node n:9092 has a problem of kind mqtt_broker.
              description: SHOW CONTINUOUS QUERIES or the node's log gives the cause.
  - interval: 1m
    input_series:
      - {series: 'sluice_problem{cluster="c",code="BACKUP_OVERDUE",severity="warning",kind="node",name="DataNode 1",silenced="false"}', values: _x10 1x300}
      - {series: 'sluice_problem{cluster="c",code="CLOCK",severity="critical",kind="edge",name="site09",silenced="false"}', values: _x10 1x300}
      - {series: 'sluice_problem{cluster="c",code="CLOCK",severity="critical",kind="edge",name="site17",silenced="true"}', values: 1x300}
    alert_rule_test:
      - {alertname: SluiceBackupOverdue, eval_time: 14m, exp_alerts: []}
      - alertname: SluiceBackupOverdue
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, name: DataNode 1}
            exp_annotations:
              summary: The backup of DataNode 1 is overdue.
              description: Run sluice backup, and check its schedule.
      - {alertname: SluiceEdgeProblem, eval_time: 14m, exp_alerts: []}
      - alertname: SluiceEdgeProblem
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c, name: site09, code: CLOCK}
            exp_annotations:
              summary: Edge site09 has the problem CLOCK.
              description: SHOW PROBLEMS gives the cause and the remedy.
  - interval: 1m
    input_series:
      - {series: 'sluice_problem{cluster="c",code="BACKUP_FAILED",severity="critical",kind="cluster",name="c",silenced="false"}', values: _x10 1x300}
    alert_rule_test:
      - {alertname: SluiceBackupFailed, eval_time: 14m, exp_alerts: []}
      - alertname: SluiceBackupFailed
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c, code: BACKUP_FAILED}
            exp_annotations:
              summary: The scheduled backups report BACKUP_FAILED.
              description: SHOW BACKUP gives the cause.
