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
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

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
	reader.Play(t, []page.Block{{Path: "docs/backup.md", Info: "console", Lines: strings.Split(session+"\n"+listed, "\n")}})
	if err := w.clean(t.Context()); err != nil {
		t.Error(err)
	}
}
