# Alerts for Prometheus: name this file under rule_files. Thresholds are those of a swarm with the
# usual settings, scraped at least once a minute, as a job of its own. swarmctl status says the same in
# sentences, at any node.
groups:
  - name: swarmdns
    rules:
      - alert: SwarmdnsNodeDown
        expr: up == 0 and on (job, instance) last_over_time(swarmdns_build_info[1d])
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is down, hangs, or cannot be reached by Prometheus"
          description: "Ask swarmctl status at another node. If this one is silent there, too, restart it; the end of its log says why it stopped. If it is alive there, mend the way to its metrics. If it was removed, take it out of Prometheus' targets."
      - alert: SwarmdnsNodeSilent
        expr: avg by (job, node) (swarmdns_swarm_node_up) <= 0.5
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "The other nodes do not hear {{ $labels.node }}"
          description: "Start it. If it runs, check its clock, and that it and the others reach each other on swarm.port and the ports after it (7530 and up). Only if it is gone for good: swarmctl node remove {{ $labels.node }}."
      - alert: SwarmdnsTooFewVoters
        expr: >-
          max by (job) (swarmdns_swarm_voters) < max by (job) (swarmdns_swarm_voters_wanted)
          and max by (job) (max_over_time(swarmdns_swarm_voters[7d])) >= max by (job) (swarmdns_swarm_voters_wanted)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Fewer nodes vote than before, {{ $value }}: one failure can stop all changes"
          description: "Take a drained node back (swarmctl node undrain), or let a primary or a witness join (swarmctl token create). If the cluster is meant to be so small, this ends after a week."
      - alert: SwarmdnsRestartsOften
        expr: changes(process_start_time_seconds[15m]) > 4 and on (job, instance) swarmdns_build_info
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} starts again and again"
          description: "Its log says why it ends. Exit code 3 is a full heap: raise -Xmx in SWARMDNS_JAVA_OPTS."
      - alert: SwarmdnsNotReady
        expr: swarmdns_state{state="READY"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not been READY for 5 minutes"
          description: "http://{{ $labels.instance }}/ready has its state and warnings. DRAINING: swarmctl node undrain, when the work is done. INITIALIZE: it still loads zones, or does not get the leader's changes: check its disk, and its log port (7532 and up)."
      - alert: SwarmdnsNoLeader
        expr: >-
          swarmdns_swarm_group_leaderless
          or on (job, instance) (swarmdns_swarm_leader_known == 0 or swarmdns_swarm_groups_without_leader > 0)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} knows no leader{{ if $labels.group }} of placement group {{ $labels.group }}{{ end }}: zones cannot be changed from there"
          description: "Queries are answered. A majority of the voters{{ if $labels.voters }} ({{ $labels.voters }}){{ end }} must reach each other{{ if $labels.port }} on TCP port {{ $labels.port }}{{ end }}: start the silent nodes, or repair the network. If other nodes know a leader, this one is cut off or has a full disk. If voters are permanently lost, swarmctl status shows the command that recovers the group."
      - alert: SwarmdnsLeaderSilent
        expr: swarmdns_swarm_leader_silent_seconds > 300 unless on (job, instance) process_uptime_seconds < 300
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} answers with zones that may be old"
          description: "It has not been level with a leader for 5 minutes, and answers until their SOA EXPIRE has passed. Compare swarmctl status there and at another node: start silent nodes, or mend its network or disk."
      - alert: SwarmdnsZonesExpired
        expr: swarmdns_zone_expiry_seconds < 0 or on (job, instance) swarmdns_swarm_zones_expired > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} answers SERVFAIL for zones that have expired"
          description: "{{ if eq $labels.without `primary` }}Their primary has not confirmed them for their SOA EXPIRE; swarmctl status says why. Mend it and say swarmctl zone refresh ZONE, or answer without it at once: swarmctl zone release ZONE.{{ else }}It has heard no leader for their SOA EXPIRE. Start silent nodes, or mend its network; swarmctl status there names them.{{ end }}"
      - alert: SwarmdnsZonesExpireSoon
        expr: swarmdns_zone_expiry_seconds >= 0 < 86400
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "A zone expires at {{ $labels.instance }} in {{ $value | humanizeDuration }}, for want of its {{ $labels.without }}"
          description: "Then it is answered with SERVFAIL. swarmctl status there says what is missing: bring that back.{{ if eq $labels.without `primary` }} Or keep the zone without it: swarmctl zone release ZONE.{{ end }}"
      - alert: SwarmdnsPrimaryFails
        expr: max by (job) (swarmdns_zones_unconfirmed) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Zones that cannot be had from their primaries: {{ $value }}"
          description: "They stay as they are until they expire. swarmctl status names the first, with the reason. Mend that, then swarmctl zone refresh ZONE."
      - alert: SwarmdnsLeaderChangesOften
        expr: >-
          max by (job) (changes(swarmdns_swarm_term[15m]))
          - sum by (job) (changes(process_start_time_seconds[15m])) > 4
        labels: {severity: warning}
        annotations:
          summary: "Leaders were elected more than four times in 15 minutes, restarts not counted"
          description: "Changes wait each time. The logs of the nodes say when; look for a network that comes and goes, and for machines without processor time or memory."
      - alert: SwarmdnsNodeBehind
        expr: >-
          min by (job, node) (swarmdns_swarm_lag_entries and on (job, instance) swarmdns_swarm_leader == 1) > 1000
          unless min by (job, node) (swarmdns_swarm_node_up) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has lacked many changes of zones for 5 minutes"
          description: "If its LAG in swarmctl status falls, wait. Otherwise check its disk, and that the leader reaches its log port (7532 and up)."
      - alert: SwarmdnsZonesDiffer
        expr: swarmdns_swarm_diverged_nodes > 0
        labels: {severity: critical}
        annotations:
          summary: "Nodes answer with different zones"
          description: "swarmctl status names them. The one that differs from the leader fetches its zones again by itself; if the alert stays, look at its log."
      - alert: SwarmdnsLogNotWell
        expr: swarmdns_swarm_log{health="ok"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The log of {{ $labels.instance }} has no room, has stopped, or was repaired"
          description: "swarmctl status says which. No room: free space where its data is, but delete nothing in the data directory; it goes on by itself. Otherwise check its disk; a restart ends the alert for a repaired log."
      - alert: SwarmdnsDiskFills
        expr: >-
          predict_linear(swarmdns_swarm_disk_free_bytes[6h], 86400) < 0
          and predict_linear(swarmdns_swarm_disk_free_bytes[30m], 86400) < 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full within a day"
          description: "Then the node takes no changes. Free space where its data is, or give it a larger disk."
      - alert: SwarmdnsDiskLow
        # Nodes of earlier versions do not report their threshold, which is 1 GiB.
        expr: >-
          swarmdns_swarm_disk_free_bytes
          < (swarmdns_swarm_disk_warning_bytes or 0 * swarmdns_swarm_disk_free_bytes + 2^30)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left"
          description: "Backups stop first, then changes. swarmctl status names the data directory: free space beside it, and delete nothing inside it. If its backup directory is large, keep backups for less long (backup.keep-daily and the like)."
      - alert: SwarmdnsHeapFull
        expr: >-
          min_over_time(sum by (job, instance) (jvm_memory_used_bytes{area="heap"})[5m:15s])
          > 0.85 * sum by (job, instance) (jvm_memory_max_bytes{area="heap"} > 0)
          and on (job, instance) swarmdns_build_info
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The Java heap of {{ $labels.instance }} is nearly full"
          description: "The node ends when it is. Raise -Xmx in SWARMDNS_JAVA_OPTS, and restart it."
      - alert: SwarmdnsMemoryGrows
        expr: >-
          process_resident_memory_bytes - swarmdns_off_heap_bytes
          - on (job, instance) sum by (job, instance) (jvm_memory_max_bytes{area="heap"} > 0) > 2^30
          and on (job, instance) deriv(process_resident_memory_bytes[6h]) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value | humanize1024 }}B beside its zones and its heap, and grows"
          description: "Restart it before the machine is short of memory, and report it with its metrics."
      - alert: SwarmdnsClocksApart
        expr: abs(quantile by (job, instance) (0.5, swarmdns_swarm_clock_offset_seconds)) > 120
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the other nodes' by minutes"
          description: "Check timedatectl there; of two nodes, at both. From five minutes on signed transfers fail, from ten on nodes refuse each other."
      - alert: SwarmdnsCertificateExpires
        expr: swarmdns_swarm_certificate_expiry_seconds < 5 * 86400
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The certificate of {{ $labels.instance }} should have been renewed"
          description: "Check its clock, and that it reaches a primary; its log says what fails. Once the certificate has ended, the node must join again with a token."
      - alert: SwarmdnsTlsCertificateExpires
        expr: swarmdns_certificate_expiry_seconds{certificate="tls"} < 5 * 86400
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "A certificate for clients at {{ $labels.instance }} ends within five days, or has ended"
          description: "Renew the files that certificate and private-key name under tls, doh, api or dyndns; the node reads them by itself, and its log says so. A node without such files has signed its own, and makes a new one when it is restarted."
      - alert: SwarmdnsClusterCertificateExpires
        expr: min by (job, certificate) (swarmdns_certificate_expiry_seconds{certificate=~"issuer|administrator"}) < 30 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of an {{ $labels.certificate }} ends within 30 days, or has ended"
          description: "{{ if eq $labels.certificate `issuer` }}Then no node trusts another. Fetch the root key, and say swarmctl issuer replace.{{ else }}swarmctl status says whose. Make another with swarmctl admin create, and revoke the old one.{{ end }}"
      - alert: SwarmdnsZoneRefused
        expr: swarmdns_zones_failed > 0
        labels: {severity: warning}
        annotations:
          summary: "The newest content of some zones was refused at {{ $labels.instance }}"
          description: "Older versions are served where there are any. http://{{ $labels.instance }}/ready names file, line and problem. Correct the file, and reload the node (systemctl reload swarmdns, or SIGHUP)."
      # The last line ends it with a restart, after which there is no such series.
      - alert: SwarmdnsServfail
        expr: >-
          sum without (rcode) (irate(swarmdns_responses_total{rcode="SERVFAIL"}[3m]))
          / sum without (rcode) (irate(swarmdns_responses_total[3m])) > 0.01
          and ignoring (rcode) swarmdns_responses_total{rcode="SERVFAIL"}
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} answers more than 1 % of all queries with SERVFAIL"
          description: "Zones have expired (swarmctl status says why), or no node that holds them can be reached (swarmctl group list says which to start)."
      - alert: SwarmdnsRefused
        expr: >-
          sum without (rcode) (irate(swarmdns_responses_total{rcode="REFUSED"}[3m]))
          / sum without (rcode) (irate(swarmdns_responses_total[3m])) > 0.25
          and sum without (rcode) (irate(swarmdns_responses_total{rcode="REFUSED"}[3m])) > 10
          and ignoring (rcode) swarmdns_responses_total{rcode="REFUSED"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses more than a quarter of all queries"
          description: "http://{{ $labels.instance }}/busiest has the names under not_served. If a zone of yours is among them, swarmctl zone list --deleted tells who deleted it, and swarmctl zone undelete has it back. Others' names do no harm."
      - alert: SwarmdnsSlowAnswers
        expr: histogram_quantile(0.9, rate(swarmdns_client_wait_seconds_bucket[2m])) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A tenth of the queries at {{ $labels.instance }} wait longer than 50 ms"
          description: "The node lacks processor time: see what else runs on its machine, limits of its container, and swapping. http://{{ $labels.instance }}/busiest shows who asks."
      - alert: SwarmdnsQueriesLost
        expr: irate(swarmdns_frontend_events_total{event="udp_receive_full"}[3m]) > 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} loses queries: they come faster than it reads them"
          description: "http://{{ $labels.instance }}/busiest shows who asks. Filter a flood before the node; otherwise give it more processor time, or add nodes."
      - alert: SwarmdnsAnswersLost
        expr: irate(swarmdns_frontend_events_total{event="udp_send_full"}[3m]) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot send all of its answers"
          description: "The network takes less than is answered. http://{{ $labels.instance }}/busiest shows who asks: lower the rate limits against a flood, or check the machine's link."
      - alert: SwarmdnsManyLimited
        expr: >-
          increase(swarmdns_query_events_total{event="dropped_rate_limited"}[5m]) > 10000
          and irate(swarmdns_query_events_total{event="dropped_rate_limited"}[3m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} drops many queries because of the rate limit"
          description: "http://{{ $labels.instance }}/busiest shows the clients. Put a resolver of yours into rate-limit.exempt, and reload. In a flood the addresses may be forged, and the limit does its job."

      - alert: SwarmdnsSecondaryBehind
        expr: swarmdns_secondaries_behind > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A secondary has lacked changes of zones for a quarter of an hour"
          description: "swarmctl secondary list shows which one and why; secondary show ZONE which serial each has."
      - alert: SwarmdnsSignaturesEnd
        expr: swarmdns_signatures_valid_seconds < 5 * 86400
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "A signed zone fails in less than five days: its signatures are not renewed"
          description: "The log of {{ $labels.instance }} says which zone and why; swarmctl dnssec status ZONE when it ends, and whether an offline KSK has to sign."
      - alert: SwarmdnsSigningDeviceDown
        expr: swarmdns_signing_device_up == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use the device that has keys of zones"
          description: "Its log says why. Other primaries sign meanwhile; if none can, changes of these zones are refused."

  - name: swarmdns-backups
    rules:
      - alert: SwarmdnsBackupsNotSetUp
        expr: max by (job) (swarmdns_backup_recipients and on (job, instance) swarmdns_swarm_voters_wanted) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The cluster makes no backups"
          description: "Nobody could open them. swarmctl backup keygen NAME, then swarmctl backup recipients add NAME NAME.pub; put NAME.key and its passphrase away."
      - alert: SwarmdnsBackupFails
        expr: max by (job) (swarmdns_backup_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Zones, or files of a node, could not be backed up"
          description: "swarmctl status says what, at which node, and why. Mend that, then swarmctl backup now."
      - alert: SwarmdnsNoBackup
        expr: max by (job) (swarmdns_backup_groups{spread="none"}) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "There is no backup of some zones"
          description: "swarmctl backup list says which and why."
      - alert: SwarmdnsBackupLate
        expr: swarmdns_swarm_backup_late_seconds > 1800
        labels: {severity: warning}
        annotations:
          summary: "A backup has been due for half an hour"
          description: "swarmctl backup list shows of which group, since when, at which node it fails, and why."
      - alert: SwarmdnsEditsNotSaved
        expr: swarmdns_journal_lacking_seconds > 30
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Edits of the last minute are on too few disks"
          description: "They would be lost with {{ $labels.instance }}. Its log says which node cannot keep them."
      - alert: SwarmdnsBackupInOneRegion
        expr: swarmdns_backup_groups{spread=~"local|under_spread"} > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The newest backup of some placement groups would be lost with one region"
          description: "local: nodes elsewhere are silent or full. under_spread: there are none; let one join."
      - alert: SwarmdnsBackupLost
        expr: swarmdns_backup_missing_objects > 0
        labels: {severity: critical}
        annotations:
          summary: "Older backups at {{ $labels.instance }} lack something that no node has"
          description: "The node's log names it. swarmctl backup verify shows which backups are whole; swarmctl backup now makes a new one."
      - alert: SwarmdnsBackupNotScrubbed
        expr: swarmdns_backup_scrub_age_seconds > 15 * 86400
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not read its backups again for 15 days"
          description: "Its log says why."
