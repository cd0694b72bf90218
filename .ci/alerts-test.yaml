# Tests of the chart's rules, for promtool. .ci/try-alerts renders them for two replicas.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: what a new process counted before its first scrape alerts, and then resolves
    interval: 1m
    input_series:
      - series: process_uptime_seconds{namespace="hooks",service="highwater-operator",instance="new"}
        values: 20+60x30
      - series: process_uptime_seconds{namespace="hooks",service="highwater-operator",instance="old"}
        values: 90000+60x30
      - series: highwater_undelivered_removed_total{namespace="hooks",service="highwater-operator",instance="new",reason="expired"}
        values: 10x30
      - series: highwater_undelivered_removed_total{namespace="hooks",service="highwater-operator",instance="old",reason="expired"}
        values: 10x30
      - series: highwater_dispatch_dead_total{namespace="hooks",service="highwater-operator",instance="new",source="a",sink="b"}
        values: 1x30
      - series: highwater_cluster_takeovers_total{namespace="hooks",service="highwater-operator",instance="new"}
        values: 1x30
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing",alertname!="HighwaterDown"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="HighwaterUndeliveredRemoved",instance="new"}', value: 1}
          - {labels: '{alertname="HighwaterDeadLetters",instance="new"}', value: 1}
          - {labels: '{alertname="HighwaterMemberTakenOver"}', value: 1}
      - expr: ALERTS{alertname!="HighwaterDown"}
        eval_time: 20m
        exp_samples: []

  - name: a lasting problem alerts, but one burst of rejections and a pause do not
    interval: 1m
    input_series:
      - series: highwater_problems{namespace="hooks",service="highwater-operator",problem="certificate_expired"}
        values: 1x30
      - series: highwater_problems{namespace="hooks",service="highwater-operator",problem="rejections"}
        values: 1x15 0x15
      - series: highwater_problems{namespace="hooks",service="highwater-operator",problem="paused"}
        values: 1x30
    promql_expr_test:
      - expr: count by (problem) (max_over_time(ALERTS{alertstate="firing",alertname="HighwaterProblemPersists"}[30m]))
        eval_time: 30m
        exp_samples:
          - {labels: '{problem="certificate_expired"}', value: 1}

  - name: a pod that has no series counts as down, and the alert names its namespace
    interval: 1m
    input_series:
      - series: up{namespace="hooks",service="highwater-operator",instance="a"}
        values: 1x20
      - series: up{namespace="hooks",service="highwater-operator",instance="b"}
        values: 1x9 stale
    promql_expr_test:
      - expr: ALERTS
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="HighwaterDown",namespace="hooks"}', value: 1}
  - name: the sinks of a destination make one alert, and other sinks their own
    interval: 1m
    input_series:
      - series: highwater_dispatch_oldest_due_seconds{namespace="hooks",service="highwater-operator",instance="a",tenant="acme",source="shop",sink="out"}
        values: 1200x30
      - series: highwater_dispatch_dead_total{namespace="hooks",service="highwater-operator",instance="a",tenant="acme",source="shop",sink="out"}
        values: 0+1x30
      - series: highwater_dispatch_attempts_seconds_count{namespace="hooks",service="highwater-operator",instance="a",tenant="acme",source="shop",sink="out",result="transient"}
        values: 0+1x30
      - series: highwater_dispatch_destination{namespace="hooks",service="highwater-operator",instance="a",tenant="acme",source="shop",sink="out",destination="app"}
        values: 1x30
      - series: highwater_dispatch_oldest_due_seconds{namespace="hooks",service="highwater-operator",instance="a",tenant="globex",source="shop",sink="out"}
        values: 1200x30
      - series: highwater_dispatch_dead_total{namespace="hooks",service="highwater-operator",instance="a",tenant="globex",source="shop",sink="out"}
        values: 0+1x30
      - series: highwater_dispatch_attempts_seconds_count{namespace="hooks",service="highwater-operator",instance="a",tenant="globex",source="shop",sink="out",result="transient"}
        values: 0+1x30
      - series: highwater_dispatch_destination{namespace="hooks",service="highwater-operator",instance="a",tenant="globex",source="shop",sink="out",destination="app"}
        values: 1x30
      - series: highwater_dispatch_oldest_due_seconds{namespace="hooks",service="highwater-operator",instance="a",tenant="default",source="shop",sink="out"}
        values: 1200x30
      - series: highwater_dispatch_dead_total{namespace="hooks",service="highwater-operator",instance="a",tenant="default",source="shop",sink="out"}
        values: 0+1x30
      - series: highwater_dispatch_attempts_seconds_count{namespace="hooks",service="highwater-operator",instance="a",tenant="default",source="shop",sink="out",result="transient"}
        values: 0+1x30
    promql_expr_test:
      - expr: count by (alertname, destination, tenant) (ALERTS{alertstate="firing",alertname!="HighwaterDown"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="HighwaterSinkBehind",destination="app"}', value: 1}
          - {labels: '{alertname="HighwaterSinkBehind",tenant="default"}', value: 1}
          - {labels: '{alertname="HighwaterSinkFails",destination="app"}', value: 1}
          - {labels: '{alertname="HighwaterSinkFails",tenant="default"}', value: 1}
          - {labels: '{alertname="HighwaterDeadLetters",destination="app"}', value: 1}
          - {labels: '{alertname="HighwaterDeadLetters",tenant="default"}', value: 1}
