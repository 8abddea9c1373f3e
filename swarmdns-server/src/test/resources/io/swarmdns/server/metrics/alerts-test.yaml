# Failure scenarios for promtool: the metrics of the nodes over time, and the alerts that must fire.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: a node is down; a target that is not SwarmDNS is ignored
    interval: 1m
    input_series:
      - {series: 'up{job="dns", instance="n1"}', values: "1x9 0x20"}
      - {series: 'swarmdns_build_info{job="dns", instance="n1", node="n1"}', values: "1x9 stale"}
      - {series: 'up{job="other", instance="n1:1"}', values: "0x30"}
    promql_expr_test:
      - {eval_time: 9m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}
      - eval_time: 12m
        expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        exp_samples: [{labels: '{alertname="SwarmdnsNodeDown", instance="n1"}', value: 1}]

  - name: one of three nodes is unreachable, and then recovers
    interval: 1m
    input_series:
      - {series: 'swarmdns_swarm_node_up{job="dns", instance="n1", node="n1"}', values: "1x30"}
      - {series: 'swarmdns_swarm_node_up{job="dns", instance="n2", node="n1"}', values: "1x30"}
      - {series: 'swarmdns_swarm_node_up{job="dns", instance="n3", node="n1"}', values: "1x5 0x10 1x15"}
      - {series: 'swarmdns_swarm_node_up{job="dns", instance="n1", node="n3"}', values: "1x5 0x10 1x15"}
      - {series: 'swarmdns_swarm_node_up{job="dns", instance="n2", node="n3"}', values: "1x5 0x10 1x15"}
      - {series: 'swarmdns_swarm_node_up{job="dns", instance="n3", node="n3"}', values: "1x30"}
    promql_expr_test:
      - {eval_time: 7m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}
      - eval_time: 12m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples: [{labels: '{alertname="SwarmdnsNodeSilent"}', value: 1}]
      - {eval_time: 20m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}

  - name: a node starts after being down overnight
    interval: 1m
    input_series:
      - {series: 'swarmdns_swarm_leader_silent_seconds{instance="n1"}', values: "40000 0x10"}
      - {series: 'swarmdns_swarm_zones_expired{instance="n1"}', values: "12 0x10"}
      - {series: 'swarmdns_swarm_lag_entries{instance="n2", node="n1"}', values: "90000 5000 0x10"}
    promql_expr_test:
      - {eval_time: 1m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}
      - {eval_time: 8m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}

  - name: a node is partitioned from the others
    interval: 1m
    input_series:
      - {series: 'swarmdns_swarm_leader_silent_seconds{instance="n1"}', values: "0+60x30"}
      - {series: 'swarmdns_swarm_leader_known{instance="n1"}', values: "1 0x30"}
      - {series: 'swarmdns_swarm_lag_entries{instance="n2", node="n1"}', values: "0+300x30"}
      - {series: 'swarmdns_swarm_leader{instance="n2"}', values: "1x30"}
    promql_expr_test:
      - eval_time: 10m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="SwarmdnsLeaderSilent"}', value: 1}
          - {labels: '{alertname="SwarmdnsNodeBehind"}', value: 1}
          - {labels: '{alertname="SwarmdnsNoLeader"}', value: 1}

  - name: SERVFAIL responses occur for five minutes, and then stop
    interval: 15s
    input_series:
      - {series: 'swarmdns_responses_total{rcode="NOERROR", instance="n1"}', values: "0+1000x100"}
      - {series: 'swarmdns_responses_total{rcode="SERVFAIL", instance="n1"}', values: "0+100x20 2000x80"}
    promql_expr_test:
      - eval_time: 5m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples: [{labels: '{alertname="SwarmdnsServfail"}', value: 1}]
      - {eval_time: 6m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}

  - name: the leader changes often, a disk fills up, and there is no backup
    interval: 1m
    input_series:
      - {series: 'swarmdns_swarm_term{job="dns", instance="n1"}', values: "1x200 2+1x10 12x100"}
      - {series: 'process_start_time_seconds{job="dns", instance="n1"}', values: "1x310"}
      - {series: 'swarmdns_swarm_disk_free_bytes{job="dns", instance="n1"}', values: "500000000000-1000000000x310"}
      - {series: 'swarmdns_swarm_disk_free_bytes{job="dns", instance="n2"}', values: "500000000000-10000000x310"}
      - {series: 'swarmdns_backup_groups{job="dns", instance="n1", spread="none"}', values: "1x310"}
    promql_expr_test:
      - eval_time: 30m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
      - eval_time: 210m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="SwarmdnsDiskFills"}', value: 1}
          - {labels: '{alertname="SwarmdnsLeaderChangesOften"}', value: 1}
          - {labels: '{alertname="SwarmdnsNoBackup"}', value: 1}

  - name: the disk warning follows the threshold of each node, and is 1 GiB for earlier versions
    interval: 1m
    input_series:
      - {series: 'swarmdns_swarm_disk_free_bytes{job="dns", instance="small"}', values: "180000000x10"}
      - {series: 'swarmdns_swarm_disk_warning_bytes{job="dns", instance="small"}', values: "40000000x10"}
      - {series: 'swarmdns_swarm_disk_free_bytes{job="dns", instance="low"}', values: "30000000x10"}
      - {series: 'swarmdns_swarm_disk_warning_bytes{job="dns", instance="low"}', values: "40000000x10"}
    promql_expr_test:
      - eval_time: 8m
        expr: count by (instance) (ALERTS{alertname="SwarmdnsDiskLow", alertstate="firing"})
        exp_samples:
          - {labels: '{instance="low"}', value: 1}

  - name: five nodes are restarted, each while it is the leader; a two-node cluster has one voter
    interval: 1m
    input_series:
      - {series: 'swarmdns_swarm_term{job="dns", instance="n1"}', values: "1+1x5 6x10"}
      - {series: 'process_start_time_seconds{job="dns", instance="n1"}', values: "1x0 2x15"}
      - {series: 'process_start_time_seconds{job="dns", instance="n2"}', values: "1x1 2x15"}
      - {series: 'process_start_time_seconds{job="dns", instance="n3"}', values: "1x2 2x15"}
      - {series: 'process_start_time_seconds{job="dns", instance="n4"}', values: "1x3 2x15"}
      - {series: 'process_start_time_seconds{job="dns", instance="n5"}', values: "1x4 2x15"}
      - {series: 'swarmdns_swarm_voters{job="small", instance="s1"}', values: "1x15"}
      - {series: 'swarmdns_swarm_voters_wanted{job="small", instance="s1"}', values: "3x15"}
    promql_expr_test:
      - {eval_time: 10m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}

  - name: memory grows, a node restarts repeatedly, certificates expire; a JVM that is not SwarmDNS is ignored
    interval: 1m
    input_series:
      - {series: 'swarmdns_build_info{job="dns", instance="n1"}', values: "1x90"}
      - {series: 'process_start_time_seconds{job="dns", instance="n1"}', values: "1+60x90"}
      - {series: 'jvm_memory_used_bytes{job="dns", instance="n1", area="heap", id="old"}', values: "490000000x90"}
      - {series: 'jvm_memory_max_bytes{job="dns", instance="n1", area="heap", id="old"}', values: "512000000x90"}
      - {series: 'jvm_memory_max_bytes{job="dns", instance="n1", area="heap", id="eden"}', values: "-1x90"}
      - {series: 'jvm_memory_used_bytes{job="other", instance="x", area="heap"}', values: "99x90"}
      - {series: 'jvm_memory_max_bytes{job="other", instance="x", area="heap"}', values: "100x90"}
      - {series: 'process_resident_memory_bytes{job="dns", instance="n1"}', values: "3000000000+1000000x90"}
      - {series: 'swarmdns_memory_spare_ratio{job="dns", instance="n1"}', values: "0.05x90"}
      - {series: 'swarmdns_off_heap_bytes{job="dns", instance="n1"}', values: "1000000000x90"}
      - {series: 'swarmdns_swarm_certificate_expiry_seconds{job="dns", instance="n1"}', values: "86400x90"}
      - {series: 'swarmdns_certificate_expiry_seconds{job="dns", certificate="administrator"}', values: "86400x90"}
      - {series: 'swarmdns_certificate_expiry_seconds{job="dns", certificate="root"}', values: "86400x90"}
    promql_expr_test:
      - eval_time: 80m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="SwarmdnsCertificateExpires"}', value: 1}
          - {labels: '{alertname="SwarmdnsClusterCertificateExpires"}', value: 1}
          - {labels: '{alertname="SwarmdnsRootCertificateExpires"}', value: 1}
          - {labels: '{alertname="SwarmdnsHeapFull"}', value: 1}
          - {labels: '{alertname="SwarmdnsMemoryGrows"}', value: 1}
          - {labels: '{alertname="SwarmdnsMemoryLimitNear"}', value: 1}
          - {labels: '{alertname="SwarmdnsRestartsOften"}', value: 1}

  - name: a short-lived certificate raises an alert only when its renewal is overdue
    interval: 1m
    input_series:
      - {series: 'swarmdns_certificate_expiry_seconds{instance="n1", certificate="tls"}', values: "15600-60x30"}
      - {series: 'swarmdns_certificates_overdue{instance="n1"}', values: "0x19 1x10"}
    promql_expr_test:
      - {eval_time: 19m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}
      - eval_time: 30m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="SwarmdnsTlsCertificateExpires"}', value: 1}

  - name: the signatures of a zone that is signed elsewhere expire, and are then renewed
    interval: 1m
    input_series:
      - {series: 'swarmdns_signatures_zones{instance="n1", state="expiring"}', values: "0x4 1x14 0x20"}
      - {series: 'swarmdns_signatures_zones{instance="n1", state="invalid"}', values: "0x19 1x9 0x10"}
    promql_expr_test:
      - {eval_time: 10m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}
      - eval_time: 17m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples: [{labels: '{alertname="SwarmdnsSignaturesExpiring"}', value: 1}]
      - eval_time: 25m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples: [{labels: '{alertname="SwarmdnsSignaturesInvalid"}', value: 1}]
      - {eval_time: 35m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}

  - name: a target fails, then its whole pool fails, and then one node receives no results
    interval: 1m
    input_series:
      - {series: 'swarmdns_pool_target_up{job="dns", instance="n1", pool="eu", target="192.0.2.1"}', values: "1 0x18 1x20"}
      - {series: 'swarmdns_pool_target_up{job="dns", instance="n2", pool="eu", target="192.0.2.1"}', values: "1 0x18 1x20"}
      - {series: 'swarmdns_pools_down{job="dns", instance="n1"}', values: "0x11 1x7 0x20"}
      - {series: 'swarmdns_pool_targets_stale{job="dns", instance="n2"}', values: "0x24 2x15"}
    promql_expr_test:
      - {eval_time: 4m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}
      - eval_time: 10m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples: [{labels: '{alertname="SwarmdnsTargetDown"}', value: 1}]
      - eval_time: 15m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="SwarmdnsAllTargetsDown"}', value: 1}
          - {labels: '{alertname="SwarmdnsTargetDown"}', value: 1}
      - {eval_time: 23m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}
      - eval_time: 30m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples: [{labels: '{alertname="SwarmdnsHealthResultsStale"}', value: 1}]

  - name: an ALIAS record keeps failing across a change of leader
    interval: 1m
    input_series:
      - {series: 'swarmdns_alias_failures{job="dns", instance="n1"}', values: "1x5 0x20"}
      - {series: 'swarmdns_alias_failures{job="dns", instance="n2"}', values: "0x5 1x10 0x10"}
    promql_expr_test:
      - {eval_time: 8m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}
      - eval_time: 12m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples: [{labels: '{alertname="SwarmdnsAliasFailing"}', value: 1}]
      - {eval_time: 20m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}

  - name: problems fire the alert of their severity, unless they have their own
    interval: 1m
    input_series:
      - {series: 'swarmdns_problems{job="dns", instance="n1", code="vault-unusable", severity="critical"}', values: "1x20"}
      - {series: 'swarmdns_problems{job="dns", instance="n2", code="vault-unusable", severity="critical"}', values: "1x20"}
      - {series: 'swarmdns_problems{job="dns", instance="n1", code="vault", severity="critical"}', values: "1x20"}
      - {series: 'swarmdns_problems{job="dns", instance="n1", code="task-failing", severity="warning"}', values: "1x20"}
      - {series: 'swarmdns_problems{job="dns", instance="n1", code="drain", severity="info"}', values: "1x20"}
    promql_expr_test:
      - {eval_time: 1m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})'}
      - eval_time: 15m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="SwarmdnsCriticalProblem"}', value: 1}
          - {labels: '{alertname="SwarmdnsProblem"}', value: 1}
