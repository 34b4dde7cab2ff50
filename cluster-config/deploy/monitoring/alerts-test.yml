# Run with: promtool test rules alerts-test.yml
# Unless a test says otherwise, all is well for an hour, the trouble lasts for three, and then all is well again. The alert must be silent
# in the first hour, fire at each evaluation in the last hour of the trouble, and be silent at the end.
rule_files: [alerts.yml]
evaluation_interval: 5m
tests:
  - name: AkkordNoCoordinator lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_workers{job="a",instance="n"}', values: '2x60 stale _x180 2x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordNoCoordinator",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordNoCoordinator",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordNoCoordinator",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordNodeDown lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_workers{job="a",instance="n"}', values: '2x362'}
      - {series: 'up{job="a",instance="n"}', values: '1x60 0x180 1x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordNodeDown",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordNodeDown",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordNodeDown",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordNodeNotReady lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_check_failing{job="a",instance="n",check="joined"}', values: '0x60 1x180 0x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordNodeNotReady",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordNodeNotReady",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordNodeNotReady",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordJournalFails lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_check_failing{job="a",instance="n",check="journal"}', values: '0x60 1x180 0x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordJournalFails",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordJournalFails",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordJournalFails",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordJournalSlow lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_journal_write_seconds_bucket{job="a",instance="n",le="1"}', values: '0+1x60 60x180 61+1x120'}
      - {series: 'akkord_journal_write_seconds_bucket{job="a",instance="n",le="5"}', values: '0+1x362'}
      - {series: 'akkord_journal_write_seconds_bucket{job="a",instance="n",le="+Inf"}', values: '0+1x362'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordJournalSlow",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordJournalSlow",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordJournalSlow",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordDiskFilling lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_disk_limit_bytes{job="a",instance="n",stops="admission"}', values: '1000x362'}
      - {series: 'akkord_disk_free_bytes{job="a",instance="n"}', values: '3000x60 2990-10x180 9000x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordDiskFilling",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordDiskFilling",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordDiskFilling",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordDiskFull lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_disk_limit_bytes{job="a",instance="n",stops="admission"}', values: '1000x362'}
      - {series: 'akkord_disk_free_bytes{job="a",instance="n"}', values: '9000x60 500x180 9000x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordDiskFull",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordDiskFull",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordDiskFull",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordGraphsHeldUp lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_graphs{job="a",instance="n",state="waits_for_code"}', values: '0x60 1x180 0x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphsHeldUp",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphsHeldUp",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphsHeldUp",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordGraphFailed lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_graphs_ended_total{job="a",instance="n",state="failed"}', values: '0x60 1+1x180 181x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphFailed",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphFailed",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphFailed",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordGraphsFailing lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_graphs_ended_total{job="a",instance="n",state="failed"}', values: '0+1x60 110+50x180 9111+1x120'}
      - {series: 'akkord_graphs_ended_total{job="a",instance="n",state="completed"}', values: '0+100x362'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphsFailing",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphsFailing",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphsFailing",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordRetriesDoNotEnd lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_longest_retry_seconds{job="a",instance="n"}', values: '30x60 60+60x180 0x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordRetriesDoNotEnd",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordRetriesDoNotEnd",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordRetriesDoNotEnd",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordGraphStillPaused lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_longest_pause_seconds{job="a",instance="n"}', values: '30x60 60+60x180 0x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphStillPaused",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphStillPaused",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphStillPaused",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordStreamFailed lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_stream_state{job="a",instance="n",stream="s",state="failed"}', values: '0x60 1x180 0x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordStreamFailed",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordStreamFailed",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordStreamFailed",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordStreamLagging lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_stream_state{job="a",instance="n",stream="s",state="running"}', values: '1x362'}
      - {series: 'akkord_stream_lag{job="a",instance="n",stream="s"}', values: '0x10 900x20 0x28 900x180 0x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordStreamLagging",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordStreamLagging",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordStreamLagging",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordStreamStalled lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_stream_state{job="a",instance="n",stream="s",state="running"}', values: '1x362'}
      - {series: 'akkord_stream_updated_timestamp_seconds{job="a",instance="n",stream="s"}', values: '0+60x60 3600x180 14520+60x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordStreamStalled",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordStreamStalled",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordStreamStalled",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordQuotaNearlyUsed lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_quota_used_ratio{job="a",instance="n",user="ada",quota="open_graphs"}', values: '0.5x60 0.95x180 0.5x120'}
      - {series: 'akkord_quota_used_ratio{job="a",instance="n",user="ada",quota="slots"}', values: '1x362'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordQuotaNearlyUsed",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordQuotaNearlyUsed",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordQuotaNearlyUsed",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordGraphDamaged lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_graphs{job="a",instance="n",state="damaged"}', values: '0x60 1x180 0x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphDamaged",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphDamaged",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordGraphDamaged",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordWorkersLost lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_workers_lost_total{job="a",instance="n"}', values: '0x60 1+1x180 181x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordWorkersLost",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordWorkersLost",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordWorkersLost",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordTooFewWorkers lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_workers{job="a",instance="n"}', values: '2x362'}
      - {series: 'akkord_desired_workers{job="a",instance="n"}', values: '4x60 5x180 4x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordTooFewWorkers",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordTooFewWorkers",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordTooFewWorkers",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordWorkerMemoryFull lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_worker_memory_limit_bytes{job="a",instance="n"}', values: '100x362'}
      - {series: 'akkord_worker_memory_bytes{job="a",instance="n"}', values: '90x60 110x180 90x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordWorkerMemoryFull",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordWorkerMemoryFull",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordWorkerMemoryFull",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordTasksStuck lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_worker_stuck_tasks{job="a",instance="n"}', values: '0x60 1x180 0x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordTasksStuck",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordTasksStuck",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordTasksStuck",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: AkkordCertificateEndsSoon lasts as long as its cause
    interval: 1m
    input_series:
      - {series: 'akkord_certificate_remaining_seconds{job="a",instance="n"}', values: '9000000x60 86400x180 9000000x120'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordCertificateEndsSoon",alertstate="firing"}[1h]))', eval_time: 1h, exp_samples: []}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordCertificateEndsSoon",alertstate="firing"}[1h]))', eval_time: 4h30s, exp_samples: [{labels: '{}', value: 12}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordCertificateEndsSoon",alertstate="firing"}[30m]))', eval_time: 6h, exp_samples: []}
  - name: the alert fires at each evaluation in a day in which the only coordinator is dead
    interval: 1m
    input_series:
      - {series: 'akkord_workers{job="a",instance="n"}', values: '2x10 stale'}
      - {series: 'up{job="a",instance="n"}', values: '1x10 0x1500'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordNoCoordinator",alertstate="firing"}[1d]))', eval_time: 1d20m30s, exp_samples: [{labels: '{}', value: 288}]}
  - name: a job stays a cluster while it has targets, and other jobs raise no alert
    interval: 1m
    input_series:
      - {series: 'job:akkord_cluster:known{job="a"}', values: '1'}
      - {series: 'up{job="a",instance="n"}', values: '0x1500'}
      - {series: 'up{job="other",instance="n"}', values: '0x1500'}
    promql_expr_test:
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordNoCoordinator",alertstate="firing"}[1d]))', eval_time: 1d20m30s, exp_samples: [{labels: '{}', value: 288}]}
      - {expr: 'sum(count_over_time(ALERTS{alertname="AkkordNodeDown",alertstate="firing"}[1d]))', eval_time: 1d20m30s, exp_samples: [{labels: '{}', value: 288}]}
