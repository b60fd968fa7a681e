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
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/feature"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
)

// A preview is one run of the controllers over the manifests.
type preview struct {
	env     *command.Env
	gateway *connect.Gateway
	// endpoint is the address in the cluster of that gateway, which is the first of the sites.
	endpoint string
	sites    map[string]*site
	// guessed has the provider configs that cannot be read, and are taken to name the first gateway.
	guessed  sets.Set[string]
	snapshot *snapshot

	// cluster and stored are from before the apply. Stored is nil if there is no cluster.
	cluster *readCache
	stored  *inventory.Cluster
	overlay *overlay
	// storedByAPI has the stored Subscriptions and ApiKeys by the API in their status.
	storedByAPI map[gateway.APIKeyParent][]*inventory.Resource
	// edited has the Secrets and ConfigMaps that the manifests change.
	edited sets.Set[objectName]
	// pending has the values that the files do not show, and standIns those that were made up.
	pending  map[objectName][]pendingKeys
	standIns map[valueRef]bool
	// unknownLabels has the labels of each namespace whose values the files do not show.
	unknownLabels map[string][]string

	controllers    []controller.Preview
	options        scheduling.Options
	knowsClusterID bool

	change *change
	// unedited has the resources whose manifests the base has too, so that its comparison need not check them again.
	unedited map[objectName]admitted
	items    []*item
	// others are the findings that need no controller.
	others []*findings
	// deleted has the resources whose objects are deleted by pruning, their own or their parent's.
	deleted sets.Set[fullName]
	// offline has the artifacts that pruning soft-deletes. The value is true for those that are deployed now.
	offline map[gatewayObject]bool
	// edits are the soft deletes and returns that the snapshot has yet to show.
	edits edits

	composites []*composite
	inCluster  clusterComposites
	// loadedProducts has the products that were looked up for options.SelfService.
	loadedProducts sets.Set[fullName]
	// assumed has the managed resources that the composites take to be deployed.
	assumed map[assumedID]managedResource

	claims
}

// An item is a managed resource to compare.
type item struct {
	findings
	// mg is the resource after the apply. Stored is the resource before it, or nil.
	mg, stored managedResource
	controller controller.Preview
	stage      int
	// indirect is true for a resource that is not in the files, and cause may say why it is compared.
	indirect bool
	cause    string
	unknowns unknowns
	// retracted is true if the refusal may rest on an unknown value, so that the resources which refer to it are in doubt too.
	retracted bool
	// rivals are the objects at the gateway that have a name or a route which the item wants.
	rivals []reference
	// sameManifest is true if the manifest is known to be the one that was deployed.
	sameManifest bool

	// site and connection are set once the controller has connected.
	site       *site
	connection *connection.Gateway
	// unique are the values that the predicted write takes, and that only one object may have. It
	// gives up those in frees.
	unique, frees []uniqueValue
	// observed is a copy of mg with the status that the gateway's answers give it. It is nil unless Observe has succeeded.
	observed managedResource
	// plan is the controller's, and result its result for as long as the write is expected to succeed.
	plan   writeplan.Plan
	result *writeplan.Result
	// handle is the ID of the object that the gateway has.
	handle string
	// leftAPI is the soft-deleted API from which a Subscription or an ApiKey deletes its credential, to follow a renamed API.
	leftAPI gateway.APIKeyParent
}

func newPreview(ctx context.Context, env *command.Env, gw *connect.Gateway, cluster *readCache, stored *inventory.Cluster) (*preview, error) {
	p := &preview{env: env, gateway: gw, cluster: cluster, stored: stored, edited: sets.New[objectName]()}
	p.claims = claims{taken: map[claim]string{}, holderIDs: map[claim]string{}, listed: map[claim]bool{}, mayHave: map[claim][]string{}, unread: map[claim]translate.APIKeyRecord{}}
	p.deleted, p.assumed = sets.New[fullName](), map[assumedID]managedResource{}
	p.offline, p.edits, p.unedited = map[gatewayObject]bool{}, edits{}, map[objectName]admitted{}
	p.sites, p.guessed = map[string]*site{}, sets.New[string]()
	p.pending, p.standIns, p.unknownLabels = map[objectName][]pendingKeys{}, map[valueRef]bool{}, map[string][]string{}
	p.overlay = &overlay{below: p.cluster, tables: map[reflect.Type]toolscache.Indexer{}}
	p.controllers = controllers(p.overlay)
	p.options = scheduling.Options{Clock: clock.RealClock{}, Metrics: metrics.New(env.Version)}
	p.options.PollInterval, p.options.Features = time.Minute, &feature.Flags{}
	p.options.Features.Enable(feature.EnableBetaManagementPolicies)
	p.options.SelfService, p.loadedProducts = selfservice.NewCache(p.overlay, p.options.Clock), sets.New[fullName]()
	for _, c := range p.controllers {
		if err := c.Index(ctx, p.overlay); err != nil {
			return nil, err
		}
	}
	if stored != nil {
		p.storedByAPI = map[gateway.APIKeyParent][]*inventory.Resource{}
		for _, r := range stored.Resources {
			p.overlay.put(r.Managed)
			if api := parentInStatus(r.Managed); api.Handle != "" {
				p.storedByAPI[api] = append(p.storedByAPI[api], r)
			}
		}
	}
	return p, nil
}

func (p *preview) indexOf(kind string) int {
	return slices.IndexFunc(p.controllers, func(c controller.Preview) bool { return c.Kind == kind })
}

func (p *preview) add(name objectName, mg, stored managedResource) *item {
	it := p.newItem(name, mg, stored)
	p.items = append(p.items, it)
	return it
}

func (p *preview) newItem(name objectName, mg, stored managedResource) *item {
	i := p.indexOf(name.kind)
	it := &item{mg: mg, stored: stored, controller: p.controllers[i], stage: p.stage(i, mg)}
	it.subject = fullName{objectName: name}.subject()
	return it
}

func (p *preview) addOther(name fullName, f findings, notes ...string) {
	f.subject = name.subject()
	f.note(notes...)
	p.others = append(p.others, &f)
}

// run compares the items, each after those that it can refer to. Like the provider, it tries a refused
// item again after a later write or deletion, which may have freed a name or a route.
func (p *preview) run(ctx context.Context) ([]Result, error) {
	p.snapshot = &snapshot{answers: map[string]answer{}, hidden: hidden{}}
	p.addSite(p.endpoint, p.gateway)
	p.options.Gateways = p.newPool()
	deletions := p.startDeletions(ctx)
	slices.SortFunc(p.items, func(a, b *item) int {
		return cmp.Or(cmp.Compare(a.stage, b.stage), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	for again := true; again; {
		again = p.compareStages(ctx, deletions)
		again = deletions.proceed(ctx) || again
	}
	for _, it := range p.items {
		p.noteFollower(it)
		p.checkSoftDeletedAPI(ctx, it)
	}
	cutOff := p.findCutOffProxies(ctx)
	p.compareCutOff(ctx, cutOff)
	p.reportSharedRoutes(ctx)
	p.retractUnproven()
	noteCutOff(cutOff)
	p.noteClosedPlans(ctx)
	p.noteObservers()
	deletions.finish(ctx)
	deletions.noteCredentials(ctx)
	p.warnOfGuesses()
	for _, it := range p.items {
		p.noteNewChecks(ctx, it)
		p.noteResumption(it)
		p.findWithdrawalWithoutEffect(ctx, it)
	}
	p.noteSpecs(ctx, deletions.pruned)

	var all []*findings
	for _, it := range slices.Concat(deletions.pruned, p.items) {
		if it.indirect {
			it.note(cmp.Or(it.cause, "it is not in the files, but reads a Secret or ConfigMap that they change"))
		}
		if !it.indirect || it.action() != Unchanged {
			all = append(all, &it.findings)
		}
	}
	results := make([]Result, 0, len(all))
	for _, f := range p.withComposites(append(all, p.others...)) {
		results = append(results, f.conclude())
	}
	return p.withoutMadeUpValues(results), ctx.Err()
}

// compareStages compares the items that have no write yet. It reports whether an item has got its write
// only after a later stage, so that the items which refer to it have to be compared again.
func (p *preview) compareStages(ctx context.Context, d *deletions) (again bool) {
	progress := p.env.Log.Progress("Comparing", len(p.items))
	defer progress.End()
	for stage := range len(p.controllers) + 1 {
		d.maintain(ctx, stage)
		items := p.itemsWhere(func(it *item) bool { return it.stage == stage && !it.isDecided() })
		if p.compare(ctx, items, progress.Step); !slices.ContainsFunc(items, (*item).hasNameOrRoute) {
			continue
		}
		// These items are compared together, whatever their kinds, because two artifacts can swap routes.
		waiting := p.itemsWhere(func(it *item) bool { return it.action() == Conflict && it.hasNameOrRoute() })
		p.compare(ctx, waiting, func() {})
		if slices.ContainsFunc(waiting, func(it *item) bool { return it.Kind == v1alpha1.LlmProviderKind && it.writes() }) {
			p.recheckProxies(ctx)
		}
		again = again || slices.ContainsFunc(waiting, func(it *item) bool { return it.stage < stage && it.isDecided() })
	}
	return again
}

func (p *preview) compare(ctx context.Context, items []*item, step func()) {
	p.observeAll(ctx, items, step)
	p.observeAll(ctx, p.leaveSoftDeletedAPIs(items), func() {})
	p.settle(ctx, items)
}

func (p *preview) observeAll(ctx context.Context, items []*item, step func()) {
	for _, it := range items {
		before := *it
		if err := p.observe(ctx, it); err != nil {
			p.explain(it, err)
		}
		it.admitUnknowns()
		if it.action() == Conflict && before.action() == Conflict && it.plan.Result == nil {
			// The controller has found the winner's object. Only the earlier message names the winner's resource.
			it.notes, it.rivals = before.notes, before.rivals
		}
		step()
	}
}

func (p *preview) itemsWhere(matches func(*item) bool) []*item {
	return slices.DeleteFunc(slices.Clone(p.items), func(it *item) bool { return !matches(it) })
}

// isDecided reports whether an item's outcome stays, whatever is written or deleted later.
func (it *item) isDecided() bool {
	switch it.action() {
	case "", Conflict:
		return false
	case Unchanged, Refused:
		// An adoption without a result needs no write, so Observe has already carried it out.
		return it.result != nil || it.plan.Has(writeplan.Adopt) && it.plan.Result == nil
	default:
		return true
	}
}

// hasNameOrRoute reports whether an item is a plan or an artifact, whose write can free a name or a route.
func (it *item) hasNameOrRoute() bool {
	return it.Kind == v1alpha1.SubscriptionPlanKind || gateway.Kind(it.Kind).IsRouted()
}

var errBeingDeleted = errors.New("the resource is being deleted; compare again when it is gone")

// observe records in an item what its controller would do, in place of any earlier prediction.
func (p *preview) observe(ctx context.Context, it *item) error {
	it.findings = findings{subject: it.subject, ComposedBy: it.ComposedBy}
	it.plan, it.handle, it.unique, it.frees, it.result, it.rivals = writeplan.Plan{}, "", nil, nil, nil, nil
	if it.observed = nil; it.unknowns.opaque {
		return errOpaque
	}
	if err := p.resolveAssumed(it); err != nil {
		return err
	}
	mg := deepCopy(it.mg)
	switch {
	case p.stored != nil && p.stored.OnlyNamespace != "" && p.stored.OnlyNamespace != it.Namespace:
		return fmt.Errorf("you may not list managed resources in all namespaces, so only those of %q were read; compare each namespace in a run of its own", p.stored.OnlyNamespace)
	case meta.WasDeleted(mg) && mg.GetCondition(v1alpha1.TypeApplied).Reason == xpv2.ReasonDeleting:
		// The manifest may be back after a revert, and the deletion never ends by itself.
		return fmt.Errorf("%w. It reports: %s", errBeingDeleted, mg.GetCondition(v1alpha1.TypeApplied).Message)
	case meta.WasDeleted(mg) && mg.GetCondition(xpv2.TypeSynced).Reason == xpv2.ReasonReconcileError:
		// A plan in use stays Applied while its deletion waits.
		return fmt.Errorf("%w. It reports: %s", errBeingDeleted, mg.GetCondition(xpv2.TypeSynced).Message)
	case meta.WasDeleted(mg):
		return errBeingDeleted
	case isPaused(mg):
		it.write = Unchanged
		it.note("it is paused, so the provider would do nothing")
		return nil
	}
	if err := p.checkNamespace(ctx, it); err != nil {
		return err
	}
	if err := p.connect(ctx, it); err != nil {
		return err
	}
	p.supplyValues(ctx, it)
	detectGeneration(ctx, it)
	p.leaveOutHiddenToken(ctx, it, mg)
	observed, err := p.ask(ctx, it, mg)
	if err != nil {
		return err
	}
	if it.observed = mg; observed {
		p.overlay.put(mg) // Its status now resolves the references to it.
	}
	return p.readPlan(ctx, it, mg)
}

// observeAgain returns the problem that an item with a write has after the later writes and deletions. The item stays as it is.
func (p *preview) observeAgain(ctx context.Context, it *item) error {
	defer p.overlay.put(p.overlay.get(it.mg, it.name().key)) // Observe would put back the status from before the write.
	again := *it
	err := p.observe(ctx, &again)
	if r := again.plan.Result; r != nil && r.Problem != nil {
		return &rules.Problem{Reason: r.Problem.Reason, Message: r.Problem.Message}
	}
	return err
}

// ask has an item's controller plan for mg, a copy of the resource. It reports whether the copy's status
// shows an object afterwards.
func (p *preview) ask(ctx context.Context, it *item, mg managedResource) (observed bool, err error) {
	// Only the conditions that this Observe sets may count, and no read may be skipped because of the others.
	mg.CommonStatus().Conditions.Conditions = nil
	p.loadProduct(ctx, mg)
	p.loadAccess(mg)
	in := scheduling.PreviewInput{Kube: p.overlay, Gateway: it.connection, Options: p.options}
	planned, err := it.controller.Plan(ctx, mg, in, controller.Before{Kube: p.cluster, Resource: it.stored})
	if it.plan = planned.Plan; !planned.Has(writeplan.Create) {
		it.handle = planned.ID
	}
	return planned.Observed, err
}

func policiesOf(mg managedResource) managed.ManagementPoliciesChecker {
	return managed.NewManagementPoliciesResolver(true, mg.GetManagementPolicies())
}

func isPaused(mg managedResource) bool { return meta.IsPaused(mg) || policiesOf(mg).IsPaused() }

// leaveOutHiddenToken lets a user who may not read Secrets compare the rest of a Subscription, if the
// manifests change nothing about its token.
func (p *preview) leaveOutHiddenToken(ctx context.Context, it *item, mg managedResource) {
	s, _ := mg.(*v1alpha1.Subscription)
	was, ok := it.stored.(*v1alpha1.Subscription)
	if !ok || !was.Status.Deployed || p.readsEdited(s) || reportsNewLeak(s.Annotations, was.Annotations) ||
		!reflect.DeepEqual(s.Spec.ForProvider.SubscriptionTokenSecretRef, was.Spec.ForProvider.SubscriptionTokenSecretRef) ||
		!reflect.DeepEqual(s.Spec.WriteConnectionSecretToReference, was.Spec.WriteConnectionSecretToReference) ||
		s.Annotations[v1alpha1.AnnotationRotateToken] != was.Annotations[v1alpha1.AnnotationRotateToken] {
		return
	}
	source, _ := ownCredential(s)
	for _, name := range []string{source, connectionsecret.Name(s)} {
		if name != "" && client.IgnoreNotFound(p.cluster.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: name}, &corev1.Secret{})) != nil {
			s.Spec.ForProvider.SubscriptionTokenSecretRef, s.Spec.WriteConnectionSecretToReference = nil, nil
		}
	}
}

// explain records why a resource would not be applied, or could not be compared.
func (p *preview) explain(it *item, err error) {
	it.unique, it.frees, it.result = nil, nil, nil
	problem, isProblem := errors.AsType[*rules.Problem](err)
	switch {
	case connection.ProblemOf(err) != "":
		it.problem = Refused
	case !isProblem || problem.Reason == v1alpha1.ReasonGatewayUnavailable:
		it.failed, it.terminating = true, errors.Is(err, errBeingDeleted)
	case p.stored == nil && slices.Contains(valueMissing, problem.Reason):
		it.doubt.write = true
		it.note("there is no cluster to read its Secret or ConfigMap from; add that object to the files")
		return
	case problem.Reason == v1alpha1.ReasonConflict || problem.Reason == v1alpha1.ReasonAdoptionRefused || problem.Reason == v1alpha1.ReasonRouteConflict:
		it.problem, it.reason = Conflict, string(problem.Reason)
	default:
		it.problem, it.reason = Refused, string(problem.Reason)
	}
	it.note(err.Error())
}
