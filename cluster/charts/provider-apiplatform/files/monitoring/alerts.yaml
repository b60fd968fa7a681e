# Alerts for the provider. If your Prometheus selects rules by label, add the labels.
# Without the Prometheus operator, extract a plain rules file:
#
#   yq .spec cluster/monitoring/alerts.yaml > provider-apiplatform.rules.yaml
#
# docs/operations.md#metrics explains the metrics.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: provider-apiplatform
spec:
  groups:
  - name: provider-apiplatform
    rules:
    - alert: ApiPlatformWithdrawalPending
      # Only the leader has the series. While there is none, the last count stands: a failover must not
      # restart the five minutes, and a provider that dies must not resolve the alert before another fires.
      expr: >-
        (
        max by (kind) (apiplatform_withdrawals_pending)
        or
        max by (kind) (last_over_time(apiplatform_withdrawals_pending[15m]))
        ) > 0
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: "{{ $value }} withdrawals of kind {{ $labels.kind }} have not reached the gateway."
        description: >-
          {{ $value }} resources of kind {{ $labels.kind }} may still give access after a revocation, suspension, denial,
          expiry, leak, deletion or the removal of a CA. Run `kubectl apiplatform doctor`, which begins with the pending
          withdrawals, their causes and the remedies.

    - alert: ApiPlatformNoLeader
      # Other controllers have this metric too, hence the join. Without leader election it has no series.
      expr: max by (job, name) (leader_election_master_status and on (job, instance) apiplatform_build_info) == 0
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: No replica of provider-apiplatform holds the Lease {{ $labels.name }}.
        description: >-
          The provider runs, but no replica that Prometheus scrapes holds the Lease {{ $labels.name }}. Without a leader,
          gateways keep serving, but receive no changes, including revocations. Read the log of a replica. Check that the
          Lease's namespace exists, and that the provider may get, create and update Leases there. If
          `kubectl get lease -A --field-selector metadata.name={{ $labels.name }}` shows a holder that still runs, let
          Prometheus scrape that pod, or give this installation its own --leader-election-id.

    - alert: ApiPlatformProviderAbsent
      expr: absent(apiplatform_build_info)
      for: 10m
      labels:
        severity: critical
      annotations:
        summary: Prometheus scrapes no provider-apiplatform.
        description: >-
          Prometheus has not scraped provider-apiplatform for ten minutes. If the provider is down, gateways keep serving,
          but receive no changes, including revocations. Check that the pod is running and that Prometheus scrapes it. The
          chart's NetworkPolicy admits only the clients in networkPolicy.metricsFrom.

    - alert: ApiPlatformGatewayUnreachable
      expr: min by (config_kind, config_namespace, config_name) (apiplatform_gateway_reachable) == 0
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: The gateway of {{ $labels.config_kind }} {{ $labels.config_name }} does not answer.
        description: >-
          The gateway of {{ $labels.config_kind }} {{ with $labels.config_namespace }}{{ . }}/{{ end }}{{ $labels.config_name }}
          is unreachable, or does not answer as a management API. It receives no changes, including revocations. The
          provider's log and the provider config's Reachable condition have the cause. Check spec.endpoint, spec.tls and
          the network. The provider applies pending changes when the gateway is back.

    - alert: ApiPlatformAuthenticationFailing
      expr: min by (config_kind, config_namespace, config_name) (apiplatform_gateway_authenticated) == 0
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: The credentials of {{ $labels.config_kind }} {{ $labels.config_name }} are rejected.
        description: >-
          The gateway or its OAuth2 server rejects the credentials of
          {{ $labels.config_kind }} {{ with $labels.config_namespace }}{{ . }}/{{ end }}{{ $labels.config_name }}.
          The gateway receives no changes, including revocations. Correct the Secret that the provider config refers to;
          no restart is needed.

    - alert: ApiPlatformGatewayFull
      expr: max by (config_kind, config_namespace, config_name) (apiplatform_gateway_condition{reason="GatewayFull"})
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: The gateway of {{ $labels.config_kind }} {{ $labels.config_name }} is full.
        description: >-
          The gateway of {{ $labels.config_kind }} {{ with $labels.config_namespace }}{{ . }}/{{ end }}{{ $labels.config_name }}
          has more configuration than its router accepts. Changes, including revocations, may not take effect, although
          their resources show Applied. The condition HasCapacity says which kind of object to delete:
          `kubectl describe {{ $labels.config_kind }}.apiplatform.crossplane.io {{ $labels.config_name }}{{ with $labels.config_namespace }} -n {{ . }}{{ end }}`.

    - alert: ApiPlatformCredentialsInsufficient
      expr: >-
        sum by (config_kind, config_namespace, config_name, kind, outcome)
        (rate(apiplatform_gateway_refusals_total{outcome=~"forbidden|no_credentials"}[10m])) > 0
      for: 15m
      labels:
        severity: warning
        # Users' routes and silences may match this label.
        reason: '{{ if eq $labels.outcome "forbidden" }}Forbidden{{ else }}NoCredentials{{ end }}'
      annotations:
        summary: Calls for {{ $labels.kind }} through {{ $labels.config_kind }} {{ $labels.config_name }} fail with {{ $labels.outcome }}.
        description: >-
          Calls for {{ $labels.kind }} through
          {{ $labels.config_kind }} {{ with $labels.config_namespace }}{{ . }}/{{ end }}{{ $labels.config_name }}
          fail with {{ $labels.outcome }}. For forbidden, give the gateway user the role admin, or allow the requests at a
          proxy in front of the gateway. For no_credentials, check why the OAuth2 server issues no token. The conditions
          have the details:
          `kubectl describe {{ $labels.config_kind }}.apiplatform.crossplane.io {{ $labels.config_name }}{{ with $labels.config_namespace }} -n {{ . }}{{ end }}`.

    - alert: ApiPlatformProviderConfigFailing
      # Every reason that has no alert of its own, so that a new reason cannot go unnoticed.
      # ReadOnly stays until a write passes, so it counts only while writes are refused.
      expr: >-
        max by (config_kind, config_namespace, config_name, type, reason) (apiplatform_gateway_condition{status="False",
        reason!~"Unanswered|BadAnswer|Unavailable|UnsupportedVersion|Unauthorized|GatewayFull|Forbidden|NoCredentials|ReadOnly"})
        or
        (
        max by (config_kind, config_namespace, config_name, type, reason) (apiplatform_gateway_condition{reason="ReadOnly"})
        and on (config_kind, config_namespace, config_name)
        rate(apiplatform_gateway_refusals_total{outcome="read_only"}[10m]) > 0
        )
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: "{{ $labels.config_kind }} {{ $labels.config_name }} reports {{ $labels.reason }}."
        description: >-
          The condition {{ $labels.type }} of
          {{ $labels.config_kind }} {{ with $labels.config_namespace }}{{ . }}/{{ end }}{{ $labels.config_name }}
          is False, with the reason {{ $labels.reason }}. With Misconfigured or ReadOnly, the gateway receives no changes,
          including revocations. The provider's log has the cause and the remedy, and so has
          `kubectl describe {{ $labels.config_kind }}.apiplatform.crossplane.io {{ $labels.config_name }}{{ with $labels.config_namespace }} -n {{ . }}{{ end }}`.

    - alert: ApiPlatformThrottled
      expr: sum by (kind) (rate(apiplatform_gateway_calls_total{outcome="throttled"}[10m])) > 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: A gateway throttles calls for {{ $labels.kind }}.
        description: >-
          A gateway or its proxy has answered calls for {{ $labels.kind }} with 429 for 15 minutes, so changes are delayed.
          Raise the rate limit for the provider, or set a longer --poll.

    - alert: ApiPlatformObservationStale
      expr: max by (config_kind, config_namespace, config_name, kind) (apiplatform_observation_age_seconds) > 300
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Cached {{ $labels.kind }} reads of {{ $labels.config_kind }} {{ $labels.config_name }} are stale.
        description: >-
          The provider has not read {{ $labels.kind }} objects from the gateway of
          {{ $labels.config_kind }} {{ with $labels.config_namespace }}{{ . }}/{{ end }}{{ $labels.config_name }}
          for {{ $value | humanizeDuration }}, so it cannot detect or correct drift. If the gateway is reachable, check the
          outcomes of list and get calls, the provider config's timeout and the resources' Synced condition. If --poll is longer than
          two minutes, raise this alert's threshold.

    - alert: ApiPlatformNotSynced
      # The first part has the namespace and the reason, by which the alert can go to a team. It leaves out the reasons
      # that a user has asked for. The second part counts all resources that are not Synced, such as paused ones.
      expr: >-
        max by (kind, resource_namespace, reason) (apiplatform_resources_failing{reason!~"Expired|Suspended|Withdrawn|Replacing|NothingToTakeOver"})
        or
        label_replace(
        max by (gvk) (crossplane_managed_resource_exists{gvk=~"gateway[.]apiplatform[.]crossplane[.]io/.*"})
        - max by (gvk) (crossplane_managed_resource_synced{gvk=~"gateway[.]apiplatform[.]crossplane[.]io/.*"}),
        "kind", "$1", "gvk", ".*Kind=(.*)") > 0
      for: 30m
      labels:
        severity: warning
        # Users' routes and silences may match this label.
        gvk: gateway.apiplatform.crossplane.io/v1alpha1, Kind={{ $labels.kind }}
      annotations:
        summary: >-
          {{ $value }} resources of kind {{ $labels.kind }}
          {{ if $labels.reason }}in {{ $labels.resource_namespace }} report {{ $labels.reason }}{{ else }}are not synced{{ end }}.
        description: >-
          {{ $value }} resources of kind {{ $labels.kind }}
          {{ if $labels.reason }}in namespace {{ $labels.resource_namespace }} have reported {{ $labels.reason }}{{ else }}have not been Synced{{ end }}
          for 30 minutes, so the gateway may not match their specs. Unless they are paused, the provider's log names
          them, or their provider config, with the cause. Find them with
          `kubectl get {{ $labels.kind }}.gateway.apiplatform.crossplane.io {{ with $labels.resource_namespace }}-n {{ . }}{{ else }}-A{{ end }}`,
          and read their Synced and Applied conditions.

    - alert: ApiPlatformWorkQueueGrowing
      # A standby replica queues every resource, and works on none until it leads.
      expr: >-
        sum by (controller) (workqueue_depth{controller=~"managed/.*[.]gateway[.]apiplatform[.]crossplane[.]io"}
        unless on (job, instance) leader_election_master_status == 0) > 100
        and
        deriv(sum by (controller) (workqueue_depth{controller=~"managed/.*[.]gateway[.]apiplatform[.]crossplane[.]io"}
        unless on (job, instance) leader_election_master_status == 0)[15m:1m]) >= 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: The work queue of {{ $labels.controller }} is not shrinking.
        description: >-
          {{ $value }} managed resources are waiting in the queue of {{ $labels.controller }}, so changes are delayed. Check
          for slow gateway calls, throttling by the Kubernetes API server, and CPU starvation of the provider. If you find
          none of these, raise --max-reconcile-rate.

    - alert: ApiPlatformExpiryOverdue
      expr: max(apiplatform_subscriptions_overdue{task="expiry"}) > 0
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: "{{ $value }} expired Subscriptions still give access."
        description: >-
          {{ $value }} Subscriptions are ACTIVE on the gateway after spec.expiresAt. List them, earliest first, with
          `kubectl get gwsub -A --sort-by=.spec.expiresAt
          -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,EXPIRES:.spec.expiresAt,STATUS:.status.atProvider.status
          | grep -v -e '<none>' -e INACTIVE -e REVOKED`.
          Read their Synced and Applied conditions, and check that they are not paused and that their management policies
          allow Update.

    - alert: ApiPlatformOverlapOverdue
      expr: max(apiplatform_subscriptions_overdue{task="overlap"}) > 0
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: The old tokens of {{ $value }} Subscriptions outlive their overlap.
        description: >-
          The overlap of {{ $value }} Subscriptions should have ended, but their old tokens may still work. List them,
          earliest first, with
          `kubectl get gwsub -A --sort-by=.status.atProvider.retiring.until
          -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,UNTIL:.status.atProvider.retiring.until
          | grep -v '<none>'`.
          Read their Synced and Applied conditions, and check that they are not paused and that their management policies
          allow Update and Delete.

    - alert: ApiPlatformRotationOverdue
      # Rotations that are due together are spread out: 10,000 take 33 minutes.
      expr: max(apiplatform_subscriptions_overdue{task="rotation"}) > 0
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: The scheduled rotation of {{ $value }} Subscriptions is overdue.
        description: >-
          The tokens of {{ $value }} Subscriptions are older than spec.rotation.every. List them, earliest first, with
          `kubectl get gwsub -A --sort-by=.status.atProvider.nextRotationAt
          -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,DUE:.status.atProvider.nextRotationAt
          | grep -v '<none>'`.
          Read their Synced and Applied conditions. On gateways before 2026.10.0, spec.replacementPolicy can forbid a rotation.

    - alert: ApiPlatformSubscriptionsExpiring
      expr: max(apiplatform_subscriptions_expiring{within="7d"}) > 0
      for: 15m
      labels:
        severity: info
      annotations:
        summary: "{{ $value }} Subscriptions expire within seven days."
        description: >-
          The gateway will refuse the tokens of {{ $value }} Subscriptions within seven days. List them, earliest first, with
          `kubectl get gwsub -A --sort-by=.spec.expiresAt
          -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,EXPIRES:.spec.expiresAt,STATUS:.status.atProvider.status
          | grep -v -e '<none>' -e INACTIVE -e REVOKED`.
          To keep an access, set a later spec.expiresAt on the Subscription, or on its APIAccess, whose product's approval or sunset can end it too.

    - alert: ApiPlatformSubscriptionsUnowned
      # On a gateway that other clients share, remove this rule, or set the chart's
      # metrics.prometheusRule.unownedSubscriptions to false.
      expr: max by (config_kind, config_namespace, config_name) (apiplatform_subscriptions_unowned) > 0
      for: 30m
      labels:
        severity: warning
      annotations:
        summary: "{{ $value }} subscriptions at the gateway of {{ $labels.config_kind }} {{ $labels.config_name }} have no owner."
        description: >-
          The gateway of {{ $labels.config_kind }} {{ with $labels.config_namespace }}{{ . }}/{{ end }}{{ $labels.config_name }}
          has {{ $value }} ACTIVE subscriptions that no Subscription owns. Their tokens work, and no revocation or expiry in
          this cluster reaches them. This follows a rebuild of the cluster, or a restore of the gateway's database. Import
          those that consumers still use, and delete the others at the gateway.

    - alert: ApiPlatformKeyExpiryOverdue
      expr: max(apiplatform_apikeys_overdue{task="expiry"}) > 0
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: "{{ $value }} expired ApiKeys still give access."
        description: >-
          The gateway accepts the keys of {{ $value }} ApiKeys after the expiry in their spec. List them with
          `kubectl get gwkey -A
          -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,SPEC:.spec.forProvider.expiresAt,ISSUED:.status.atProvider.issuedAt,GATEWAY:.status.atProvider.expiresAt`.
          Read their Synced and Applied conditions, and check that they are not paused and that their management policies
          allow Update and Delete.

    - alert: ApiPlatformKeyOverlapOverdue
      expr: max(apiplatform_apikeys_overdue{task="overlap"}) > 0
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: The old keys of {{ $value }} ApiKeys outlive their overlap.
        description: >-
          The overlap of {{ $value }} ApiKeys should have ended, but their old keys may still work. List them, earliest first, with
          `kubectl get gwkey -A --sort-by=.status.atProvider.retiring.until
          -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,UNTIL:.status.atProvider.retiring.until
          | grep -v '<none>'`.
          Read their Synced and Applied conditions. An old key stays until every LlmProxy that uses it has the new one.

    - alert: ApiPlatformKeyRotationOverdue
      expr: max(apiplatform_apikeys_overdue{task="rotation"}) > 0
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: The scheduled rotation of {{ $value }} ApiKeys is overdue.
        description: >-
          The keys of {{ $value }} ApiKeys are older than spec.rotation.every. List them, earliest first, with
          `kubectl get gwkey -A --sort-by=.status.atProvider.nextRotationAt
          -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,DUE:.status.atProvider.nextRotationAt
          | grep -v '<none>'`.
          Read their Synced and Applied conditions. A rotation needs room for a second key in the gateway's quota.

    - alert: ApiPlatformKeysExpiring
      expr: max(apiplatform_apikeys_expiring{within="7d"}) > 0
      for: 15m
      labels:
        severity: info
      annotations:
        summary: "{{ $value }} ApiKeys expire within seven days."
        description: >-
          The gateway will refuse the keys of {{ $value }} ApiKeys within seven days. List them, earliest first, with
          `kubectl get gwkey -A --sort-by=.status.atProvider.expiresAt
          -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,EXPIRES:.status.atProvider.expiresAt
          | grep -v '<none>'`.
          To keep an access, set a later spec.forProvider.expiresAt, or rotate a key that has spec.forProvider.expiresIn.

    - alert: ApiPlatformCertificateExpiring
      expr: min by (certificate_namespace, certificate_name) (apiplatform_certificate_expiry_timestamp_seconds) - time() < 14 * 86400
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Certificate {{ $labels.certificate_namespace }}/{{ $labels.certificate_name }} expires within 14 days.
        description: >-
          A certificate in the bundle of {{ $labels.certificate_namespace }}/{{ $labels.certificate_name }} expires within
          14 days, or has expired. After the expiry, the calls that depend on that certificate fail. Run
          `kubectl -n {{ $labels.certificate_namespace }} describe gwcert {{ $labels.certificate_name }}`, and renew the
          certificate in its source. If the source is already renewed, read the Synced and Applied conditions.

    - alert: ApiPlatformAccessRequestWaiting
      expr: time() - min by (product_namespace, product_name) (apiplatform_access_request_oldest_timestamp_seconds) > 86400
      for: 15m
      labels:
        severity: info
      annotations:
        summary: A request for APIProduct {{ $labels.product_namespace }}/{{ $labels.product_name }} has waited more than a day.
        description: >-
          A team has waited {{ $value | humanizeDuration }} for the owner of APIProduct
          {{ $labels.product_namespace }}/{{ $labels.product_name }} to approve its request. List the requests with
          `kubectl apiplatform access list -n {{ $labels.product_namespace }} --product {{ $labels.product_name }}`.
          Approve one with `kubectl apiplatform access approve -n {{ $labels.product_namespace }} NAMESPACE/NAME`,
          or refuse it with access deny.
