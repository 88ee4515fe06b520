# Prometheus alert rules for Sluice. They expect the job name "sluice" and a label "cluster" on each target.
# The thresholds are starting points; see docs/operate/prometheus.md. Test changes with: promtool test rules alerts-test.yml
groups:
  - name: sluice-fleet
    rules:
      - alert: SluiceEdgeSilent
        expr: max by (cluster, name, pipe) (sluice_sender_problem{state="silent"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Edge {{ $labels.name }} is silent.
          description: Check its power and its network link. If it is gone for good, run DROP SENDER.
      - alert: SluiceEdgeRefused
        expr: sum by (cluster) (sluice_senders{state="refused"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Cluster {{ $labels.cluster }} refuses senders.
          description: SHOW SENDERS names them and gives the cause.
      - alert: SluiceEdgeProblem
        expr: max by (cluster, name, code, severity) (sluice_problem{kind="edge",silenced="false",code!~"SILENT|REFUSED|BACKLOG|BACKUP_OVERDUE"}) > 0
        for: 5m
        annotations:
          summary: Edge {{ $labels.name }} has the problem {{ $labels.code }}.
          description: SHOW PROBLEMS gives the cause and the remedy.
      - alert: SluiceEdgeBehind
        expr: max by (cluster, name, pipe) (sluice_sender_problem{state="behind"}) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: Edge {{ $labels.name }} is behind.
          description: SHOW SENDERS gives the cause and the backlog.
  - name: sluice-pipes
    rules:
      - alert: SluicePipeError
        expr: max by (cluster, pipe) (sluice_pipe_health) == 2
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Pipe {{ $labels.pipe }} shows ERROR.
          description: SHOW PIPE name DETAILS at the sender gives the cause.
      - alert: SluicePipeWarning
        expr: max by (cluster, pipe) (sluice_pipe_health) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: Pipe {{ $labels.pipe }} shows WARN.
          description: Series may be quarantined. SHOW PIPE name DETAILS at the sender gives the cause.
      - alert: SluicePipeBehind
        expr: max by (cluster, pipe) (sluice_pipe_backlog_seconds) > 600
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Pipe {{ $labels.pipe }} has unsent data that is older than 10 minutes.
          description: The link is down, or too slow for the data.
      - alert: SluicePipeStalled
        expr: |
          count by (cluster, pipe) (
            sluice_pipe_caught_up == 0 unless (sluice_pipe_seconds_since_acknowledgement >= 0) <= 300
            unless sluice_pipe_bytes_per_second > 0
          )
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Pipe {{ $labels.pipe }} makes no progress.
          description: SHOW PIPE name DETAILS at the sender gives the cause.
      - alert: SluicePipeStopped
        expr: max by (cluster) (sluice_cluster_pipes{status="stop"}) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: A pipe of {{ $labels.cluster }} is stopped.
          description: Its backlog grows until you run START PIPE or DROP PIPE.
      - alert: SluiceDataDropped
        expr: |
          max by (cluster, database) (
            sluice_region_dropped_unsent_bytes - min_over_time(sluice_region_dropped_unsent_bytes[6h])
          ) > 0
        labels: {severity: critical}
        annotations:
          summary: Unsent data of {{ $labels.database }} was deleted.
          description: SHOW PIPE name QUARANTINE lists what was lost. Restore the link or add disk space.
  - name: sluice-nodes
    rules:
      - alert: SluiceNodeDown
        expr: up{job="sluice"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.instance }} is down.
          description: Prometheus cannot scrape it. Read the end of its node.log.
      - alert: SluiceDiskLow
        expr: sluice_disk_free_bytes / sluice_disk_total_bytes < 0.15
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The data disk of {{ $labels.instance }} has less than 15% free.
          description: Free or add space before the node becomes read-only.
      - alert: SluiceNodeReadOnly
        expr: sluice_read_only == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.instance }} rejects writes.
          description: Its disk is nearly full, or the backlog of its pipes has reached the limit.
      - alert: SluiceNodeProblem
        expr: sluice_node_problem == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} has a problem of kind {{ $labels.kind }}.
          description: SHOW CONTINUOUS QUERIES or the node's log gives the cause.
      - alert: SluiceBackupFailed
        expr: max by (cluster, code) (sluice_problem{kind!="edge",code=~"BACKUP_FAILED|BACKUP_DAMAGED|BACKUP_IN_HOME",silenced="false"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The scheduled backups report {{ $labels.code }}.
          description: SHOW BACKUP gives the cause.
      - alert: SluiceBackupOverdue
        expr: max by (cluster, name) (sluice_problem{code="BACKUP_OVERDUE",silenced="false"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The backup of {{ $labels.name }} is overdue.
          description: Run sluice backup, and check its schedule.
      - alert: SluiceCertificateExpiring
        expr: min by (cluster, instance) ({__name__=~"sluice_(internal_)?certificate_seconds_left"}) < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: A certificate of {{ $labels.instance }} expires within 14 days or has expired.
          description: Renew the certificate in key_store_path or internal_key_store_path.
      - alert: SluiceWritesRejected
        expr: |
          sum by (cluster, instance) (
            # The counter of a status code appears only with its first rejection, which increase() would miss.
            (sluice_writes_rejected_total unless sluice_writes_rejected_total offset 10m)
            or increase(sluice_writes_rejected_total[10m])
          ) > 0
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} has rejected writes.
          description: Its node.log names the clients and the reasons.
      - alert: SluiceSchemaMemoryHigh
        expr: sluice_schema_memory_bytes / sluice_schema_memory_limit_bytes > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The schema of {{ $labels.instance }} is near its memory limit.
          description: Delete series or give the node more memory.
      - alert: SluiceNoConfigLeader
        expr: sum by (cluster) (sluice_metadata_leads) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The ConfigNodes of {{ $labels.cluster }} have no leader.
          description: Start the ConfigNodes that are down.
      - alert: SluiceRegionUnavailable
        expr: max by (cluster) (sluice_cluster_regions_without_leader) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Regions of {{ $labels.cluster }} have no leader.
          description: SHOW REGIONS lists them. Start enough DataNodes for a quorum.
      - alert: SluiceReplicaDown
        expr: max by (cluster) (sluice_cluster_replicas_down) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Replicas of {{ $labels.cluster }} are down.
          description: SHOW REGIONS lists them.
      - alert: SluiceFileCorrupt
        expr: sluice_scrub_damaged_files > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.instance }} has a corrupt file that it could not repair.
          description: Its node.log names the file.
      - alert: SluiceUnknownRegions
        expr: sluice_unknown_regions > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} has data that belongs to no database.
          description: The metadata is older than the data. Its node.log names the regions.
      - alert: SluiceClockUntrusted
        expr: sluice_clock_trusted == 0
        for: 3h
        labels: {severity: warning}
        annotations:
          summary: The clock of {{ $labels.instance }} keeps jumping.
          description: Expired data is not removed until time synchronization is fixed.
