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

package diff

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/fieldpath"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

var (
	exampleFiles = os.DirFS("../../../examples")
	// companions has the examples that an example needs, or that need it, by the start of its path.
	companions = map[string][]string{
		"access/access":         {"access/product.yaml"},
		"access/claim":          {"access/product.yaml"},
		"access/crossplane/":    {"access/product.yaml"},
		"access/product":        {"access/access.yaml", "access/crossplane/*"},
		"access/models/":        {"access/models/*", "access/teams/1-*"},
		"access/teams/":         {"access/teams/*"},
		"ai-gateway/":           {"ai-gateway/*"},
		"apikey/":               {"apikey/*"},
		"composition/access":    {"access/product.yaml"},
		"environments/base/":    {"environments/base/[as]*"},
		"environments/staging/": {"environments/base/[as]*"},
		"managedsecret/":        {"restapi/template.yaml"},
		"quickstart/":           {"quickstart/[2-4]*"},
		"restapi/full":          {"subscriptionplan/[fs]*"},
		"restapi/template":      {"managedsecret/*"},
		"subscription/":         {"quickstart/[23]*"},
		"subscriptionplan/full": {"restapi/full.yaml"},
		"tutorial/":             {"tutorial/*", "quickstart/2*"},
	}
	tokenCheck = regexp.MustCompile(`"name":"(subscription-validation|[a-z-]+-auth)"`)
	endsInPort = regexp.MustCompile(`://[^/]+:\d+$`)
)

// TestVariablesInExamples replaces each scalar of each example by a variable. The oracle is diff with the true
// value. Outside the nightly tier, RAPID_SEED chooses a sample.
//
// contract: G1, G7
func TestVariablesInExamples(t *testing.T) {
	isChosen := func(name string, oneIn uint32) bool {
		return nightly.On() || crc32.ChecksumIEEE([]byte(os.Getenv("RAPID_SEED")+name))%oneIn == 0
	}
	err := fs.WalkDir(exampleFiles, ".", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(file, ".yaml") || !isChosen(file, 5) {
			return err
		}
		objects := readExample(t, file)
		var scalars []scalar
		for i, o := range objects {
			scalars = append(scalars, scalarsOf(i, nil, o)...)
		}
		scalars = slices.DeleteFunc(scalars, func(s scalar) bool { return !isChosen(file+s.path, 7) })
		objects = append(objects, companionsOf(t, file)...)
		if len(scalars) > 0 && slices.ContainsFunc(objects, func(o fields) bool { return o["apiVersion"] != groupCore }) {
			t.Run(file, func(t *testing.T) {
				t.Parallel()
				tryVariables(t, objects, scalars)
			})
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func tryVariables(t *testing.T, objects []fields, scalars []scalar) {
	t.Helper()
	w := newExampleWorld(t, objects)
	tryEach := func(stage string, objects []fields, scalars []scalar) {
		if len(scalars) == 0 {
			return
		}
		truth := w.outputOf(asFile(objects))
		if truth.Code == 2 {
			t.Fatalf("%s: %+v", stage, truth.Result)
		}
		t.Logf("%s: %d scalars, %v", stage, len(scalars), truth.Summary)
		for _, r := range truth.Resources {
			if r.Action == Refused {
				t.Logf("%s: with the true values, %s is refused: %q", stage, &r, r.Notes)
			}
		}
		for _, s := range scalars {
			w.tryVariable(stage, objects, s, len(s.text), truth)
			w.tryVariable(stage, objects, s, len(s.text)/2, truth)
		}
	}
	tryEach("new", objects, scalars)

	w.deployExample(objects)
	unchecked := comparedObjects(t, tokenCheck.ReplaceAllString(asFile(objects), `"name":"log-message"`))
	scalars = slices.DeleteFunc(scalars, func(s scalar) bool { return tokenCheck.MatchString(`"name":"` + s.text + `"`) })
	tryEach("deployed", unchecked, scalars)

	for _, hold := range []fields{
		{"metadata": fields{"annotations": fields{"crossplane.io/paused": "true"}}},
		{"spec": fields{"managementPolicies": []any{"Observe"}}},
	} {
		withdrawn, own := withdraw(objects, scalars, hold)
		tryEach("withdrawn", withdrawn, own)
	}

	// The cluster's value does not fit a text with another ending, so diff has nothing to go by.
	for _, s := range scalars {
		if endsInPort.MatchString(s.text) {
			s.text += "/" // One more digit could make a port that the provider refuses, which no variable shows.
		}
		s.text += "7"
		if truth := w.outputOf(w.fileWith(unchecked, s, s.text)); truth.Code != 2 {
			w.tryVariable("edited", unchecked, s, len(s.text)-1, truth)
		}
	}
}

// withdraw ends each token and key, and merges hold into its resource. It also returns the other scalars of those resources.
func withdraw(objects []fields, scalars []scalar, hold fields) ([]fields, []scalar) {
	ends := map[string]fields{"Subscription": {"forProvider": fields{"status": "REVOKED"}}, "ApiKey": {"suspended": true}}
	objects = slices.Clone(objects)
	for i, o := range objects {
		if end := ends[textAt(o, "kind")]; end != nil {
			objects[i] = merge(merge(o, nil, hold), nil, fields{"spec": end})
		}
	}
	withdraws := regexp.MustCompile(`\.(status$|suspended$|managementPolicies)`)
	return objects, slices.DeleteFunc(slices.Clone(scalars), func(s scalar) bool {
		return ends[textAt(objects[s.object], "kind")] == nil || withdraws.MatchString(s.path)
	})
}

// tryVariable replaces the first bytes of a scalar by a variable.
func (w *world) tryVariable(stage string, objects []fields, s scalar, length int, truth output) {
	forms := []string{"${VALUE}", "${VALUE:=other}", "${VALUE:=${FALLBACK}}"}
	variable := forms[(len(s.path)+length)%len(forms)]
	files := w.fileWith(objects, s, variable+s.text[length:])
	got := w.outputOf(files)
	faults := got.beyond(truth, files, strings.NewReplacer(variable, s.text[:length]))
	// The manual names the variables that hide a whole resource.
	mayHide := strings.HasPrefix(s.path, "metadata.name") || stage == "edited" && (!strings.Contains(s.path, ".forProvider.") || strings.Contains(s.path, "Ref"))
	for _, r := range truth.Resources {
		if r.Opens && !mayHide && !got.resultOf(r.String()).Opens {
			faults = append(faults, "misses that "+r.String()+" opens")
		}
		if strings.Contains(fmt.Sprint(r.Notes), noEffect) && !mayHide && got.resultOf(r.String()).Action != Refused {
			faults = append(faults, "misses that the withdrawal of "+r.String()+" has no effect")
		}
	}
	for _, fault := range faults {
		w.t.Errorf("%s %s with %s: %.40q: %s", stage, objects[s.object]["kind"], s.path, variable+s.text[length:], fault)
	}
}

type output struct {
	clitest.Result
	Report
}

func (w *world) outputOf(files string, args ...string) (o output) {
	o.Result = clitest.Run[Command](w.t, clitest.Options{Cluster: w.Kube, Stdin: files}, append(args, "-f", "-", "-o", "json", "--fail-on", "refused,conflict")...)
	o.Stdout = generatedID.ReplaceAllString(o.Stdout, "ID")
	if o.Code != 2 {
		framework.Must(w.t, json.Unmarshal([]byte(o.Stdout), &o.Report))
	}
	return o
}

func (o output) resultOf(name string) Result {
	if i := slices.IndexFunc(o.Resources, func(r Result) bool { return r.String() == name }); i >= 0 {
		return o.Resources[i]
	}
	return Result{}
}

var (
	generatedID   = regexp.MustCompile(`\w{8}(-\w{4}){3}-\w{12}|-new-\w{6}`)
	longNumber    = regexp.MustCompile(`\d{5,}`)
	admitsUnknown = regexp.MustCompile(`so its value is unknown$|unknown value|^to compare it|^see |^if the change removes a CA|^it is not in the files`)
)

// beyond returns what an output for files with variables claims, and the output for the true values does not.
func (o output) beyond(truth output, files string, substitute *strings.Replacer) (faults []string) {
	if o.Code == 2 {
		return []string{"fails: " + strings.Join(strings.Fields(o.Stderr+o.Stdout), " ")}
	}
	for _, number := range longNumber.FindAllString(o.Stdout+o.Stderr, -1) {
		if !strings.Contains(files+truth.Stdout+truth.Stderr, number) {
			faults = append(faults, "makes up "+number)
		}
	}
	for _, r := range o.Resources {
		want := truth.resultOf(substitute.Replace(r.String()))
		alarms := slices.Contains([]Action{Refused, Conflict, Suspend, Delete}, r.Action)
		if alarms && r.Action != want.Action || r.Reason != "" && r.Reason != want.Reason || r.Opens && !want.Opens || r.Resumes && !want.Resumes {
			faults = append(faults, fmt.Sprintf("%s is %s %s, and in truth %s %s", &r, r.Action, r.Reason, want.Action, want.Reason))
		}
		for _, note := range r.Notes {
			if !admitsUnknown.MatchString(note) && !slices.Contains(want.Notes, substitute.Replace(note)) {
				faults = append(faults, fmt.Sprintf("%s has the note: %s", &r, note))
			}
		}
	}
	if o.Code > truth.Code && len(faults) == 0 {
		faults = append(faults, "fails the check")
	}
	return faults
}

// A scalar is a value in one of several objects.
type scalar struct {
	object     int
	path, text string
}

// scalarsOf leaves out apiVersion and kind, without which a document is no manifest.
func scalarsOf(object int, path fieldpath.Segments, value any) (all []scalar) {
	switch v := value.(type) {
	case fields:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if len(path) > 0 || key != "apiVersion" && key != "kind" {
				all = append(all, scalarsOf(object, append(path, fieldpath.Field(key)), v[key])...)
			}
		}
	case []any:
		for i, item := range v {
			all = append(all, scalarsOf(object, append(path, fieldpath.FieldOrIndex(fmt.Sprint(i))), item)...)
		}
	default:
		all = []scalar{{object, path.String(), fmt.Sprint(v)}}
	}
	return all
}

func (w *world) fileWith(objects []fields, s scalar, text string) string {
	objects = slices.Clone(objects)
	objects[s.object] = runtime.DeepCopyJSON(objects[s.object])
	framework.Must(w.t, fieldpath.Pave(objects[s.object]).SetString(s.path, text))
	return asFile(objects)
}

func asFile(objects []fields) string {
	var file strings.Builder
	for _, o := range objects {
		file.WriteString("---\n" + compact(o) + "\n")
	}
	return file.String()
}

// comparedObjects leaves out the kinds that diff ignores.
func comparedObjects(t *testing.T, text string) (objects []fields) {
	t.Helper()
	for doc, err := range input.Parse("example", text) {
		if err != nil {
			t.Fatal(err)
		}
		if m := (manifest{doc: doc, objectName: objectName{kind: doc.Text("kind")}}); m.hasValues() || m.isNamespace() || strings.HasSuffix(groupOf(doc), "."+configs.Group) {
			objects = append(objects, merge(doc.Object(), nil, fields{"status": nil}))
		}
	}
	return objects
}

func readExample(t *testing.T, file string) []fields {
	t.Helper()
	text, err := fs.ReadFile(exampleFiles, file)
	if err != nil {
		t.Fatal(err)
	}
	return comparedObjects(t, string(text))
}

func companionsOf(t *testing.T, file string) (objects []fields) {
	t.Helper()
	for prefix, patterns := range companions {
		for _, pattern := range patterns {
			others, err := fs.Glob(exampleFiles, pattern)
			if len(others) == 0 {
				t.Fatalf("no example matches %s: %v", pattern, err)
			}
			for _, other := range others {
				if strings.HasPrefix(file, prefix) && other != file {
					objects = append(objects, readExample(t, other)...)
				}
			}
		}
	}
	return objects
}

// newExampleWorld has what the examples expect of a cluster.
func newExampleWorld(t *testing.T, objects []fields) *world {
	t.Helper()
	version := emulator.Version2026100
	if slices.ContainsFunc(objects, func(o fields) bool { return textAt(o, "spec", "forProvider", "apiKind") == "Mcp" }) {
		version = emulator.Version200Alpha
	}
	w := newWorldWith(t, emulator.Options{Version: version, Generation: emulator.InPlace})
	for _, name := range []string{"gateway-eu", "gateway-us"} {
		config := &configs.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: name}}
		config.Spec.Endpoint, config.Spec.Credentials.Source = w.NewGateway(emulator.Options{}).URL(), configs.CredentialsNone
		w.Add(config)
	}
	for _, name := range []string{"ledger-ca", "partners-ca"} {
		w.Add(&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Data: map[string]string{"ca.crt": certtest.CA(name)}})
	}
	w.Add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "ledger-client"}, Data: map[string][]byte{
		corev1.TLSCertKey: []byte(certtest.Issued("ledger-ca", "client", time.Now().AddDate(1, 0, 0))), corev1.TLSPrivateKeyKey: []byte(certtest.Key("client")),
	}})
	for _, name := range []string{"backend-tls", "load-test-token", "mobile-app-token", "reseller-token"} {
		if !slices.ContainsFunc(objects, func(o fields) bool { return textAt(o, "metadata", "name") == name }) {
			w.Add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Data: map[string][]byte{"token": []byte(name), "ca.crt": []byte(certtest.CA(name))}})
		}
	}
	w.Add(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "another-team"}})
	return w
}

func (w *world) deployExample(objects []fields) {
	var others []fields
	for _, o := range w.objects(asFile(objects)) {
		if o.GetKind() == kindSecret {
			w.applySecret(o)
		} else {
			others = append(others, o.Object)
		}
	}
	w.offer(asFile(others))
}
