# Prometheus alert rules. They assume one scrape job per cluster; see docs/guides/observability/monitoring.md.
groups:
  - name: akkord
    rules:
      # Records which jobs are Akkord clusters. A job counts as a cluster for as long as it has targets,
      # and at least for a week after a coordinator last answered.
      - record: job:akkord_cluster:known
        expr: group by (job) (max_over_time(akkord_workers[7d]) or akkord_node_info or (max_over_time(job:akkord_cluster:known[1d]) and on (job) up))

      - alert: AkkordNoCoordinator
        expr: job:akkord_cluster:known unless max by (job) (akkord_workers)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'No coordinator of {{ $labels.job }} answers.'
          description: 'Graphs make no progress until a coordinator is available. Check the logs of the coordinators.'

      - alert: AkkordNodeDown
        expr: up == 0 and on (job) job:akkord_cluster:known
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The node {{ $labels.instance }} does not answer.'
          description: 'Restart the node, or remove it from the scrape targets. If it is one of several coordinators, the next failure may stop the cluster.'

      - alert: AkkordNodeNotReady
        expr: akkord_check_failing{check!="draining"} == 1
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} fails the check {{ $labels.check }}.'
          description: 'Request /health/ready from the node to see the reason.'

      - alert: AkkordJournalFails
        expr: akkord_check_failing{check="journal"} == 1 or increase(akkord_journal_failures_total[5m]) > 3
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} cannot write its journal.'
          description: 'Graphs resume automatically when the database or the disk is available again.'

      - alert: AkkordJournalSlow
        expr: histogram_quantile(0.99, rate(akkord_journal_write_seconds_bucket[5m])) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Writes of {{ $labels.instance }} to the journal take {{ $value | humanizeDuration }}.'
          description: 'Every dispatch of tasks waits for a journal write. Check the latency of the database or the disk.'

      - alert: AkkordDiskFilling
        expr: predict_linear(akkord_disk_free_bytes[1h], 4 * 3600) < on (job, instance) group_left akkord_disk_limit_bytes{stops="admission"}
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: 'The {{ $labels.place }} disk of {{ $labels.instance }} is predicted to reach its limit within four hours.'
          description: 'Free up disk space, for example with "akkord journal prune".'

      - alert: AkkordDiskFull
        expr: akkord_disk_free_bytes < on (job, instance) group_left akkord_disk_limit_bytes{stops="admission"}
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The {{ $labels.place }} disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B free.'
          description: 'At this level a coordinator rejects new graphs, and it pauses running graphs if the disk fills further. Free up disk space.'

      - alert: AkkordGraphsHeldUp
        expr: sum by (job, state) (akkord_graphs{state=~"paused|waits_for_code|waits_for_workers"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} graphs of {{ $labels.job }} are in the state {{ $labels.state }}.'
          description: 'Find the graphs with "akkord list", and run "akkord status GRAPH" to see the remedy.'

      - alert: AkkordGraphFailed
        expr: sum by (job) (increase(akkord_graphs_ended_total{state="failed"}[1h])) > 0
        labels:
          severity: info
        annotations:
          summary: 'Graphs of {{ $labels.job }} have failed in the last hour.'
          description: '"akkord list --state failed" lists the graphs, and "akkord failures GRAPH" shows the cause.'

      - alert: AkkordGraphsFailing
        expr: sum by (job) (increase(akkord_graphs_ended_total{state="failed"}[1h])) > 0.1 * sum by (job) (increase(akkord_graphs_ended_total[1h]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'More than a tenth of the graphs of {{ $labels.job }} fail.'
          description: 'Find the cause with "akkord failures GRAPH". After you have fixed it, run "akkord retry --state failed".'

      - alert: AkkordRetriesDoNotEnd
        expr: max by (job) (max_over_time(akkord_longest_retry_seconds[3m])) > 900
        labels:
          severity: warning
        annotations:
          summary: 'A task of {{ $labels.job }} has failed on every attempt for {{ $value | humanizeDuration }}.'
          description: '"akkord list --state retrying" lists the graphs, and "akkord status GRAPH" shows the exception.'

      - alert: AkkordGraphStillPaused
        expr: max by (job) (max_over_time(akkord_longest_pause_seconds[3m])) > 3600
        labels:
          severity: warning
        annotations:
          summary: 'A graph of {{ $labels.job }} has been paused for {{ $value | humanizeDuration }}.'
          description: '"akkord list --state paused" shows who paused it, and "akkord resume" continues it.'

      - alert: AkkordStreamFailed
        expr: max by (job, stream) (max_over_time(akkord_stream_state{state="failed"}[3m])) == 1
        labels:
          severity: critical
        annotations:
          summary: 'The stream {{ $labels.stream }} has failed.'
          description: '"akkord stream status" shows the cause, and "akkord stream resume" continues the stream.'

      - alert: AkkordStreamLagging
        expr: max by (job, stream) (akkord_stream_lag) > 0 and max by (job, stream) (akkord_stream_state{state="running"}) == 1
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: 'The stream {{ $labels.stream }} has not caught up with its sources for half an hour.'
          description: 'If its lag does not shrink, add workers or raise its parallelism.'

      - alert: AkkordStreamStalled
        expr: time() - max by (job, stream) (akkord_stream_updated_timestamp_seconds) > 900 and max by (job, stream) (akkord_stream_state{state="running"}) == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'The stream {{ $labels.stream }} has completed no round for {{ $value | humanizeDuration }}.'
          description: 'The lag metric does not update while the stream is stalled. "akkord stream status" shows what it waits for.'

      - alert: AkkordQuotaNearlyUsed
        expr: max by (job, user, quota) (akkord_quota_used_ratio{quota!="slots"}) >= 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.user }} uses {{ $value | humanizePercentage }} of the quota {{ $labels.quota }}.'
          description: 'At the limit, new graphs of this user are rejected. Cancel or delete graphs, or raise the quota.'

      - alert: AkkordGraphDamaged
        expr: akkord_graphs{state="damaged"} > 0
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} has found damage in the journal of a graph.'
          description: 'The log of the coordinator identifies the graph. Check the journal with "akkord journal verify".'

      - alert: AkkordWorkersLost
        expr: max by (job) (increase(akkord_workers_lost_total[30m])) > 2
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }} keeps losing workers.'
          description: 'The work of lost workers is recomputed. Check for killed processes, long garbage collection pauses and network problems.'

      - alert: AkkordTooFewWorkers
        expr: sum by (job) (akkord_desired_workers) > 2 * max by (job) (akkord_workers)
        for: 1h
        labels:
          severity: info
        annotations:
          summary: 'The work of {{ $labels.job }} could keep {{ $value }} workers busy.'
          description: 'The cluster has fewer than half of the workers that it could use. Consider adding workers.'

      - alert: AkkordWorkerMemoryFull
        expr: akkord_worker_memory_bytes > akkord_worker_memory_limit_bytes
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Results fill the memory of {{ $labels.instance }}.'
          description: 'The worker runs only one task at a time while its memory is full. Add workers, or raise akkord.worker.memory-limit.'

      - alert: AkkordTasksStuck
        expr: akkord_worker_stuck_tasks > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Tasks on {{ $labels.instance }} ignore their interrupt.'
          description: 'The log of the worker contains the stack traces of these tasks.'

      - alert: AkkordCertificateEndsSoon
        expr: akkord_certificate_remaining_seconds < 30 * 86400
        labels:
          severity: warning
        annotations:
          summary: 'The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}.'
          description: 'Renew the certificate with "akkord certs --renew". The node does not need a restart.'
