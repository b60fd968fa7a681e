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

package cluster

import (
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// The manual installs version and the test upgrades to nextVersion. oldVersion is the tag of OLD_PACKAGES.
const oldVersion, version, nextVersion = "v0.1.0", "v0.16.0", "v0.16.1"

// createdNamespaces are the namespaces that the test and the manual create.
var createdNamespaces = []string{system, ours, "platform", "shop", "mobile"}

// contract: A16
func TestCluster(t *testing.T) {
	w := newWorld(t)
	w.then("Push", func(w *world) {
		w.succeeds(`crane auth login "${REGISTRY%%/*}" --username "$REGISTRY_USER" --password-stdin <<<"$REGISTRY_PASSWORD"`)
		w.startGateway()
		w.playBlocks(w.blocks("docs/install.md#get-the-packages", "console")[:2]...)
		w.sh(`kubectl label namespace $1 pod-security.kubernetes.io/enforce=restricted`, system)
	})

	w.then("Helm", func(w *world) {
		w.then("Install", func(w *world) { w.play("docs/install.md#install-with-helm") })
		w.then("Quickstart", applyQuickstart)
		w.then("Tutorial", func(w *world) {
			const page = "docs/getting-started.md#"
			w.play(page+"publish-an-api", page+"subscribe-and-call", page+"rotate-the-token", page+"revoke-access", page+"clean-up")
		})
		w.then("Reinstall", func(w *world) {
			w.measure(w.webShop(), func() {
				w.sh(`helm uninstall provider-apiplatform --namespace $1`, system)
				w.play("docs/install.md#install-with-helm")
			})
		})
		w.then("TwoReplicas", func(w *world) {
			w.sh(`helm upgrade provider-apiplatform cluster/charts/provider-apiplatform --namespace $1 --reuse-values --set replicas=2`, system)
			w.upgradeTo(version, "docs/upgrade.md#upgrade-with-helm")
			w.runs(2, version)
		})
		w.then("KilledLeader", killLeader)
		w.then("APIServerOutage", stopAPIServer)
		w.then("Uninstall", func(w *world) {
			deleteQuickstart(w)
			w.play("docs/uninstall.md#uninstall-with-helm")
			w.runs(0, version)
		})
	})

	w.then("Crossplane", func(w *world) {
		w.then("Install", func(w *world) {
			w.installCrossplane()
			w.playBlocks(w.blocks("docs/install.md#get-the-packages", "console")[2:]...)
			w.play("docs/install.md#set-the-cluster-id", "docs/install.md#install-with-crossplane")
		})
		w.then("Quickstart", applyQuickstart)
		w.then("SelfService", selfService)
		w.then("TwoReplicas", func(w *world) {
			w.applyProductionConfig("")
			w.runs(2, version)
			w.reconciles()
		})
		w.then("MistypedFlag", mistypeFlag)
		w.then("Upgrade", upgrade)
		w.then("Uninstall", func(w *world) {
			w.play("docs/self-service.md#uninstall")
			deleteQuickstart(w)
			w.play("docs/uninstall.md#delete-your-resources", "docs/uninstall.md#uninstall-with-crossplane")
			w.isUninstalled()
		})
		w.then("UpgradeFromRelease", upgradeFromRelease)
		w.then("UninstallAndKeepTheGateway", func(w *world) {
			shop := w.webShop()
			w.sh(`kubectl apply -f examples/subscription/generated-token.yaml; kubectl wait gwsub/reports --for=condition=Ready --timeout=5m`)
			reports := w.caller("/books/books", "default", "reports-connection")
			w.play("docs/operations.md#stop-the-provider", "docs/uninstall.md#save-tokens-and-resources", "docs/uninstall.md#remove-the-finalizers")
			w.isUninstalled()
			w.passes(shop)
			w.passes(reports)
		})
	})

	w.then("CleanUp", func(w *world) {
		w.sh(`kubectl delete -f examples/access/roles.yaml -f examples/access/policy.yaml -f examples/access/owner.yaml -f examples/access/teams/1-namespaces.yaml
			kubectl -n default delete secret web-shop-token reports-token
			helm uninstall crossplane --namespace $1
			kubectl delete validatingwebhookconfiguration crossplane-no-usages
			kubectl get crds -o name | grep 'crossplane\.io$' | xargs kubectl delete --timeout=5m
			kubectl delete namespace $1 $2 --timeout=5m`, system, ours)
		w.refuseUsedCluster()
	})
}

func applyQuickstart(w *world) {
	w.sh(`sed "s|http://localhost:9090|$GATEWAY|" examples/quickstart/1-gateway.yaml | kubectl apply -f -`)
	w.play("docs/install.md#check-the-installation")
	w.sh(`for file in examples/quickstart/[2-9]*; do kubectl apply -f $file; done`)
	w.passes(w.webShop())
	w.reconciles()
}

func deleteQuickstart(w *world) {
	shop := w.webShop()
	w.sh(`kubectl -n default delete gwsub web-shop --timeout=5m`)
	w.isRefused(shop)
	// The garbage collector lags after an outage, and cannot delete this Secret once the owner's CRD is gone.
	// The next quickstart would then read the old token.
	w.sh(`kubectl -n default wait secret/web-shop-connection --for=delete --timeout=5m`)
	w.sh(`for file in examples/quickstart/{3,2,1}-*; do kubectl delete -f $file --timeout=5m; done`)
}

func (w *world) isUninstalled() {
	w.t.Helper()
	w.runs(0, version)
	w.succeeds(`crds=$(kubectl get crds -o name); ! grep apiplatform <<<"$crds"`)
}

func selfService(w *world) {
	const page = "docs/self-service.md#"
	w.play(page+"install", page+"prepare-for-teams", page+"offer-a-product",
		"docs/teams.md#request-access", "docs/teams.md#use-a-claim", "docs/teams.md#wait-for-approval",
		"docs/product-owners.md#see-who-has-access", "docs/product-owners.md#approve-a-request")
	w.passes(w.caller("/music/v1.0/albums", "shop", "jukebox"))
	player := w.caller("/music/v1.0/albums", "mobile", "player")
	w.passes(player)

	// The label is read with a permission from roles.yaml, for which the provider restarts.
	w.sh(`kubectl label namespace mobile api-consumer-`)
	w.isRefused(player)
	w.succeeds(`kubectl -n mobile get gwsub -o jsonpath='{.items[*].status.grant.withdrawn}' | grep .`)
	w.sh(`kubectl label namespace mobile api-consumer=true`)
	w.passes(player)
	if n := w.restarts(); n != 0 {
		w.t.Errorf("the provider exited %d times", n)
	}
}

// applyProductionConfig applies the manifest of the production checklist, with one more flag if any.
func (w *world) applyProductionConfig(flag string) {
	w.t.Helper()
	manifest := strings.Join(w.blocks("docs/production.md#replicas", "yaml")[0].Lines, "\n")
	w.sh(`id=$(kubectl get namespace kube-system -o jsonpath='{.metadata.uid}')
		sed "s/my-cluster/$id${2:+, $2}/" <<<"$1" | kubectl apply -f -`, manifest, flag)
}

// A Pod that exits at once must not replace a good one.
func mistypeFlag(w *world) {
	good := w.runs(2, version)
	w.applyProductionConfig("--pol=10s")
	w.succeeds(`kubectl -n $1 get pods -o jsonpath='{.items[*].status.containerStatuses[*].restartCount}' | grep '[2-9]'`, system)
	w.reconciles()
	w.applyProductionConfig("")
	for _, p := range w.runs(2, version) {
		if !slices.ContainsFunc(good, func(g corev1.Pod) bool { return g.UID == p.UID }) {
			w.t.Errorf("the Pod %s has replaced a good one", p.Name)
		}
	}
}

func (w *world) upgradeTo(version, link string) {
	w.t.Helper()
	upgrading := *w
	upgrading.reader.Env = slices.Concat(w.reader.Env, []string{"TO=" + version})
	upgrading.play(link)
}

func upgrade(w *world) {
	jukebox := w.caller("/music/v1.0/albums", "shop", "jukebox")
	w.measure(w.webShop(), func() {
		w.upgradeTo(nextVersion, "docs/upgrade.md#upgrade-with-crossplane")
		w.measureGapWithoutPods()
		w.runs(2, nextVersion)
	})
	w.upgradeTo(nextVersion, "docs/upgrade.md#upgrade-self-service")
	w.succeeds(`kubectl -n $1 get pods -l pkg.crossplane.io/function -o jsonpath='{.items[*].spec.containers[0].image}' | grep -x "[^ ]*:$2"`, system, nextVersion)
	w.passes(jukebox)
	w.sh(`kubectl -n shop patch apiaccess jukebox --type merge -p '{"spec":{"suspended":true}}'`)
	w.isRefused(jukebox)
}

// measureGapWithoutPods prints the time for which Crossplane runs no provider during an upgrade.
func (w *world) measureGapWithoutPods() {
	w.t.Helper()
	w.succeeds(`! kubectl -n $1 get pods -o json | jq -e '.items[] | select(.metadata.deletionTimestamp == null) | .spec.containers[].image | select(endswith($image))' --arg image provider-apiplatform:$2`, system, version)
	stopped := time.Now()
	w.succeeds(`kubectl -n $1 get pods -o json | jq -e '.items[] | select(.status.phase == "Running") | .spec.containers[].image | select(endswith($image))' --arg image provider-apiplatform:$2`, system, nextVersion)
	w.t.Logf("MEASURED: Crossplane ran no provider for %.1f s", time.Since(stopped).Seconds())
}

func upgradeFromRelease(w *world) {
	w.sh(`VERSION=$1 hack/xpkg.sh push "$OLD_PACKAGES" "$REGISTRY"
		sed "s/$2/$1/" examples/cluster/crossplane/provider.yaml | kubectl apply -f -
		kubectl wait -f examples/cluster/crossplane/provider.yaml --for=condition=Healthy --timeout=5m`, oldVersion, version)
	w.runs(2, oldVersion)
	applyQuickstart(w)
	w.measure(w.webShop(), func() {
		w.play("docs/install.md#install-with-crossplane")
		w.runs(2, version)
	})
}
