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

// Package secretaccess limits the provider to the Secrets and ConfigMaps of the namespaces in
// --secret-namespaces. It wraps the manager's client and cache, so the controllers read and watch as usual, and
// get a DeniedError for what they may not read.
package secretaccess

import (
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/metadata"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// RetryInterval limits the back-off of a resource that got a DeniedError. No event announces a new Role.
const RetryInterval = 30 * time.Second

// A kind is Secret or ConfigMap.
type kind struct{ name, resource string }

func secrets() kind    { return kind{"Secret", "secrets"} }
func configMaps() kind { return kind{"ConfigMap", "configmaps"} }

// kindOf returns false for an object that is neither a Secret nor a ConfigMap, nor their metadata.
func kindOf(o client.Object) (kind, bool) {
	switch o := o.(type) {
	case *corev1.Secret:
		return secrets(), true
	case *corev1.ConfigMap:
		return configMaps(), true
	case *metav1.PartialObjectMetadata:
		for _, k := range []kind{secrets(), configMaps()} {
			if o.GroupVersionKind() == corev1.SchemeGroupVersion.WithKind(k.name) {
				return k, true
			}
		}
	}
	return kind{}, false
}

// A DeniedError says that the provider may not use the Secrets or ConfigMaps of a namespace. The object may
// well exist, so no caller may take this error for NotFound.
type DeniedError struct {
	Kind, Namespace string
	// Listed is true if the flag has the namespace, and the API server refuses the provider.
	Listed bool
}

// Error names no other namespace, because tenants read it.
func (e *DeniedError) Error() string {
	if e.Listed {
		return fmt.Sprintf("namespace %q is in --secret-namespaces, but the provider lacks the permission to get, list and watch %ss there; "+
			"create the provider's Role and RoleBinding in that namespace, as helm upgrade does", e.Namespace, e.Kind)
	}
	return fmt.Sprintf("the provider uses no %ss in namespace %q, which is not in --secret-namespaces; "+
		"add the namespace to that flag, or to the Helm value provider.secretNamespaces", e.Kind, e.Namespace)
}

// IsDenied reports whether an error is, or wraps, a DeniedError.
func IsDenied(err error) bool {
	var denied *DeniedError
	return errors.As(err, &denied)
}

// A Scope has the namespaces whose Secrets and ConfigMaps the provider may use. A nil Scope allows all
// namespaces: its methods return their argument.
type Scope struct{ informers map[kind]*informer }

// New returns the scope of the namespaces, or nil if there are none. transform trims the watched metadata. The
// scope denies everything until the cache that Cache returns has started.
func New(c metadata.Interface, namespaces []string, transform toolscache.TransformFunc, log logr.Logger) (*Scope, error) {
	if len(namespaces) == 0 {
		return nil, nil
	}
	s := &Scope{informers: map[kind]*informer{}}
	for _, k := range []kind{secrets(), configMaps()} {
		s.informers[k] = &informer{kind: k, watches: map[string]*namespaceWatch{}, answered: make(chan struct{})}
		for _, namespace := range namespaces {
			w := newNamespaceWatch(c.Resource(corev1.SchemeGroupVersion.WithResource(k.resource)).Namespace(namespace), log.WithValues("kind", k.name, "namespace", namespace))
			if err := w.SetTransform(transform); err != nil {
				return nil, errors.Wrapf(err, "cannot watch the %ss of namespace %q", k.name, namespace)
			}
			s.informers[k].watches[namespace] = w
		}
	}
	return s, nil
}

// check returns a DeniedError for a Secret or ConfigMap that the provider may not use. A namespace is usable only
// while its watch works. Otherwise the provider would miss the next edit of a Secret that it has read.
func (s *Scope) check(o client.Object, namespace string) error {
	k, ok := kindOf(o)
	if !ok {
		return nil
	}
	if w := s.informers[k].watches[namespace]; w == nil || !w.works() {
		return &DeniedError{Kind: k.name, Namespace: namespace, Listed: w != nil}
	}
	return nil
}
