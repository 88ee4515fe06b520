# Scrapes the nodes of docker/compose-edge-cloud.yml on their inner networks.
# They have its addresses in plain_login_networks. Between machines, use TLS: see docs/operate/prometheus.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [/etc/sluice-monitoring/alerts.yml]
scrape_configs:
  - job_name: sluice
    authorization: {credentials_file: /run/secrets/metrics/token}
    static_configs:
      # The ConfigNode of a standalone node listens only on the container's loopback address.
      - labels: {cluster: edge}
        targets: ["172.30.3.11:9092"]
      - labels: {cluster: plant}
        targets: ["172.30.1.10:9091", "172.30.1.21:9092", "172.30.1.22:9092"]
      - labels: {cluster: cloud}
        targets: ["172.30.2.11:9091", "172.30.2.12:9091", "172.30.2.13:9091", "172.30.2.31:9092", "172.30.2.32:9092", "172.30.2.33:9092"]
