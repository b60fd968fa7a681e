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

package docs

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

// The filter of docs/backup.md lists what a restore would bring back, and nothing else.
func TestUndoneByRestore(t *testing.T) {
	// The sandbox's provider cannot be stopped, so diff reads the backup without a cluster.
	// There, diff does not recognise an ApiKey's connection Secret, so the backup leaves it out.
	const session = `$ kubectl apply -f examples/apikey/generated.yaml
$ kubectl wait gwkey/weather-app --for=condition=Ready
$ kubectl get secret,gwplan,gwapi,gwsub,gwkey --field-selector metadata.name!=weather-app-key -o json | jq -f examples/backup/without-status.jq > backup.json
$ id=$(kubectl get namespace kube-system -o jsonpath='{.metadata.uid}')
$ undone() { KUBECONFIG=/dev/null kubectl apiplatform diff -f backup.json --endpoint "$GATEWAY" --cluster-id "$id" -o json 2>/dev/null | jq -rf examples/backup/undone.jq; }
$ kubectl patch gwsub web-shop --type merge -p '{"spec":{"forProvider":{"status":"REVOKED"}}}'
$ kubectl wait gwsub/web-shop --for=jsonpath='{.status.atProvider.status}'=REVOKED
$ kubectl patch gwkey weather-app --type merge -p '{"spec":{"suspended":true}}'
$ kubectl wait gwkey/weather-app --for=jsonpath='{.status.conditions[?(@.type=="Applied")].reason}'=Suspended
$ undone || test $? = 1`
	listed := matches(t, "docs/backup.md", "(?s)undone.jq\n```\n\n```text\n(.*?)\n```")[0]

	w := theWorld(t)
	reader := w.backupReader(t)
	reader.Play(t, []page.Block{{Path: "docs/backup.md", Info: "console", Lines: strings.Split(session+"\n"+listed, "\n")}})
	if err := w.clean(t.Context()); err != nil {
		t.Error(err)
	}
}

// The steps of docs/legacy-gateways.md return a Subscription to the original subscription, which a revocation then reaches.
func TestReturnToAdoptedSubscription(t *testing.T) {
	nightly.Only(t, "a legacy gateway needs another cluster")
	const api, token = "books-v1", "the-token-that-only-the-customer-has"
	w := legacyWorld(t)
	reader, gw := w.backupReader(t), w.box.Emulator
	typeIn := func(commands string) {
		reader.Play(t, []page.Block{{Path: "docs/legacy-gateways.md", Info: "console", Lines: strings.Split("$ "+strings.ReplaceAll(commands, "\n", "\n$ "), "\n")}})
	}
	awaitSubscriptions := func(want int) {
		framework.Eventually(t, framework.Wait{Timeout: time.Minute, Interval: 100 * time.Millisecond}, "the customer's subscriptions", func() error {
			if got := slices.DeleteFunc(gw.Subscriptions(), func(s emulator.Subscription) bool { return s.ApplicationID != "customer" }); len(got) != want {
				return fmt.Errorf("want %d, got %+v", want, got)
			}
			return nil
		})
	}
	awaitCall := func(passes bool) {
		framework.Eventually(t, framework.Wait{Timeout: time.Minute, Interval: 100 * time.Millisecond}, "the router's answer", func() error {
			if gw.RouterBehind() || gw.LetThrough(api, token) != passes {
				return fmt.Errorf("want the customer's token to pass: %t", passes)
			}
			return nil
		})
	}
	original, _ := gw.AddSubscription(emulator.Subscription{APIHandle: api, ApplicationID: "customer"}, token)
	framework.Must(t, os.WriteFile(filepath.Join(reader.Dir, "customer.yaml"), fmt.Appendf(nil, `apiVersion: %s/v1alpha1
kind: Subscription
metadata: {name: customer, annotations: {crossplane.io/external-name: %s}}
spec: {writeConnectionSecretToRef: {name: customer}, forProvider: {apiId: %s, applicationId: customer}}`, group, original.ID, api), 0o600))
	typeIn("kubectl apply -f customer.yaml\nkubectl wait -f customer.yaml --for=condition=Applied")

	restore := gw.BackUpCredentials()
	gw.DeleteSubscription(original.ID)
	typeIn("kubectl wait -f customer.yaml --for=condition=TokenInForce")
	restore()
	awaitSubscriptions(2)

	typeIn(matches(t, "docs/legacy-gateways.md", "(?s)```sh\n(kubectl delete -f customer.yaml.*?)  # Prints")[0] + " | grep " + original.ID)
	awaitSubscriptions(1)
	awaitCall(true)
	typeIn(`kubectl patch -f customer.yaml --type merge -p '{"spec":{"forProvider":{"status":"REVOKED"}}}'`)
	awaitCall(false)
}

// backupReader applies the quickstart, and returns a reader who has the gateway's login.
func (w *world) backupReader(t *testing.T) *page.Reader {
	t.Helper()
	if err := w.clean(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := w.quickstart(t.Context()); err != nil {
		t.Fatal(err)
	}
	plugin, err := plugin()
	if err != nil {
		t.Fatal(err)
	}
	path := []string{filepath.Dir(w.kubectl), filepath.Dir(plugin), os.Getenv("PATH")}
	reader := page.Reader{Dir: t.TempDir(), Patience: 20 * time.Second, Longest: time.Minute, Env: []string{
		"HOME=" + t.TempDir(), "PATH=" + strings.Join(path, string(os.PathListSeparator)),
		"KUBECONFIG=" + w.box.ControlPlane.Kubeconfig(), "GATEWAY=" + w.box.Emulator.Endpoint(),
		"APIPLATFORM_USERNAME=admin", "APIPLATFORM_PASSWORD=admin",
	}}
	if err := page.Clone(w.box.Root, reader.Dir); err != nil {
		t.Fatal(err)
	}
	return &reader
}
