# Scrapes the cluster of cluster/up. For your own cluster, change the scheme, the token file and the targets.
# Use one job per cluster, with a name that begins with "bandera": the alerts and the dashboard group by job.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: bandera
    scheme: http
    authorization:
      credentials_file: ../../.bandera/metrics-token
    static_configs:
      # The web address of every node, not that of a load balancer.
      - targets: ["127.0.0.1:7201", "127.0.0.1:7202", "127.0.0.1:7203"]
