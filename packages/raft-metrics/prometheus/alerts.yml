# Suggestions of alerts for lol, in the form of a Prometheus rules file. Thresholds suit the default options; look at each before
# you let it wake somebody. `job` is what your scrape configuration calls the cluster.
groups:
  # These cover all that `raftctl status` reports. Each node exports the problems of the whole cluster.
  - name: lol-health
    rules:
      - alert: LolRaftUnhealthy
        # Not by kind or subject: those change while a node crashes again and again.
        expr: max by (job) (sum by (job, instance) (lol_problems{severity="error"})) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The cluster {{ $labels.job }} is not healthy
          description: The labels of lol_problems say why, and `raftctl status` says what to do. See docs/runbooks/README.md.
      - alert: LolRaftWarning
        # Nodes that may not read each other's status still report their own problems.
        expr: max by (job, kind) (lol_problems{severity!="error", kind!="statusRefused"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The cluster {{ $labels.job }} has a problem of the kind {{ $labels.kind }}
          description: It needs attention, although it may still serve. `raftctl status` says what to do.
      - alert: LolRaftAbsent
        # The first part names a cluster among several. The second has no time limit, and spares builds before 0.3.
        # The usual job for annotated pods has all releases of the Helm chart, and adds the other two labels.
        expr: >-
          (count by (job, namespace, app_kubernetes_io_instance) (count_over_time(lol_problems{kind=""}[1d]))
          unless count by (job, namespace, app_kubernetes_io_instance) (lol_problems or lol_raft_groups))
          or on () (absent(lol_problems) and absent(lol_raft_groups))
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No node of the cluster {{ $labels.job }} reports
          description: All nodes are down, or Prometheus cannot scrape them. No other alert can fire meanwhile.
      - alert: LolRaftNoRedundancy
        expr: max by (job) (lol_nodes_may_fail) == 0 and max by (job) (max_over_time(lol_nodes_may_fail[1d])) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: The cluster {{ $labels.job }} no longer tolerates the failure of a node
          description: Members are missing. `raftctl status` says how to bring them back.
  - name: lol-raft
    rules:
      - alert: LolRaftNoLeader
        # A node with many groups merges them as "*". Then a connected node that knows no leader counts for those.
        expr: >-
          max by (job, group) (lol_raft_role{role="leader",group=~"main|directory"}) == 0
          or (max by (job, group) (lol_raft_role{role="leader"}) == 0 unless on (job) lol_raft_role{group="*"})
          or (lol_raft_has_leader{group!~"main|directory"} == 0 and on (job, instance) lol_raft_peer_connected == 1
          and on (job) lol_raft_role{group="*"})
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: Group {{ $labels.group }} has no leader
          description: No scraped node leads the group, so nothing can be written. A majority of its voters must run and reach each other. See docs/runbooks/losing-a-majority.md.
      - alert: LolRaftGroupFailed
        expr: lol_raft_group_failed == 1
        labels:
          severity: critical
        annotations:
          summary: Group {{ $labels.group }} has stopped on {{ $labels.instance }}
          description: Its status and log say why. It does not go on by itself; the node has to be looked at and started again.
      - alert: LolRaftReplicaDiverged
        expr: lol_raft_replica_diverged == 1 or increase(lol_raft_divergences_total[15m]) > 0
        labels:
          severity: critical
        annotations:
          summary: The replica of group {{ $labels.group }} on {{ $labels.instance }} differs or has differed
          description: Its log says from which index on, and whether it waits for raftctl keep. A waiting replica cannot compact its log, so its disk fills. See docs/comparison.md.
      - alert: LolRaftStorageFull
        expr: lol_raft_storage_full == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The disk of {{ $labels.instance }} is full
          description: Writes are refused there until there is room. Snapshots go on, and compaction makes some. See docs/runbooks/full-disk.md.
      - alert: LolRaftLeaderChurn
        expr: max by (job, group) (increase(lol_raft_leader_changes_total[15m])) > 3
        labels:
          severity: warning
        annotations:
          summary: Leadership of group {{ $labels.group }} changes often
          description: More than 3 times in 15 minutes. Look at disk latency, blocked event loops and the network.
      - alert: LolRaftSlowDisk
        expr: increase(lol_raft_slow_disk_writes_total[10m]) > 3
        labels:
          severity: warning
        annotations:
          summary: The disk of {{ $labels.instance }} is slow
          description: Some writes take more than half of the election timeout. A leader on such a disk steps down.
      - alert: LolRaftDiskLatency
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(lol_raft_disk_write_duration_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: One in a hundred disk writes of {{ $labels.instance }} takes longer than 100 ms
          description: Every write waits for a majority of disks.
      - alert: LolRaftWritesFailing
        expr: |
          sum by (job, group) (rate(lol_raft_writes_failed_total{code!="NOT_LEADER"}[5m]))
            > 0.05 * sum by (job, group) (rate(lol_raft_write_duration_seconds_count[5m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: More than one in twenty writes to group {{ $labels.group }} fails
          description: The label `code` of lol_raft_writes_failed_total says why.
      - alert: LolRaftApplyLag
        expr: lol_raft_apply_lag_entries > 10000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The app of {{ $labels.instance }} is behind in group {{ $labels.group }}
          description: More than 10,000 committed entries are not applied. It takes less than comes, or it has a snapshot to wait for.
      - alert: LolRaftPeerBehind
        expr: max by (job, group, peer) (lol_raft_peer_lag_entries) > 10000
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.peer }} is behind in group {{ $labels.group }}"
          description: It lacks more than 10,000 entries of the leader, for 10 minutes.
      - alert: LolRaftPeerSilent
        expr: max by (job, group, peer) (lol_raft_peer_last_contact_seconds) > 15
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: The leader of group {{ $labels.group }} does not hear {{ $labels.peer }}
          description: The node is down, cut off, or was never started.
      - alert: LolRaftMembershipStuck
        expr: max by (job, group) (lol_raft_membership_joint) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: A change of the membership of group {{ $labels.group }} does not end
          description: It needs majorities of both the old and the new voters.
      - alert: LolRaftSnapshotsFailing
        expr: sum by (job, instance, group) (increase(lol_raft_snapshots_failed_total[30m])) > 5
        labels:
          severity: warning
        annotations:
          summary: Snapshots of group {{ $labels.group }} fail on {{ $labels.instance }}
          description: Without them the log grows. The label `operation` says what fails, and the status of the node why.
      - alert: LolRaftSnapshotUnreadable
        expr: lol_raft_snapshot_activity{activity="unreadable"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot read its snapshot of group {{ $labels.group }}"
          description: It votes and logs, and neither applies nor answers reads until it gets a newer one.
      - alert: LolRaftStoreNearlyFull
        expr: lol_kvs_quota_available_bytes / lol_kvs_quota_bytes < 0.2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The key-value store on {{ $labels.instance }} is nearly full
          description: Less than a fifth of its quota is available. Delete keys, or raise --quota-bytes on all nodes.
      - alert: LolRaftStoreFull
        expr: lol_kvs_quota_full == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The key-value store on {{ $labels.instance }} is full
          description: It refuses puts. Reads and deletes go on. Delete keys, or raise --quota-bytes on all nodes.
      # Each host reports on the whole sharded service. One that is cut off sees all others as down, so all must agree.
      - alert: LolRaftShardsUnavailable
        expr: min by (job) (lol_shards_unavailable) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: Some shards are not served
          description: Their keys cannot be read or written. `raftctl shards ls` names them. Start the hosts that have their replicas.
      - alert: LolRaftShardsUnderReplicated
        expr: min by (job) (lol_shards_under_replicated) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Some shards have too few working replicas
          description: One more failure may stop them. Start or replace the hosts that are down, or add hosts. See docs/sharding.md.
      - alert: LolRaftShardDirectoryUnavailable
        expr: max by (job) (lol_shards_directory_available) == 0 or max by (job) (lol_shards_known) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The directory of the shards does not respond
          description: Nothing is repaired or moved until a majority of its replicas runs. Healthy shards serve clients that have a map.
      - alert: LolRaftShardHostsDown
        expr: min by (job) (lol_shards_hosts_down) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Some hosts of the sharded service are down
          description: Start them again. A host that is gone for good counts until `raftctl shards forget` removes it from the map.
      - alert: LolRaftShardChangesStuck
        expr: min by (job) (lol_shards_moves + lol_shards_placements) > 0
        for: 60m
        labels:
          severity: warning
        annotations:
          summary: Ranges or groups have been moving for an hour
          description: That is normal only while much data moves. `raftctl shards ls` shows the changes, and the log of the directory's leader why one fails.
      - alert: LolRaftCredentialExpires
        expr: min by (job, kind, name) (lol_credential_expiry_timestamp_seconds) - time() < 14 * 86400
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The {{ $labels.kind }} {{ $labels.name }} expires within 14 days, or has expired
          description: Connections end with their certificates. `raftctl status` prints the command that renews it. See docs/security.md.
      - alert: LolRaftArchiveProblem
        # The nodes count together, because a new leader finds the problem again. It cannot read the dates from a failing
        # archive, so earlier ones count too. The value is the age of the newest entry, or -1 if that is unknown.
        expr: >-
          time() - max by (job) (
            max_over_time(lol_archive_entry_timestamp_seconds[7d])
            or max_over_time(lol_archive_backup_timestamp_seconds[7d])
          )
          and max by (job) (lol_archive_problem) > 0
          or -max by (job) (lol_archive_problem) < 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Continuous backup fails, or its archive has a gap
          description: >-
            {{ if ge $value 0.0 }}The newest archived entry is {{ $value | humanizeDuration }} old. {{ end }}A restore
            may lack recent writes. `raftctl status` says why. See docs/runbooks/backup-and-restore.md.
      - alert: LolRaftAppTaskFailed
        expr: max by (job) (lol_app_failures) > 0
        labels:
          severity: warning
        annotations:
          summary: A timer, effect or cron run of the app has failed permanently
          description: Fix the cause, and retry or drop it. See docs/background.md.
      - alert: LolRaftAppMigrationFailed
        expr: max by (job) (lol_app_upgrade_failed) > 0
        labels:
          severity: warning
        annotations:
          summary: A migration of the app has failed
          description: The state is unchanged. "raftctl app status" has the error. See docs/deploying.md.
      - alert: LolRaftAppTasksLate
        # A node measures the lag by its own clock.
        expr: max by (job, kind, name) (lol_app_task_lag_seconds unless on (job, instance) lol_app_clock_wrong > 0) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The {{ $labels.kind }} {{ $labels.name }} has been due for more than 5 minutes
          description: Its handler is missing or too slow, or a cron job catches up on missed runs. See docs/background.md.
      - alert: LolRaftAppMemoryNearlyFull
        expr: lol_app_memory_bytes / lol_app_memory_limit_bytes > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The state of the app on {{ $labels.instance }} is near its memory limit
          description: Delete rows or tasks, or raise --max-old-space-size on all nodes, up to three quarters of their container's memory.
      - alert: LolRaftAppMemoryFull
        expr: lol_app_memory_bytes / lol_app_memory_limit_bytes >= 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The state of the app on {{ $labels.instance }} has reached its memory limit
          description: A log of changes refuses growth, and a log of calls may crash. Delete data, or raise the heap.
      - alert: LolRaftAppClockWrong
        expr: lol_app_clock_wrong > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: The clock of {{ $labels.instance }} agrees with no majority of the members
          description: The node does not lead, or timers are late. `raftctl status` names the wrong clock. Synchronize the clocks, such as by NTP.
