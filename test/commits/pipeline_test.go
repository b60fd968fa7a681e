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

package commits

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/fieldpath"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// A commit that needs no further edit is never Failed for kstatus, ends Current, lets its callers in and leaves
// doctor at 0. A commit that needs an edit is Failed. An earlier release differs only by named corrections.
func TestCommits(t *testing.T) {
	commits := table(t)
	maps.Copy(commits, examples(t))
	old, compares := earlier()
	if compares {
		moveIntoCompany(t, commits)
	}
	maps.Copy(commits, companyCommits(t))
	var now map[string]outcome
	t.Run("Today", func(t *testing.T) { now = deployAll(t, today(t), commits) })
	// Without an outcome, as after a failed build, the release's run would take long and differ in everything.
	if compares && len(now) > 0 {
		t.Run(old.release, func(t *testing.T) { compare(t, old.release, deployAll(t, old, commits), now) })
	}
}

// An outcome has all that a pipeline and its callers see of a commit, such as "doctor": "0".
type outcome map[string]string

// sideBySide is how many commits are deployed at once. They mostly wait, so the number of cores, which
// limits t.Parallel, is far too few.
const sideBySide = 24

func deployAll(t *testing.T, b build, commits map[string]commit) map[string]outcome {
	t.Helper()
	c := newCluster(t, b.crds(), productCRD)
	c.start(b)
	c.watch()
	var (
		mu      sync.Mutex
		running sync.WaitGroup
	)
	outcomes, slots := map[string]outcome{}, make(chan struct{}, sideBySide)
	// In this order the examples, which are quick, fill the time for which the other commits wait.
	for _, name := range slices.Backward(slices.Sorted(maps.Keys(commits))) {
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			t.Run(name, func(t *testing.T) {
				got := (&pipeline{site: c.newSite(t, name)}).play(commits[name])
				mu.Lock()
				defer mu.Unlock()
				outcomes[name] = got
			})
		})
	}
	running.Wait()
	return outcomes
}

// A pipeline applies and prunes as a GitOps tool does.
type pipeline struct {
	*site
	// applied are the objects of the last commit, as the API server returned them.
	applied manifests
}

// expect fails the test of today's build. A release's faults show in its outcome instead.
func (p *pipeline) expect(err error) {
	p.t.Helper()
	switch {
	case err == nil:
	case p.build.release == "":
		p.t.Error(err)
	default:
		p.t.Log(err)
	}
}

func (p *pipeline) play(c commit) outcome {
	p.legacy, p.preview = c.legacy, c.preview
	for _, m := range c.history {
		p.deploy(commit{content: m, company: c.company, offline: strings.Contains(m.yaml(p.t), "deploymentState: undeployed")})
	}
	former := map[string]credential{}
	for _, o := range p.applied {
		if cred, ok := p.credentialOf(o); ok {
			former[o.GetName()] = cred
		}
	}
	if c.atGateway != nil {
		c.atGateway(p.site)
	}
	for _, last := range c.lastCommits {
		last.company = c.company
		p.deploy(last)
	}
	got, formerSecrets := p.diff(c), p.secrets()
	if c.variables != nil {
		c.content = c.content.replace(p.t, c.variables...)
	}
	if c.serverError != nil {
		p.gateway().Inject(emulator.FailOnce(*c.serverError, emulator.Status(http.StatusInternalServerError, "Internal server error")))
	}
	got["kstatus"] = string(p.deploy(c))
	if c.serverError != nil && !slices.ContainsFunc(p.gateway().Requests(*c.serverError), func(r emulator.Record) bool { return r.Faulted }) {
		p.t.Error("no request got the 500")
	}

	for _, o := range p.applied.only(isOurs) {
		for _, t := range []xpv2.ConditionType{xpv2.TypeReady, xpv2.TypeSynced, gatewayv1alpha1.TypeApplied} {
			k := conditionOf(p.seen(o), t)
			got[fmt.Sprintf("%s of %s", t, idOf(o))] = fmt.Sprintf("%s %s", k.Status, k.Reason)
		}
		if cred, ok := p.credentialOf(o); ok {
			got["call of "+o.GetName()] = cred.call()
		}
	}
	p.awaitReplacements()
	for name, cred := range former {
		call := cred.call()
		if got["former call of "+name] = call; c.keepsCredentials && call == refused {
			p.expect(fmt.Errorf("the former credential of %s is refused", name))
		}
	}
	secrets := p.secrets()
	if c.offline && !maps.Equal(secrets, formerSecrets) {
		p.expect(fmt.Errorf("the Secrets had %q, and have %q", formerSecrets, secrets))
	}
	maps.Copy(got, secrets)
	maps.Copy(got, p.callArtifacts(c))
	maps.Copy(got, p.otherCommands())
	got["doctor"] = strconv.Itoa(p.doctor(c))
	return got
}

// deploy syncs a commit, waits for its expected end, and returns the verdict of a tool that watches kstatus.
func (p *pipeline) deploy(c commit) status.Status {
	pruned := p.sync(c)
	synced := time.Now()
	p.expect(p.await(p.t.Context(), func() error {
		if err := cmp.Or(p.checkStatus(c), p.checkGone(pruned)); err != nil {
			return err
		}
		return p.checkCalls(c)
	}))
	if c.fails != "" {
		p.t.Logf("waited %.0f s for the failure of %s", time.Since(synced).Seconds(), c.fails)
	}
	verdict := status.CurrentStatus
	for _, o := range p.applied.only(isOurs) {
		message, failed := p.takeFailure(o)
		failed = failed && o.GetName() != c.mends
		if failed && o.GetName() != c.fails {
			p.expect(fmt.Errorf("%s was Failed: %s", idOf(o), message))
		}
		if failed {
			verdict = status.FailedStatus
		} else if verdict == status.CurrentStatus {
			verdict = kstatus(p.seen(o)).Status
		}
	}
	return verdict
}

// sync applies a commit, and returns the objects that it has pruned.
func (p *pipeline) sync(c commit) manifests {
	next := p.localize(c.content.with(c.company.deployed))
	pruned := p.applied.without(next)
	for _, o := range next {
		err := p.kube.Apply(p.t.Context(), client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("git"), client.ForceOwnership)
		if err != nil && p.build.release != "" {
			p.t.Skipf("%s does not accept %s: %v", p.build.release, idOf(o), err)
		}
		framework.Must(p.t, err)
		if c.oneByOne {
			p.awaitReconciled(manifests{o})
		}
	}
	if len(pruned) > 0 {
		// A tool prunes a moment after it has applied. At worst, the provider reconciles in between.
		p.awaitReconciled(next)
	}
	for _, o := range pruned {
		framework.Must(p.t, p.kube.Delete(p.t.Context(), o.DeepCopy(), client.PropagationPolicy(metav1.DeletePropagationBackground)))
	}
	p.applied = next
	return pruned
}

func (p *pipeline) awaitReconciled(m manifests) {
	for _, o := range m.only(isManaged) {
		p.expect(p.await(p.t.Context(), func() error {
			if now := p.seen(o); conditionOf(now, xpv2.TypeSynced).ObservedGeneration != now.GetGeneration() {
				return fmt.Errorf("%s is not reconciled", idOf(o))
			}
			return nil
		}))
	}
}

// awaitReplacements waits until the router has the end of each replacement. A Subscription is Ready before that,
// while its former token still works, and doctor could read the gateway before that end and the cluster after it.
func (p *pipeline) awaitReplacements() {
	for _, o := range p.applied.only(isManaged) {
		p.expect(p.await(p.t.Context(), func() error {
			if _, found, _ := unstructured.NestedMap(p.seen(o).Object, "status", "replacement"); found {
				return fmt.Errorf("%s is replacing its subscription", idOf(o))
			}
			return p.checkRouters()
		}))
	}
}

func conditionOf(o *unstructured.Unstructured, t xpv2.ConditionType) xpv2.Condition {
	var s xpv2.ConditionedStatus
	_ = fieldpath.Pave(o.Object).GetValueInto("status.conditions", &s.Conditions) // A new resource has none.
	return s.GetCondition(t)
}

func (p *pipeline) checkStatus(c commit) error {
	for _, o := range p.applied.only(isOurs) {
		now := p.seen(o)
		result := kstatus(now)
		var ok bool
		switch o.GetName() {
		case c.fails:
			ok = result.Status == status.FailedStatus
		case c.waits:
			ok = result.Status == status.InProgressStatus && conditionOf(now, gatewayv1alpha1.TypeApplied).Status == corev1.ConditionFalse
		default:
			ok = result.Status == status.CurrentStatus && isAtRest(o, now) && !p.hasOutdatedToken(now)
		}
		if !ok {
			conditions, _, _ := unstructured.NestedSlice(now.Object, "status", "conditions")
			return fmt.Errorf("%s is %s: %v", idOf(o), result.Status, conditions)
		}
	}
	return nil
}

// isAtRest reports whether the provider has acted on an applied object. Current does not say so for a
// new annotation, nor in a release before v0.6.0.
func isAtRest(applied, now *unstructured.Unstructured) bool {
	if isConfig(now) {
		return conditionOf(now, xpv2.TypeReady).Status == corev1.ConditionTrue
	}
	synced := conditionOf(now, xpv2.TypeSynced)
	if policies, _, _ := unstructured.NestedStringSlice(applied.Object, "spec", "managementPolicies"); meta.IsPaused(applied) || len(policies) == 0 {
		return synced.Reason == xpv2.ReasonReconcilePaused
	}
	rotated := applied.GetAnnotations()[gatewayv1alpha1.AnnotationRotateToken] == field(now, "status.atProvider.handledRotation")
	return rotated && synced.Status == corev1.ConditionTrue && synced.ObservedGeneration == now.GetGeneration() &&
		conditionOf(now, xpv2.TypeReady).Status == corev1.ConditionTrue
}

// hasOutdatedToken reports whether status is from before the last edit of the token's Secret, which starts no generation.
func (p *pipeline) hasOutdatedToken(now *unstructured.Unstructured) bool {
	return slices.ContainsFunc(p.applied, func(o *unstructured.Unstructured) bool {
		order, _ := resourceversion.CompareResourceVersion(field(now, "status.atProvider.token.resourceVersion"), o.GetResourceVersion())
		return string(o.GetUID()) == field(now, "status.atProvider.token.uid") && order < 0
	})
}

func (p *pipeline) checkGone(pruned manifests) error {
	for _, o := range pruned {
		if err := p.kube.Get(p.t.Context(), client.ObjectKeyFromObject(o), o.DeepCopy()); !kerrors.IsNotFound(err) {
			return cmp.Or(err, fmt.Errorf("%s is not gone", idOf(o)))
		}
	}
	return nil
}

func (p *pipeline) checkRouters() error {
	for _, gw := range p.gateways {
		if gw.RouterBehind() {
			return errors.New("the gateway keeps getting writes")
		}
	}
	return nil
}

func (p *pipeline) checkCalls(c commit) error {
	if err := p.checkRouters(); err != nil {
		return err
	}
	for _, o := range p.applied {
		cred, ok := p.credentialOf(o)
		if !ok {
			continue
		}
		got := cred.call()
		if want, stated := c.calls[o.GetName()]; stated && got != want || !stated && got == refused && !c.offline {
			return fmt.Errorf("the call of %s: got %s, want %s", idOf(o), got, cmp.Or(want, "it to pass"))
		}
	}
	return nil
}

// callArtifacts calls each artifact without a token or key, but with the certificate of a partner.
func (p *pipeline) callArtifacts(c commit) outcome {
	got, partner := outcome{}, emulator.WithCertificate(certtest.Issued("partners", "shop.example.org", farFuture))
	for config, gw := range p.gateways {
		for _, kind := range []emulator.Kind{emulator.RestAPIs, emulator.MCPProxies, emulator.LLMProviders, emulator.LLMProxies, emulator.Agents, emulator.GraphQLAPIs} {
			for _, a := range gw.Artifacts(kind) {
				code := gw.CallWith(kind, a.Handle, "", partner).Status
				if code == http.StatusNotFound && !c.offline || code >= http.StatusInternalServerError {
					p.expect(fmt.Errorf("a call to %s gets %d", a.Handle, code))
				}
				got[fmt.Sprintf("call to %s at %s", a.Handle, strings.TrimPrefix(config, p.namespace+"-"))] = strconv.Itoa(code)
			}
		}
	}
	return got
}

var uuid = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

// secrets returns each entry of the connection Secrets, without the values that are random.
func (p *pipeline) secrets() outcome {
	got, all := outcome{}, &corev1.SecretList{}
	framework.Must(p.t, p.kube.List(p.t.Context(), all, client.InNamespace(p.namespace)))
	for _, s := range all.Items {
		for key, value := range s.Data {
			text := uuid.ReplaceAllString(string(value), "an ID")
			if name := strings.ToLower(key); text != "" && (strings.HasSuffix(name, "token") || strings.HasSuffix(name, "apikey")) {
				text = "a credential"
			}
			if s.Type == resource.SecretTypeConnection {
				got[fmt.Sprintf("%s in Secret %s", key, s.Name)] = text
			}
		}
	}
	return got
}
