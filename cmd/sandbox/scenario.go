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

package main

import (
	"context"
	"fmt"
	"io/fs"
	"path"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis"
	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/examples"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
)

// Names in examples/quickstart.
const (
	namespace        = "default"
	apiName          = "books-v1"
	bronze, gold     = "bronze", "gold"
	subscriptionRef  = "web-shop"
	tokenSecret      = "web-shop-token"      //nolint:gosec // The name of a Secret.
	connectionSecret = "web-shop-connection" //nolint:gosec // The name of a Secret.
	passwordSecret   = "gateway-admin"
	passwordKey      = "password"
)

const (
	// stepTimeout bounds a change that the provider applies immediately.
	stepTimeout = 15 * time.Second
	// driftTimeout bounds the correction of drift, which waits for a poll.
	driftTimeout = 20 * time.Second
)

// A scenario takes the quickstart's Subscription through its life cycle on a sandbox.
type scenario struct {
	box        *sandbox.Sandbox
	kube       client.Client
	gateway    *gateway.Client
	quickstart []*unstructured.Unstructured
	// appliedUIDs tell the examples from a user's resources with the same names.
	appliedUIDs []types.UID

	// apis and plans are the names that the scenario uses at the gateway.
	apis, plans []string
	// served are the display name, version and context of its API.
	served gateway.Summary

	// eventPoll is the gateway's event_hub.poll_interval. Zero leaves the provider's default.
	eventPoll time.Duration
	// consumer calls the API during the demo. Nil without an emulated router to call.
	consumer *consumer

	// firstID is the subscription's ID at the gateway before any replacement.
	firstID string
	// legacy gateways cannot change plan and token in place.
	legacy bool
	// token and oldToken are the current and the previous subscription token.
	token, oldToken string
	// refusal is the API server's error for the edit of an immutable field.
	refusal string
}

func newScenario(box *sandbox.Sandbox) (*scenario, error) {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, apis.AddToScheme} {
		if err := add(scheme); err != nil {
			return nil, errors.Wrap(err, "cannot build a scheme")
		}
	}
	kube, err := client.New(box.ControlPlane.RESTConfig(), client.Options{Scheme: scheme})
	if err != nil {
		return nil, errors.Wrap(err, "cannot build a client for the control plane")
	}
	g, err := box.Gateway.Client()
	if err != nil {
		return nil, err
	}
	objects, err := readObjects(examples.Files, "quickstart")
	if err != nil {
		return nil, err
	}
	return &scenario{box: box, kube: kube, gateway: g, quickstart: objects, apis: []string{apiName}, plans: []string{bronze, gold}, served: servedBy(objects...)}, nil
}

// apply applies the quickstart, with the endpoint and credentials of the sandbox's gateway.
func (t *scenario) apply(ctx context.Context) error {
	for _, o := range t.quickstart {
		o := o.DeepCopy()
		var err error
		switch {
		case o.GetKind() == v1alpha1.ClusterProviderConfigKind:
			err = errors.Join(
				unstructured.SetNestedField(o.Object, t.box.Gateway.URL, "spec", "endpoint"),
				unstructured.SetNestedField(o.Object, t.box.Gateway.Username, "spec", "credentials", "basic", "username"),
			)
			if t.eventPoll > 0 {
				err = errors.Join(err, unstructured.SetNestedField(o.Object, t.eventPoll.String(), "spec", "gateway", "eventPollInterval"))
			}
		case o.GetName() == passwordSecret:
			err = unstructured.SetNestedField(o.Object, t.box.Gateway.Password, "stringData", passwordKey)
		case o.GetName() == tokenSecret:
			t.token, _, err = unstructured.NestedString(o.Object, "stringData", gatewayv1alpha1.DefaultTokenKey)
		}
		if err != nil {
			return errors.Wrapf(err, "cannot adapt %s %s", o.GetKind(), o.GetName())
		}
		if err := t.applyAll(ctx, o); err != nil {
			return err
		}
	}
	return nil
}

func (t *scenario) applyAll(ctx context.Context, objects ...*unstructured.Unstructured) error {
	for _, o := range objects {
		o := o.DeepCopy()
		if err := t.kube.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("sandbox"), client.ForceOwnership); err != nil {
			return errors.Wrapf(err, "cannot apply %s %s", o.GetKind(), o.GetName())
		}
		t.appliedUIDs = append(t.appliedUIDs, o.GetUID())
	}
	return nil
}

func (t *scenario) appliedAreReady(ctx context.Context) error {
	for _, o := range t.quickstart {
		if o.GetKind() == "Secret" {
			continue
		}
		if err := t.ready(ctx, o); err != nil {
			return err
		}
	}
	return nil
}

// allReady checks that the quickstart's objects are Ready, then records the subscription's ID
// and the gateway's generation.
func (t *scenario) allReady(ctx context.Context) error {
	if err := t.appliedAreReady(ctx); err != nil {
		return err
	}
	sub, err := t.subscription(ctx)
	if err != nil {
		return err
	}
	t.firstID = sub.Status.AtProvider.ID
	t.legacy = t.firstID != *sub.Spec.ForProvider.ExternalRefID
	return nil
}

// ready returns an error with the object's conditions unless it is Ready.
func (t *scenario) ready(ctx context.Context, o *unstructured.Unstructured) error {
	got := o.DeepCopy()
	if err := t.kube.Get(ctx, client.ObjectKeyFromObject(o), got); err != nil {
		return err
	}
	var status struct {
		Status xpv2.ConditionedStatus `json:"status"`
	}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(got.Object, &status); err != nil {
		return errors.Wrapf(err, "cannot read the conditions of %s %s", o.GetKind(), o.GetName())
	}
	ready := status.Status.GetCondition(xpv2.TypeReady)
	if ready.Status == corev1.ConditionTrue {
		return nil
	}
	what := "it has no conditions yet"
	if len(status.Status.Conditions) > 0 {
		what = formatConditions(status.Status.Conditions)
	}
	return errors.Errorf("%s %s is not Ready: %s", o.GetKind(), o.GetName(), what)
}

func formatConditions(conditions []xpv2.Condition) string {
	parts := make([]string, 0, len(conditions))
	for _, c := range conditions {
		part := fmt.Sprintf("%s=%s (%s)", c.Type, c.Status, c.Reason)
		if c.Message != "" {
			part = fmt.Sprintf("%s=%s (%s: %s)", c.Type, c.Status, c.Reason, c.Message)
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, ", ")
}

// readObjects reads all YAML files in a folder, ordered by name.
func readObjects(fsys fs.FS, dir string) ([]*unstructured.Unstructured, error) {
	files, err := fs.Glob(fsys, path.Join(dir, "*.yaml"))
	if err != nil {
		return nil, errors.Wrapf(err, "cannot list %s", dir)
	}
	var objects []*unstructured.Unstructured
	for _, file := range files {
		content, err := fs.ReadFile(fsys, file)
		if err != nil {
			return nil, errors.Wrap(err, "cannot read an example")
		}
		found, err := yamlfile.Parse(content)
		if err != nil {
			return nil, errors.Wrapf(err, "cannot read %s", file)
		}
		objects = append(objects, found...)
	}
	if len(objects) == 0 {
		return nil, errors.Errorf("no objects in %s", dir)
	}
	return objects, nil
}
