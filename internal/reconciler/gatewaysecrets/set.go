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
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A Set collects the inputs of one artifact during one reconcile. It keeps the first error for Attach.
type Set struct {
	env lifecycle.Env
	mg  resource.Managed
	// kind is the resource's kind, and owner names the resource in its secrets.
	kind, owner string

	sources []source
	managed []managedUse
	headers []header
	inputs  translate.Inputs
	err     error

	// Attach fills in the rest: the resource's own secrets by handle, and the inputs that the
	// artifact at the gateway has.
	own      map[string]*ownSecret
	recorded translate.Inputs
	// formerOwners has the resource of the same namespace that the artifact's owner annotation names, if any.
	formerOwners []string
	// overwrites is set if Write changes a secret that the artifact at the gateway uses.
	overwrites *ownSecret
}

// An ownSecret is a secret that only this resource uses.
type ownSecret struct {
	source

	value Value
	// observed is nil if the secret is not at the gateway.
	observed *gateway.ManagedSecret
	revision int
	stale    bool
}

// A managedUse is a ManagedSecret, with the field that names it.
type managedUse struct {
	field  string
	secret *v1alpha1.ManagedSecret
}

// New returns an empty set for a resource.
func New(env lifecycle.Env, mg resource.Managed) *Set {
	kind := reflect.TypeOf(mg).Elem().Name()
	return &Set{
		env: env, mg: mg, kind: kind,
		owner:  translate.SecretOwner(gateway.Kind(kind), env.OwnerOf(mg)),
		inputs: translate.Inputs{Secrets: map[string]string{}, Objects: map[string]string{}},
		own:    map[string]*ownSecret{},
	}
}

// Params replaces each reference to a Secret in the params of a spec.forProvider by an expression.
// It takes a pointer to a deep copy.
func (s *Set) Params(p any) {
	for _, f := range find[runtime.RawExtension](reflect.ValueOf(p)) {
		raw, err := replaceInParams(f.value.Raw, forProvider+f.path, func(from source) string {
			if !s.writes() {
				// The Secret need not exist yet, and the gateway may have its value as a literal, as after an export.
				return translate.UnreadParam
			}
			s.sources = append(s.sources, from)
			return translate.SecretExpression(s.handle(from.ref))
		})
		if s.err = cmp.Or(s.err, err); err == nil {
			f.value.Raw = raw
		}
	}
}

// Auth returns the value for the auth in a field, or "" if the auth is nil or names no credential.
func (s *Set) Auth(ctx context.Context, field string, a *v1alpha1.Auth) string {
	switch {
	case a == nil:
		return ""
	case a.ValueSecretRef != nil:
		return s.AuthFromSecret(field+".valueSecretRef", a.ValuePrefix, *a.ValueSecretRef)
	case a.ValueManagedSecretRef == nil || !s.writes():
		return ""
	}
	field += ".valueManagedSecretRef"
	secret, err := s.managedSecret(ctx, field, a.ValueManagedSecretRef.Name)
	if s.err = cmp.Or(s.err, err); err != nil {
		return ""
	}
	s.managed = append(s.managed, managedUse{field, secret})
	s.inputs.Secrets[secret.Status.AtProvider.ID] = versionOf(secret)
	h := header{field: field, prefix: a.ValuePrefix}
	if ref := secret.Spec.ForProvider.ValueSecretRef; ref != nil {
		// The ManagedSecret reports a failed read.
		value, _ := Read(ctx, s.env.Kube, s.mg.GetNamespace(), field, *ref, nil)
		h.value = value.Secret
	}
	s.headers = append(s.headers, h)
	return s.authValue(field, a.ValuePrefix, secret.Status.AtProvider.ID)
}

// AuthFromSecret returns the value for an auth whose credential is a key of a Secret in the
// resource's namespace. Field is the reference that led to the Secret.
func (s *Set) AuthFromSecret(field, prefix string, ref v1alpha1.SecretKeyReference) string {
	s.sources = append(s.sources, source{field: field, ref: ref, header: true})
	s.headers = append(s.headers, header{field: field, prefix: prefix})
	return s.authValue(field, prefix, s.handle(ref))
}

func (s *Set) authValue(field, prefix, handle string) string {
	if strings.ContainsAny(prefix, "{}") && s.err == nil {
		// The CRDs refuse this too. A brace could join the value's text into an expression.
		s.err = rules.Problemf(v1alpha1.ReasonRefused, "%s: the valuePrefix of this auth has a brace; remove the brace", field)
	}
	s.inputs.Auth = append(s.inputs.Auth, translate.AuthInput{Prefix: prefix, Secret: handle})
	return prefix + translate.SecretExpression(handle)
}

// Input adds an object that the gateway copies values from when it builds the artifact. A new
// version causes one update.
func (s *Set) Input(name, version string) { s.inputs.Objects[name] = version }

// Attach compares the set with the gateway, and returns the desired state of an artifact with its
// annotation and its secrets. Observed is nil before a create, and diff is the kind's comparison.
func Attach[S gateway.ArtifactSpec[S]](ctx context.Context, s *Set, body gateway.ArtifactWrite[S], observed *gateway.Artifact[S],
	diff func(gateway.ArtifactWrite[S], *gateway.Artifact[S]) ([]string, error),
) (lifecycle.Desired[gateway.ArtifactWrite[S]], error) {
	var desired lifecycle.Desired[gateway.ArtifactWrite[S]]
	if observed != nil {
		s.recorded = translate.ReadInputs(observed.Metadata.Annotations)
		if name := s.env.Neighbour(observed.Metadata.Annotations[v1alpha1.AnnotationOwner]); name != "" {
			s.formerOwners = []string{name}
		}
		if s.env.Confirming {
			// Use the cache: this reconcile has just read the secrets, and the cache reads a written secret again.
			s.env.Read = connection.ReadOptions{Subscriber: s.env.Read.Subscriber}
		}
	} else {
		// A gateway that has lost the artifact may have lost its secrets too. With a cached secret, it
		// would refuse the create, and the artifact would stay down until the next poll of secrets.
		s.env.Read = s.env.Read.Fresh()
		// If a burst's list lacks a secret by mistake, the gateway refuses the secret's create, and nothing is lost.
		s.env.Read.TrustList = true
	}
	if s.err != nil {
		return desired, s.err
	}
	if !s.writes() {
		// A resource that writes nothing needs neither the values nor the role to read secrets.
		desired.State = WithInputs(body, s.recorded)
		return desired, nil
	}
	if err := s.observe(ctx, gateway.Auths(body.Spec)); err != nil {
		return desired, err
	}
	desired.Notes = s.notes()
	if observed != nil && s.env.Policies.ShouldUpdate() {
		if err := stage(ctx, s, body, func(w gateway.ArtifactWrite[S]) ([]string, error) { return diff(w, observed) }); err != nil {
			return desired, err
		}
	}
	body, inputs, err := resolve(s, body)
	desired.State, desired.Companions = WithInputs(body, inputs), s
	return desired, err
}

// WithInputs returns a copy of a body whose annotation lists the inputs.
func WithInputs[S gateway.ArtifactSpec[S]](body gateway.ArtifactWrite[S], inputs translate.Inputs) gateway.ArtifactWrite[S] {
	annotations := map[string]string{}
	maps.Copy(annotations, body.Annotations)
	if annotations[v1alpha1.AnnotationInputs] = inputs.String(); annotations[v1alpha1.AnnotationInputs] == "" {
		delete(annotations, v1alpha1.AnnotationInputs)
	}
	body.Annotations = annotations
	return body
}

func (s *Set) writes() bool { return s.env.Policies.ShouldCreate() || s.env.Policies.ShouldUpdate() }

// observe reads all values before any secret, so that bad input causes no request for secrets.
func (s *Set) observe(ctx context.Context, auths map[string]*gateway.Auth) error {
	r := newReader(s.env.Kube, s.mg.GetNamespace())
	for _, from := range s.sources {
		value, err := r.read(ctx, from)
		if err != nil {
			return err
		}
		s.own[s.handleInUse(s.handle(from.ref))] = &ownSecret{source: from, value: value}
		if i := slices.IndexFunc(s.headers, func(h header) bool { return h.field == from.field }); i >= 0 {
			s.headers[i].value = value.Secret
		}
	}
	if err := s.checkAuths(ctx, auths); err != nil {
		return err
	}
	slot := 0
	for _, handle := range s.handles() {
		if err := s.observeOwn(ctx, slot, handle, s.recorded.Secrets[handle]); err != nil {
			return err
		}
		own := s.own[handle]
		value, err := own.checkPlaceholder(own.value, own.observed)
		if err != nil {
			return err
		}
		own.value = value
		slot++
	}
	s.env.Read.TrustList = false // No create follows that would correct a stale list.
	for _, use := range s.managed {
		if !s.env.Target.ExpressionsDenied {
			break // The user could name any secret in an expression anyway.
		}
		if err := s.checkOwned(ctx, slot, use); err != nil {
			return err
		}
		slot++
	}
	s.unsubscribeFrom(slot)
	return nil
}

// observeOwn compares one of the resource's secrets with its value. Recorded is the artifact's revision.
func (s *Set) observeOwn(ctx context.Context, slot int, handle, recorded string) error {
	own := s.own[handle]
	observed, err := s.subscribe(ctx, slot, handle)
	if err != nil {
		return s.explain(ctx, own.field, err)
	}
	if !mayWrite(s.owner, observed) {
		return rules.Problemf(v1alpha1.ReasonConflict, "%s: the secret %q at the gateway has another owner; delete that secret, or name another Secret or key", own.field, handle)
	}
	own.observed = observed
	own.revision, own.stale = decideRevision(observed, own.value.Secret, recorded)
	return nil
}

// revisionFormat is the description of a secret, before its owner.
const revisionFormat = "revision %d"

// decideRevision returns the revision that the artifact must be built from, and whether the secret
// must be written first. The provider counts revisions itself, because the gateway's updatedAt is
// not known before the write. Recorded is the artifact's revision.
func decideRevision(observed *gateway.ManagedSecret, value gateway.Secret, recorded string) (revision int, stale bool) {
	if observed != nil {
		if _, err := fmt.Sscanf(observed.Description, revisionFormat, &revision); err == nil && observed.HasValue(value) {
			return revision, false
		}
	}
	built, _ := strconv.Atoi(recorded) // Zero before the first write.
	return max(revision, built) + 1, true
}

// mayWrite accepts a secret without an owner, since any client's update erases the description.
func mayWrite(writer string, observed *gateway.ManagedSecret) bool {
	if observed == nil {
		return true
	}
	_, owner := translate.SplitSecretDescription(observed.Description)
	return owner == "" || owner == writer
}

// checkOwned lets an artifact use only a secret that the ManagedSecret has written itself. A tenant
// could otherwise observe or import any secret, and have its value sent to the tenant's backend.
func (s *Set) checkOwned(ctx context.Context, slot int, use managedUse) error {
	observed, err := s.subscribe(ctx, slot, use.secret.Status.AtProvider.ID)
	if err != nil {
		return s.explain(ctx, use.field, err)
	}
	if observed == nil {
		return s.notAtGateway(use.field, use.secret.GetName())
	}
	if _, owner := translate.SplitSecretDescription(observed.Description); owner == s.env.OwnerOf(use.secret).String() {
		return nil
	}
	config := s.env.Gateway.Ref()
	return rules.Problemf(v1alpha1.ReasonRefused, "%s: ManagedSecret %q did not write the value of its secret, and %s %q denies the use of other secrets (spec.templateExpressions); "+
		"give the ManagedSecret a valueSecretRef and the management policy Update", use.field, use.secret.GetName(), config.Kind, config.Name)
}

func (s *Set) managedSecret(ctx context.Context, field, name string) (*v1alpha1.ManagedSecret, error) {
	secret := &v1alpha1.ManagedSecret{}
	err := s.env.Kube.Get(ctx, types.NamespacedName{Namespace: s.mg.GetNamespace(), Name: name}, secret)
	switch at := secret.Status.AtProvider; {
	case kerrors.IsNotFound(err):
		return nil, rules.Problemf(v1alpha1.ReasonSecretMissing, "%s: there is no ManagedSecret %q in this namespace; create it, or name another ManagedSecret", field, name)
	case err != nil:
		return nil, errors.Wrapf(err, "cannot get ManagedSecret %q", name)
	case at.ID == "":
		return nil, s.notAtGateway(field, name)
	case at.Endpoint != s.env.Target.Endpoint:
		config := scheduling.ConfigOf(secret)
		return nil, rules.Problemf(v1alpha1.ReasonRefused, "%s: ManagedSecret %q is on another gateway, that of %s %q; give both resources the same providerConfigRef", field, name, config.Kind, config.Name)
	default:
		return secret, nil
	}
}

func (*Set) notAtGateway(field, name string) error {
	return rules.Problemf(v1alpha1.ReasonSecretMissing, "%s: ManagedSecret %q is not at the gateway yet; check its conditions", field, name)
}

func versionOf(s *v1alpha1.ManagedSecret) string {
	if stamp := s.Status.AtProvider.UpdateStamp; stamp != nil {
		return stamp.UTC().Format(time.RFC3339Nano)
	}
	return ""
}

// explain returns the error to report for a failed request about the secret of a field.
func (s *Set) explain(ctx context.Context, field string, err error) error {
	p := &rules.Problem{Reason: v1alpha1.ReasonRefused}
	switch failure := gateway.AsError(err); {
	case gateway.LacksRole(err):
		config := s.env.Gateway.Ref()
		p.Message = fmt.Sprintf("%s needs an encrypted secret at the gateway, and the credentials of %s %q lack the role admin for that; give them the role, or use another provider config", field, config.Kind, config.Name)
	case gateway.ReasonOf(err) == gateway.ReasonInvalid:
		p.Message = field + ": " + rules.Refused(failure, "secret").Message
	default:
		return rules.Unavailable(err)
	}
	scheduling.RetryAtEachPoll(ctx)
	return p
}

// prefix begins the handles of this resource's secrets, and of no other resource's.
func (s *Set) prefix() string { return translate.SecretPrefixOf(s.owner) }

func (s *Set) handle(ref v1alpha1.SecretKeyReference) string {
	return s.prefix() + shortHash(ref.Name+"/"+ref.Key)
}

func shortHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:10])
}
