/*
Copyright 2026 The Crossplane Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package chart

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	monitoringv1 "github.com/prometheus-operator/prometheus-operator/pkg/apis/monitoring/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// Helm passes the value of an umbrella chart's condition on to the chart.
func TestUmbrellaChart(t *testing.T) {
	umbrella := t.TempDir()
	framework.Must(t, os.CopyFS(filepath.Join(umbrella, "charts", release), os.DirFS(shared.chart)))
	framework.Must(t, os.WriteFile(filepath.Join(umbrella, "Chart.yaml"), []byte(`
apiVersion: v2
name: platform
version: 1.0.0
dependencies: [{name: provider-apiplatform, version: ">=0.0.0-0", condition: provider-apiplatform.enabled}]
`), 0o600))
	for value, want := range map[string]bool{"true": true, "false": false} {
		out := mustHelm(t, "template", "platform", umbrella, "--set=provider-apiplatform.crds.install=false,provider-apiplatform.enabled="+value)
		if got := strings.Contains(out, "kind: Deployment"); got != want {
			t.Errorf("with enabled=%s, there is a Deployment: %t", value, got)
		}
	}
}

// A value replaces a label of the chart, except for those that select the pods. render refuses a key that occurs twice.
func TestLabelsAreReplaced(t *testing.T) {
	const partOf, name = "app.kubernetes.io/part-of", "app.kubernetes.io/name"
	all := render(t, `
commonLabels: {app.kubernetes.io/part-of: platform, app.kubernetes.io/name: platform, team: all, rbac.authorization.k8s.io/aggregate-to-view: "false"}
podLabels: {team: own, app.kubernetes.io/instance: other}
podAnnotations: {kubectl.kubernetes.io/default-container: sidecar}
tenantRoles: {aggregate: true}
metrics:
  podMonitor: {enabled: true, labels: {team: own}}
  prometheusRule: {enabled: true, labels: {team: own}}
  dashboard: {enabled: true, labels: {team: own}}
`)
	for key, o := range all {
		team := "all"
		if kind := o.GetKind(); kind == "PodMonitor" || kind == "PrometheusRule" || kind == "ConfigMap" {
			team = "own"
		}
		if got := o.GetLabels(); got[partOf] != "platform" || got[name] != "platform" || got["team"] != team {
			t.Errorf("%s has the labels %v", key, got)
		}
	}
	d := the[appsv1.Deployment](t, all, "Deployment "+release)
	if pod := d.Spec.Template; pod.Labels[partOf] != "platform" || pod.Labels["team"] != "own" || pod.Annotations["kubectl.kubernetes.io/default-container"] != "sidecar" {
		t.Errorf("the pods have %+v", pod.ObjectMeta)
	}
	for key, want := range d.Spec.Selector.MatchLabels {
		if got := d.Spec.Template.Labels[key]; got != want || want != release {
			t.Errorf("the selector has %s=%s, and the pods have %s", key, want, got)
		}
	}
}

func TestAdditions(t *testing.T) {
	all := render(t, `
hostAliases: [{ip: 192.0.2.1, hostnames: [gateway.example.org]}]
podDnsConfig: {options: [{name: ndots, value: "2"}]}
metrics:
  podMonitor:
    enabled: true
    interval: 15s
    endpointAdditionalProperties:
      interval: 1m
      relabelings: [{targetLabel: cluster, replacement: prod}]
      metricRelabelings: [{action: drop, sourceLabels: [__name__], regex: go_.*}]
extraObjects:
- |
  {apiVersion: v1, kind: ConfigMap, metadata: {name: text, namespace: "{{ .Release.Namespace }}"}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: object, namespace: "{{ .Release.Namespace }}"}}
`, withoutCRDs)
	pod := the[appsv1.Deployment](t, all, "Deployment "+release).Spec.Template.Spec
	if diff := cmp.Diff([]corev1.HostAlias{{IP: "192.0.2.1", Hostnames: []string{"gateway.example.org"}}}, pod.HostAliases); diff != "" {
		t.Errorf("hostAliases: -want, +got:\n%s", diff)
	}
	if diff := cmp.Diff(&corev1.PodDNSConfig{Options: []corev1.PodDNSConfigOption{{Name: "ndots", Value: new("2")}}}, pod.DNSConfig); diff != "" {
		t.Errorf("podDnsConfig: -want, +got:\n%s", diff)
	}
	e := the[monitoringv1.PodMonitor](t, all, "PodMonitor "+release).Spec.PodMetricsEndpoints[0]
	if e.Path != "/metrics" || e.Interval != "1m" || len(e.RelabelConfigs) != 1 || len(e.MetricRelabelConfigs) != 1 {
		t.Errorf("the PodMonitor's endpoint is %+v", e)
	}
	for _, name := range []string{"text", "object"} {
		if got := the[corev1.ConfigMap](t, all, "ConfigMap "+name).Namespace; got != namespace {
			t.Errorf("the extra object %s is in the namespace %q", name, got)
		}
	}
}

// A rule or a policy of the user's own may admit Prometheus, so the chart only warns.
func TestBlockedScrape(t *testing.T) {
	for ingress, warns := range map[string]bool{"": true, "metricsFrom: [{podSelector: {}}]": false, "extraIngress: [{ports: [{port: metrics}]}]": false} {
		values := valuesFile(t, `{metrics: {podMonitor: {enabled: true}}, networkPolicy: {enabled: true, gateways: [{cidr: 10.0.0.0/8, ports: [9090]}], `+ingress+`}}`)
		printed := mustHelm(t, "install", "scraped", shared.chart, "--dry-run=client", "--namespace", namespace, "--values", values, withoutCRDs)
		if _, notes, _ := strings.Cut(printed, "NOTES:"); strings.Contains(notes, "networkPolicy.metricsFrom") != warns {
			t.Errorf("with %q, the notes are:%s", ingress, notes)
		}
	}
}
