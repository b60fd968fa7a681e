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

package export

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// secretName is the Secret in which the user is to put the credentials of a resource.
func (d *draft) secretName() string { return d.name + "-" + strings.ToLower(string(d.kind)) }

// nameCredential points an auth, whose value the gateway hides, at a Secret that does not exist
// yet. The provider does not read the Secret while the resource only observes. Hidden params stay empty.
func (d *draft) nameCredential(auth *v1alpha1.Auth, key string) {
	if auth == nil {
		return
	}
	if shown := (gateway.Auth{Type: string(auth.Type), Header: auth.Header, PolicyName: auth.PolicyName}); shown.HasParams() {
		// The CRDs demand the field, and the provider writes nothing while it is empty.
		auth.Header, auth.PolicyParams = "", &runtime.RawExtension{Raw: []byte("{}")}
		d.needf("the gateway does not return the policyParams of an auth; write those of the %s into the manifest, each secret as {valueFrom: {secretKeyRef: {name: …, key: …}}}", strings.ReplaceAll(key, "-", " "))
		return
	}
	if auth.Type != v1alpha1.AuthTypeAPIKey {
		return
	}
	auth.Type, auth.ValueSecretRef = "", &v1alpha1.SecretKeyReference{Name: d.secretName(), Key: key}
	d.needf("the gateway does not return credentials; put the whole value of the header %s into key %q of Secret %q", auth.Header, key, d.secretName())
}

// removeSecrets takes the secrets that the gateway has in clear text out of a spec.forProvider.
// A Secret can supply a policy's parameter. Any other removal is a flaw, because the manifest then differs from the gateway.
func removeSecrets[P any](d *draft, p *P) error {
	raw, err := json.Marshal(p)
	if err != nil {
		return err
	}
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber()
	var tree map[string]any
	if err := decoder.Decode(&tree); err != nil {
		return err
	}
	r := &remover{draft: d}
	r.clean(tree, "spec.forProvider", nil)
	if len(r.literals) > 0 {
		d.notes = append(d.notes, "before you commit the manifest, check that these literal values for a backend are no credentials: "+strings.Join(r.literals, ", "))
	}

	// The gateway's operator may have copied this annotation, which repeats the whole spec.
	annotations, _ := tree["annotations"].(map[string]any)
	if _, ok := annotations[corev1.LastAppliedConfigAnnotation]; ok && r.removed+len(d.needs) > 0 {
		delete(annotations, corev1.LastAppliedConfigAnnotation)
		r.flawf("the annotation %s may repeat a credential, and is left out", corev1.LastAppliedConfigAnnotation)
	}
	if r.removed == 0 {
		return nil
	}
	*p = *new(P)
	if raw, err = json.Marshal(tree); err != nil {
		return err
	}
	return json.Unmarshal(raw, p)
}

type remover struct {
	draft   *draft
	removed int
	// literals are the paths of the values for a backend that stay. No list of names knows every credential.
	literals []string
}

// sentValue matches the path of a header's or query parameter's value in a policy's params, in a pair or in a map.
var sentValue = regexp.MustCompile(`(?i)\.value$|(headers|query|queryParams)\.[^.\[]+$`)

// expressions matches the parts of a value that the gateway fills in, with the scheme of an Authorization header.
var expressions = regexp.MustCompile(`(?i)(^(bearer|basic) +)?\{\{.*?\}\}`)

// formerSecret matches what the provider has made of a former resource's reference to a Secret.
var formerSecret = regexp.MustCompile(`^\{\{ secret "` + translate.OwnSecretPrefix + `[^"]+" \}\}$`)

// literalUserinfo matches a URL with text before its host, once expressions are removed.
var literalUserinfo = regexp.MustCompile(`://[^/?#\s]*[^/?#\s:]:?@`)

// hasLiteralForBackend reports whether a value may send a literal credential, also beside an expression.
func hasLiteralForBackend(path, text string, inParams bool) bool {
	literal := expressions.ReplaceAllString(text, "")
	isSent := inParams && sentValue.MatchString(path) && !strings.Contains(path, ".params.response")
	return isSent && literal != "" || translate.HasQueryLiteral(text) || literalUserinfo.MatchString(literal)
}

func (r *remover) flawf(format string, args ...any) {
	r.removed++
	r.draft.flaws = append(r.draft.flaws, fmt.Sprintf(format, args...))
}

// clean returns a JSON value without secrets. It changes objects and lists in place. Outside a
// policy's params, at is nil.
func (r *remover) clean(value any, path string, at *translate.Param) any {
	switch v := value.(type) {
	case string:
		if at != nil && at.BelongsInSecret(v) {
			return r.leaveOut(path, at.Name)
		}
		if at != nil && formerSecret.MatchString(v) {
			return r.fromSecret(path, at.Name)
		}
		if strings.Contains(v, translate.ExpressionStart) && strings.Contains(v, translate.OwnSecretPrefix) {
			r.draft.needf("%s uses a gateway secret that the provider wrote for a former resource; put the value into a Secret, and write {valueFrom: {secretKeyRef: {name: …, key: …}}}", path)
		}
		cleaned := translate.WithoutURLCredentials(v)
		if cleaned != v {
			r.flawf("%s has a user, key or password in a URL, which is left out; send the credential with a policy, from a Secret", path)
		}
		if hasLiteralForBackend(path, cleaned, at != nil) {
			r.literals = append(r.literals, path)
		}
		return cleaned
	case json.Number:
		if at != nil && at.Secret {
			return r.leaveOut(path, at.Name)
		}
	case []any:
		for i := range v {
			v[i] = r.clean(v[i], fmt.Sprintf("%s[%d]", path, i), at)
		}
	case map[string]any:
		textOf := func(field string) string {
			text, _ := v[field].(string)
			return text
		}
		for _, key := range slices.Sorted(maps.Keys(v)) {
			var next *translate.Param
			if at != nil {
				next = new(at.Field(key, textOf))
			} else if translate.IsParams(key) {
				next = &translate.Param{}
			}
			v[key] = r.clean(v[key], path+"."+key, next)
		}
	}
	return value
}

func (r *remover) leaveOut(path, name string) any {
	r.draft.notes = append(r.draft.notes, path+" looks like a secret, and is left out")
	return r.fromSecret(path, name)
}

func (r *remover) fromSecret(path, name string) any {
	r.removed++
	ref := v1alpha1.SecretKeyReference{Name: r.draft.secretName(), Key: manifest.Name(fmt.Sprintf("%s %d", name, r.removed))}
	r.draft.needf("put the whole value of %s into key %q of Secret %q", path, ref.Key, ref.Name)
	return map[string]any{"valueFrom": map[string]any{"secretKeyRef": ref}}
}
