# Prometheus alerting rules for SwarmDNS. List this file under rule_files. The thresholds assume default
# settings, one Prometheus job per cluster, and a scrape interval of at most one minute. swarmctl status
# reports the same problems on any node.
groups:
  - name: swarmdns
    rules:
      - alert: SwarmdnsNodeDown
        expr: up == 0 and on (job, instance) last_over_time(swarmdns_build_info[1d])
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is down, unresponsive, or unreachable from Prometheus"
          description: "Run swarmctl status on another node. If it also reports this node as silent, restart the node; the end of its log shows why it stopped. If it reports the node as alive, repair the connection from Prometheus to the metrics endpoint. If the node was removed, delete it from the Prometheus targets."
      - alert: SwarmdnsNodeSilent
        expr: avg by (job, node) (swarmdns_swarm_node_up) <= 0.5
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is unreachable from the other nodes"
          description: "Start the node. If it is running, check its clock, and check that it and the other nodes can connect to each other on swarm.port and the following ports (7530 and up). Only if the node is permanently lost, run swarmctl node remove {{ $labels.node }}."
      - alert: SwarmdnsTooFewVoters
        expr: >-
          max by (job) (swarmdns_swarm_voters) < max by (job) (swarmdns_swarm_voters_wanted)
          and max by (job) (max_over_time(swarmdns_swarm_voters[7d])) >= max by (job) (swarmdns_swarm_voters_wanted)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The number of voters has dropped to {{ $value }}: one more failure can block all changes"
          description: "Return a drained node to service (swarmctl node undrain NODE), or add a primary node or a witness (swarmctl token create). If the cluster was reduced on purpose, this alert resolves after a week."
      - alert: SwarmdnsRestartsOften
        expr: changes(process_start_time_seconds[15m]) > 4 and on (job, instance) swarmdns_build_info
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has restarted more than four times in 15 minutes"
          description: "The node's log shows why it exits. Exit code 3 means that the Java heap is full: raise -Xmx in SWARMDNS_JAVA_OPTS."
      - alert: SwarmdnsNotReady
        expr: swarmdns_state{state="READY"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not been READY for 5 minutes"
          description: "http://{{ $labels.instance }}/ready shows the node's state and warnings. If the state is DRAINING, run swarmctl node undrain NODE when maintenance is complete. If it is INITIALIZE, the node is still loading zones or is not receiving changes from the leader: check its disk and its log port (7532 and up)."
      - alert: SwarmdnsNoLeader
        expr: >-
          swarmdns_swarm_group_leaderless
          or on (job, instance) (swarmdns_swarm_leader_known == 0 or swarmdns_swarm_groups_without_leader > 0)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no leader{{ if $labels.group }} for placement group {{ $labels.group }}{{ end }}: zones cannot be changed through this node"
          description: "Queries are still answered. A majority of the voters{{ if $labels.voters }} ({{ $labels.voters }}){{ end }} must be able to connect to each other{{ if $labels.port }} on TCP port {{ $labels.port }}{{ end }}: start the stopped nodes, or repair the network. If other nodes have a leader, this node is partitioned or its disk is full. If voters are permanently lost, swarmctl status shows the command that recovers the group."
      - alert: SwarmdnsLeaderSilent
        expr: swarmdns_swarm_leader_silent_seconds > 300 unless on (job, instance) process_uptime_seconds < 300
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} may be serving outdated zones"
          description: "The node has not been in sync with a leader for 5 minutes. It keeps serving each zone until the zone's SOA EXPIRE time has passed. Compare the output of swarmctl status on this node and on another node. Then start any stopped nodes, or repair this node's network or disk."
      - alert: SwarmdnsZonesExpired
        expr: swarmdns_zone_expiry_seconds < 0 or on (job, instance) swarmdns_swarm_zones_expired > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} returns SERVFAIL for expired zones"
          description: "{{ if eq $labels.without `primary` }}The zones could not be refreshed from their primary server within their SOA EXPIRE time; swarmctl status shows the reason. Fix the cause and run swarmctl zone refresh ZONE. To serve a zone immediately without its primary server, run swarmctl zone release ZONE.{{ else }}The node has had no contact with a leader for longer than the zones' SOA EXPIRE time. Start any stopped nodes, or repair this node's network. Run swarmctl status on this node to list the zones.{{ end }}"
      - alert: SwarmdnsZonesExpireSoon
        expr: swarmdns_zone_expiry_seconds >= 0 < 86400
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "A zone on {{ $labels.instance }} expires in {{ $value | humanizeDuration }}, because there is no contact with its {{ $labels.without }}"
          description: "Once the zone has expired, queries for it get SERVFAIL. Run swarmctl status on this node to see which leader or primary server is unavailable, and restore it.{{ if eq $labels.without `primary` }} To keep serving the zone without its primary server, run swarmctl zone release ZONE.{{ end }}"
      - alert: SwarmdnsPrimaryFails
        expr: max by (job) (swarmdns_zones_unconfirmed) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Secondary zones that cannot be refreshed from their primary servers: {{ $value }}"
          description: "The last transferred version of each zone is served until it expires. swarmctl status shows the first affected zone and the reason. Fix the cause, then run swarmctl zone refresh ZONE."
      - alert: SwarmdnsLeaderChangesOften
        expr: >-
          max by (job) (changes(swarmdns_swarm_term[15m]))
          - sum by (job) (changes(process_start_time_seconds[15m])) > 4
        labels: {severity: warning}
        annotations:
          summary: "There were more than four leader elections in 15 minutes, not counting restarts"
          description: "Each election delays changes. The nodes' logs show the times of the elections. Check for an unstable network, and for machines that are short of CPU time or memory."
      - alert: SwarmdnsNodeBehind
        expr: >-
          min by (job, node) (swarmdns_swarm_lag_entries and on (job, instance) swarmdns_swarm_leader == 1) > 1000
          unless min by (job, node) (swarmdns_swarm_node_up) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has been more than 1,000 changes behind the leader for 5 minutes"
          description: "If the node's LAG in swarmctl status is decreasing, wait. Otherwise check the node's disk, and check that the leader can connect to its log port (7532 and up)."
      - alert: SwarmdnsZonesDiffer
        expr: swarmdns_swarm_diverged_nodes > 0
        labels: {severity: critical}
        annotations:
          summary: "The zone data differs between nodes"
          description: "swarmctl status lists the affected nodes. A node that differs from a majority of the voters automatically downloads its zones again. If the alert persists, check that node's log."
      - alert: SwarmdnsLogNotWell
        expr: swarmdns_swarm_log{health="ok"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The replicated log on {{ $labels.instance }} is out of disk space, has stopped, or was repaired"
          description: "swarmctl status shows which case applies. If space is low, free space on the file system of the data directory, but do not delete files in that directory; the node resumes automatically. Otherwise check the disk. After a repair, restart the node to clear this alert."
      - alert: SwarmdnsDiskFills
        expr: >-
          predict_linear(swarmdns_swarm_disk_free_bytes[6h], 86400) < 0
          and predict_linear(swarmdns_swarm_disk_free_bytes[30m], 86400) < 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is predicted to be full within a day"
          description: "A node with a full disk rejects changes. Free space on the file system of the data directory, or enlarge the disk."
      - alert: SwarmdnsDiskLow
        expr: swarmdns_swarm_disk_free_bytes < swarmdns_swarm_disk_warning_bytes
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} has only {{ $value | humanize1024 }}B free"
          description: "As the disk fills up, backups stop first, then changes. swarmctl status shows the data directory. Free space on its file system, but do not delete files in the data directory. If its backup subdirectory is large, shorten the retention periods (backup.keep-daily and the other backup.keep-* keys)."
      - alert: SwarmdnsHeapFull
        expr: >-
          min_over_time(sum by (job, instance) (jvm_memory_used_bytes{area="heap"})[5m:15s])
          > 0.85 * sum by (job, instance) (jvm_memory_max_bytes{area="heap"} > 0)
          and on (job, instance) swarmdns_build_info
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The Java heap of {{ $labels.instance }} is nearly full"
          description: "The node exits if its heap runs out. Raise -Xmx in SWARMDNS_JAVA_OPTS, and restart the node."
      - alert: SwarmdnsMemoryLimitNear
        expr: swarmdns_memory_spare_ratio < 0.1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has nearly reached its memory limit"
          description: "Imports and new zones may be rejected. Raise the memory limit of the container or service, or delete zones."
      - alert: SwarmdnsMemoryGrows
        expr: >-
          process_resident_memory_bytes - swarmdns_off_heap_bytes
          - on (job, instance) sum by (job, instance) (jvm_memory_max_bytes{area="heap"} > 0) > 2^30
          and on (job, instance) deriv(process_resident_memory_bytes[6h]) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanize1024 }}B of memory in addition to its zones and Java heap, and the amount is growing"
          description: "This may be a memory leak. Restart the node before the machine runs out of memory, and file a bug report with the node's metrics."
      - alert: SwarmdnsClocksApart
        expr: abs(quantile by (job, instance) (0.5, swarmdns_swarm_clock_offset_seconds)) > 120
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the other nodes' clocks by more than two minutes"
          description: "Check timedatectl on this node, or on both nodes of a two-node cluster. TSIG-signed transfers fail at a difference of five minutes, and nodes reject each other's certificates at ten minutes."
      - alert: SwarmdnsCertificateExpires
        expr: swarmdns_swarm_certificate_expiry_seconds < 5 * 86400
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The node certificate of {{ $labels.instance }} was not renewed and has less than five days left"
          description: "Check the node's clock, and check that it can connect to a primary node. Its log shows why the renewal fails. If the certificate expires, the node must rejoin the cluster with a new join token."
      - alert: SwarmdnsTlsCertificateExpires
        expr: swarmdns_certificate_expiry_seconds{certificate="tls"} < 5 * 86400 unless on (job, instance) swarmdns_certificates_overdue == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "A TLS certificate that {{ $labels.instance }} presents to clients was not renewed in time"
          description: "For an automatic certificate, run swarmctl certificate show. Otherwise, renew the files that are configured as certificate and private-key in the tls, doh, api or dyndns section. The node reloads them automatically and logs the reload. A node without configured files uses a self-signed certificate, and creates a new one when it restarts."
      - alert: SwarmdnsClusterCertificateExpires
        expr: min by (job, certificate) (swarmdns_certificate_expiry_seconds{certificate=~"issuer|administrator"}) < 30 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "An {{ $labels.certificate }} certificate has expired or expires within 30 days"
          description: "{{ if eq $labels.certificate `issuer` }}Once the issuer certificate has expired, the nodes reject each other's connections. Retrieve the cluster's root key, and run swarmctl issuer replace --root-key FILE.{{ else }}swarmctl status names the administrator. Create a new identity with swarmctl admin create NAME, and revoke the old one.{{ end }}"
      - alert: SwarmdnsRootCertificateExpires
        expr: min by (job) (swarmdns_certificate_expiry_seconds{certificate="root"}) < 365 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The cluster's root certificate has expired or expires within a year"
          description: "Restore a backup into a new cluster with swarmdnsd restore --from VAULT --key FILE, and join the nodes to that cluster."
      - alert: SwarmdnsZoneRefused
        expr: swarmdns_zones_failed > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejected the latest version of some zones"
          description: "The previous version of each zone is still served, if there is one. http://{{ $labels.instance }}/ready shows the file, the line and the error. Correct the zone file, and reload the node (systemctl reload swarmdns, or SIGHUP)."
      # The last condition resolves the alert after a restart, when the SERVFAIL series no longer exists.
      - alert: SwarmdnsServfail
        expr: >-
          sum without (rcode) (irate(swarmdns_responses_total{rcode="SERVFAIL"}[3m]))
          / sum without (rcode) (irate(swarmdns_responses_total[3m])) > 0.01
          and ignoring (rcode) swarmdns_responses_total{rcode="SERVFAIL"}
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} answers more than 1 % of all queries with SERVFAIL"
          description: "Either zones have expired (swarmctl status shows the reason), or all nodes that hold some zones are unreachable (swarmctl group list shows which nodes to start)."
      - alert: SwarmdnsRefused
        expr: >-
          sum without (rcode) (irate(swarmdns_responses_total{rcode="REFUSED"}[3m]))
          / sum without (rcode) (irate(swarmdns_responses_total[3m])) > 0.25
          and sum without (rcode) (irate(swarmdns_responses_total{rcode="REFUSED"}[3m])) > 10
          and ignoring (rcode) swarmdns_responses_total{rcode="REFUSED"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} answers more than 25 % of all queries with REFUSED"
          description: "http://{{ $labels.instance }}/busiest lists the queried names under not_served. If one of your zones is listed, swarmctl zone list --deleted shows who deleted it, and swarmctl zone undelete ZONE restores it. Queries for other domains are harmless."
      - alert: SwarmdnsSlowAnswers
        expr: histogram_quantile(0.9, rate(swarmdns_client_wait_seconds_bucket[2m])) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} takes longer than 50 ms to answer more than 10 % of all queries"
          description: "The node is short of CPU time. Check for other processes on the machine, container CPU limits, and swapping. http://{{ $labels.instance }}/busiest lists the busiest clients."
      - alert: SwarmdnsQueriesLost
        expr: irate(swarmdns_frontend_events_total{event="udp_receive_full"}[3m]) > 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is losing UDP queries, because they arrive faster than it can read them"
          description: "http://{{ $labels.instance }}/busiest lists the busiest clients. If the traffic is an attack, filter it before it reaches the node. Otherwise give the node more CPU time, or add nodes."
      - alert: SwarmdnsAnswersLost
        expr: irate(swarmdns_frontend_events_total{event="udp_send_full"}[3m]) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is losing UDP answers, because its send buffer is full"
          description: "The node produces answers faster than the network can carry them. http://{{ $labels.instance }}/busiest lists the busiest clients. If the traffic is an attack, lower the rate limits. Otherwise check the machine's network link."
      - alert: SwarmdnsManyLimited
        expr: >-
          increase(swarmdns_query_events_total{event="dropped_rate_limited"}[5m]) > 10000
          and irate(swarmdns_query_events_total{event="dropped_rate_limited"}[3m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is dropping many queries because of response rate limiting"
          description: "http://{{ $labels.instance }}/busiest lists the busiest clients. If one of them is your own resolver, add it to rate-limit.exempt and reload the node. During an attack, the source addresses may be spoofed, and dropping the queries is intended."

      - alert: SwarmdnsSecondaryBehind
        expr: swarmdns_secondaries_behind > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A secondary server has had outdated zones for 15 minutes"
          description: "swarmctl secondary list shows the server and the reason. swarmctl secondary show ZONE shows the serial on each secondary server."
      - alert: SwarmdnsSignaturesEnd
        expr: swarmdns_signatures_valid_seconds < 5 * 86400
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "The DNSSEC signatures of a zone are not being renewed, and expire in less than five days"
          description: "The log of {{ $labels.instance }} shows the zone and the reason. swarmctl dnssec status ZONE shows when the signatures expire, and whether new signatures from an offline KSK are needed."
      - alert: SwarmdnsSignaturesExpiring
        expr: swarmdns_signatures_zones{state="expiring"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} serves DNSSEC signatures that are about to expire"
          description: "swarmctl status shows the zone, the time and the remedy. A secondary zone, or a zone that was imported with signatures, must be re-signed by its own signer."
      - alert: SwarmdnsSignaturesInvalid
        expr: swarmdns_signatures_zones{state="invalid"} > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} serves DNSSEC signatures that have expired or are not yet valid"
          description: "Validating resolvers answer SERVFAIL for the affected names. swarmctl status shows the zone and the remedy. Also check the clock of the node."
      - alert: SwarmdnsDsMismatch
        expr: max(swarmdns_ds_mismatch_zones) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The parent's DS records match no key of a signed zone, so validating resolvers reject the zone"
          description: "swarmctl status names the zone. Replace its DS records at the registrar with the output of swarmctl dnssec ds ZONE."
      - alert: SwarmdnsChangeRefused
        expr: max(swarmdns_guard_refusals) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A change guard has refused a change in the last hour"
          description: "swarmctl status names the zone, the author, the records and the remedy. Correct the client, or override the guard."
      - alert: SwarmdnsTransferHeld
        expr: max(swarmdns_transfer_held_zones) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "A secondary zone keeps its last version, because the cluster has refused a newer one"
          description: "swarmctl status shows the reason, and when the held zone and its signatures expire. Correct the zone on its primary server, or accept it with swarmctl zone transfer ZONE --override mass-deletion."
      - alert: SwarmdnsSigningDeviceDown
        expr: swarmdns_signing_device_up == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use the HSM that stores DNSSEC keys"
          description: "The node's log shows the reason. Other primary nodes sign in the meantime. If no primary node can use the HSM, changes to the affected zones are rejected."

  - name: swarmdns-backups
    rules:
      - alert: SwarmdnsBackupsNotSetUp
        expr: max by (job) (swarmdns_backup_recipients and on (job, instance) swarmdns_swarm_voters_wanted) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Backups are not set up for this cluster"
          description: "No backups are made until there is a recipient key to encrypt them for. Run swarmctl backup keygen NAME, then swarmctl backup recipients add NAME NAME.pub. Store NAME.key and its passphrase safely outside the cluster."
      - alert: SwarmdnsBackupFails
        expr: max by (job) (swarmdns_backup_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A backup of zones or of a node's files has failed"
          description: "swarmctl status shows the failed backup, the node and the reason. Fix the cause, then run swarmctl backup now."
      - alert: SwarmdnsNoBackup
        expr: max by (job) (swarmdns_backup_groups{spread="none"}) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Some zones have no backup"
          description: "swarmctl backup list shows the affected placement groups and the reason."
      - alert: SwarmdnsBackupLate
        expr: swarmdns_swarm_backup_late_seconds > 1800
        labels: {severity: warning}
        annotations:
          summary: "A backup is more than 30 minutes overdue"
          description: "swarmctl backup list shows the placement group, the time when the backup was due, the node on which it fails, and the reason."
      - alert: SwarmdnsEditsNotSaved
        expr: swarmdns_journal_lacking_seconds > 30
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Recent changes have not been copied to enough backup journals"
          description: "The backups would lack these changes if {{ $labels.instance }} were lost. Its log shows which node cannot store them."
      - alert: SwarmdnsBackupInOneRegion
        expr: swarmdns_backup_groups{spread=~"local|under_spread"} > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The latest backup of some placement groups is stored in only one region"
          description: "If the spread label is local, the nodes in other regions are unreachable or out of space. If it is under_spread, the cluster has no nodes in other regions; add one."
      - alert: SwarmdnsBackupLost
        expr: swarmdns_backup_missing_objects > 0
        labels: {severity: critical}
        annotations:
          summary: "The newest backup on {{ $labels.instance }} needs an object that no vault can replace"
          description: "The node's log names the object. swarmctl backup verify --key FILE VAULT shows which backups are complete, and swarmctl backup now creates a new backup."
      - alert: SwarmdnsBackupNotScrubbed
        expr: swarmdns_backup_scrub_age_seconds > 15 * 86400
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not checked its stored backups for corruption in 15 days"
          description: "The node's log shows why the check (scrub) has not completed."
      - alert: SwarmdnsAliasFailing
        expr: sum by (job) (swarmdns_alias_failures) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} ALIAS records cannot be resolved"
          description: "These names keep their last addresses. swarmctl status names one of them with the reason, and the leader's log names all."
      - alert: SwarmdnsTargetDown
        expr: min by (job, pool, target) (swarmdns_pool_target_up) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Target {{ $labels.target }} of pool {{ $labels.pool }} fails its health check"
          description: "swarmctl pool show POOL lists the error in each region. During planned maintenance, force the target down to silence this alert."
      - alert: SwarmdnsAllTargetsDown
        expr: max by (job) (swarmdns_pools_down) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "All targets of a pool fail their health checks"
          description: "Answers use the next pool, or all targets if no pool is healthy. swarmctl status names the pool, and swarmctl pool show POOL lists the errors."
      - alert: SwarmdnsHealthResultsStale
        expr: swarmdns_pool_targets_stale > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no recent health check results for {{ $value }} targets"
          description: "These targets keep their last state and cannot fail over. swarmctl status names one of them. Make sure that the node can reach a primary node, and that health.allow-networks permits the check."
      # The following rules cover all problems without a rule above; see docs/reference/problems.md.
      - alert: SwarmdnsCriticalProblem
        expr: max by (job, code) (swarmdns_problems{severity="critical", code!~"no-leader|group-without-leader|node-unreachable|diverged|removed|disk-full|node|tls|vault|signatures|transfer-held|pools-down|overload"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The cluster has the problem {{ $labels.code }}"
          description: "swarmctl status shows its subject, cause and remedy."
      - alert: SwarmdnsProblem
        expr: max by (job, code) (swarmdns_problems{severity="warning", code!~"not-in-sync|few-voters|clock-skew|disk|heap|memory|root-expiry|issuer-expiry|administrator-expiry|no-backups|backup-failed|backup-overdue|journal|files|primaries|secondaries|guard-refusal|alias|target-down|checks-stale|servfail|refused|slow|flood"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The cluster has the problem {{ $labels.code }}"
          description: "swarmctl status shows its subject, cause and remedy."
      - alert: SwarmdnsNotice
        expr: max by (job, code) (swarmdns_problems{severity="info", code!~"catching-up"}) > 0
        for: 1d
        labels: {severity: info}
        annotations:
          summary: "The cluster has the problem {{ $labels.code }}"
          description: "swarmctl status shows its subject, cause and remedy."
