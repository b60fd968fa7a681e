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

package gatewaysecrets

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// A Value is one key of a Secret.
type Value struct {
	Secret gateway.Secret
	// Version is the resource version of the Secret.
	Version string
	// Notes warn of a placeholder that the gateway has already.
	Notes []string

	edited time.Time
}

// Read returns the value that a field of a spec refers to, or a *rules.Problem if it is missing
// or unusable. Held is the gateway's secret for the value, or nil.
func Read(ctx context.Context, kube client.Reader, namespace, field string, ref v1alpha1.SecretKeyReference, held *gateway.ManagedSecret) (Value, error) {
	from := source{field: field, ref: ref}
	value, err := newReader(kube, namespace).read(ctx, from)
	if err != nil {
		return Value{}, err
	}
	return from.checkPlaceholder(value, held)
}

// A source is a key of a Secret, with the field that names it.
type source struct {
	field string
	ref   v1alpha1.SecretKeyReference
	// header is true if the value goes into an HTTP header, and so must be one line.
	header bool
}

func (s source) unusable(why string) error {
	return rules.Problemf(v1alpha1.ReasonRefused, "%s: key %q of Secret %q has no usable value: %s", s.field, s.ref.Key, s.ref.Name, why)
}

// checkPlaceholder refuses a value that a tool has not filled in. If the gateway has that value already, it
// only adds a note, so that an upgrade blocks no edits.
func (s source) checkPlaceholder(v Value, held *gateway.ManagedSecret) (Value, error) {
	if !savedtext.IsPlaceholder(v.Secret.Reveal()) {
		return v, nil
	}
	if held == nil || !held.HasValue(v.Secret) {
		return Value{}, s.unusable(savedtext.ErrPlaceholder.Error())
	}
	v.Notes = []string{s.field + ": " + savedtext.PlaceholderInUse(s.ref.Name, s.ref.Key)}
	return v, nil
}

// A reader reads each Secret once, so that keys that were edited together are applied together.
type reader struct {
	kube      client.Reader
	namespace string
	secrets   map[string]*corev1.Secret
}

func newReader(kube client.Reader, namespace string) reader {
	return reader{kube: kube, namespace: namespace, secrets: map[string]*corev1.Secret{}}
}

func (r reader) read(ctx context.Context, from source) (Value, error) {
	name, key := from.ref.Name, from.ref.Key
	s := r.secrets[name]
	if s == nil {
		s = &corev1.Secret{}
		switch err := r.kube.Get(ctx, types.NamespacedName{Namespace: r.namespace, Name: name}, s); {
		case kerrors.IsNotFound(err):
			return Value{}, rules.Problemf(v1alpha1.ReasonValueSecretMissing, "%s: there is no Secret %q in this namespace; create it with the key %q, or name another Secret", from.field, name, key)
		case err != nil:
			return Value{}, errors.Wrapf(err, "cannot read Secret %q", name)
		}
		r.secrets[name] = s
	}
	raw, ok := s.Data[key]
	if !ok {
		return Value{}, rules.Problemf(v1alpha1.ReasonValueSecretMissing, "%s: Secret %q has no key %q; add the key, or name another key", from.field, name, key)
	}
	value, err := clean(string(raw), from.header)
	if err != nil {
		return Value{}, from.unusable(err.Error())
	}
	if why := whyNotInHeader(value, ""); why != "" && headerParam.MatchString(from.field) {
		return Value{}, from.unusable(why)
	}
	return Value{Secret: value, Version: s.GetResourceVersion(), edited: editedAt(s)}, nil
}

// clean returns the value to store at the gateway. Its errors quote nothing of the value.
func clean(raw string, header bool) (gateway.Secret, error) {
	read := savedtext.Text
	if header {
		read = savedtext.Token
	}
	switch text, err := read(raw); {
	case errors.Is(err, savedtext.ErrBlank):
		return "", errors.New("it is blank; put the value there")
	case err != nil:
		return "", err
	case strings.Contains(text, translate.ExpressionStart):
		// The gateway renders some kinds twice, so the value could read any other secret.
		return "", errors.New("it contains {{, which the gateway would evaluate as a template expression; use a value without {{")
	case len(text) > gateway.MaxSecretValue:
		return "", fmt.Errorf("it is longer than the gateway's limit of %d bytes; use a shorter value", gateway.MaxSecretValue)
	default:
		return gateway.Secret(text), nil
	}
}

func editedAt(s *corev1.Secret) (last time.Time) {
	for _, f := range s.GetManagedFields() {
		if f.Time != nil && f.Time.After(last) {
			last = f.Time.Time
		}
	}
	return last
}

// settleTime is how long after an edit of a Secret its value may overwrite a secret that is in use.
// Kubernetes rounds the time of the edit down to a second.
const settleTime = 2 * time.Second

// Settle waits for the rest of an apply that has just changed the value. Helm, Kustomize and Argo CD
// write Secrets first, and the new URL that belongs to the value follows a moment later.
func (v Value) Settle(ctx context.Context) {
	wait := time.NewTimer(min(settleTime, time.Until(v.edited.Add(settleTime))))
	defer wait.Stop()
	select {
	case <-wait.C:
	case <-ctx.Done(): // The write that follows reports this.
	}
}
