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
	"os"
	"path/filepath"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis"
	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const (
	// configName is the name of each tenant's ProviderConfig and password Secret.
	configName = "gateway"
	stopGrace  = 30 * time.Second
)

// An environment is the control plane, the gateways and the provider of one measurement.
type environment struct {
	*bench

	plane   *controlplane.ControlPlane
	kube    client.Client
	relay   *relay
	tracker *tracker
	// tenant is the first of tenants.
	tenant  *tenant
	tenants []*tenant
	// users is the number of concurrent users in a phase.
	users int

	// process is the provider or the operator, while it runs.
	process  *process.Process
	pprofURL string
}

func (b *bench) startControlPlane(ctx context.Context) (*controlplane.ControlPlane, error) {
	o := controlplane.Options{CRDs: []string{filepath.Join(b.root, "package", "crds")}}
	if b.profileDir != "" {
		o.APIServerArgs = []string{"--profiling=true"}
	}
	return controlplane.Start(ctx, o)
}

// inEnvironment calls measure with a new environment that has one tenant and no provider yet.
func (b *bench) inEnvironment(ctx context.Context, o gatewayOptions, measure func(*environment) error) (err error) {
	e := &environment{bench: b, plane: b.reused, users: users}
	if e.plane == nil {
		if e.plane, err = b.startControlPlane(ctx); err != nil {
			return err
		}
		defer e.plane.Stop()
	}
	scheme := runtime.NewScheme()
	if err := errors.Join(clientgoscheme.AddToScheme(scheme), apis.AddToScheme(scheme)); err != nil {
		return errors.Wrap(err, "cannot build the scheme")
	}
	if e.kube, err = client.New(e.plane.RESTConfig(), client.Options{Scheme: scheme}); err != nil {
		return errors.Wrap(err, "cannot build a client")
	}
	if e.relay, err = newRelay(ctx, e.plane.RESTConfig()); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, e.close(ctx)) }()
	watchCtx, cancel := context.WithCancel(ctx)
	defer cancel()
	if e.tracker, err = newTracker(watchCtx, e.plane.RESTConfig(), scheme); err != nil {
		return err
	}
	if e.tenant, err = e.addTenant(ctx, o); err != nil {
		return err
	}
	return measure(e)
}

func (e *environment) close(ctx context.Context) error {
	e.process.Stop(0)
	e.relay.stop()
	var err error
	for _, t := range e.tenants {
		// A real gateway is cleaned up after an interrupt too.
		err = errors.Join(err, t.close(context.WithoutCancel(ctx)))
		if e.reused != nil && ctx.Err() == nil {
			err = errors.Join(err, errors.Wrap(e.empty(ctx, t.namespace), "cannot empty a namespace"))
		}
	}
	return err
}

// empty deletes the objects of a namespace, so that the next measurement does not find them.
func (e *environment) empty(ctx context.Context, namespace string) error {
	in := client.InNamespace(namespace)
	for _, list := range []client.ObjectList{&gatewayv1alpha1.SubscriptionList{}, &gatewayv1alpha1.ApiKeyList{}, &gatewayv1alpha1.RestApiList{}, &v1alpha1.ProviderConfigList{}} {
		if err := e.kube.List(ctx, list, in); err != nil {
			return err
		}
		items, err := apimeta.ExtractList(list)
		if err != nil {
			return err
		}
		if err := each(ctx, users, items, func(ctx context.Context, item runtime.Object) error {
			o, ok := item.(client.Object)
			if !ok {
				return errors.Errorf("a %T is not an object", item)
			}
			if err := e.kube.Patch(ctx, o, removeFinalizers()); err != nil {
				return client.IgnoreNotFound(err)
			}
			return client.IgnoreNotFound(e.kube.Delete(ctx, o))
		}); err != nil {
			return err
		}
	}
	for _, kind := range []client.Object{&v1alpha1.ProviderConfigUsage{}, &corev1.Secret{}, &corev1.Event{}} {
		if err := e.kube.DeleteAllOf(ctx, kind, in); err != nil {
			return err
		}
	}
	return nil
}

// addTenant adds a gateway, and a namespace with a ProviderConfig for it.
func (e *environment) addTenant(ctx context.Context, o gatewayOptions) (*tenant, error) {
	t, err := newTenant(ctx, o)
	e.tenants = append(e.tenants, t)
	if err != nil {
		return nil, err
	}
	for _, o := range []client.Object{
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.namespace}},
		secret(t.namespace, configName, "password", t.password),
		&v1alpha1.ProviderConfig{
			ObjectMeta: metav1.ObjectMeta{Namespace: t.namespace, Name: configName},
			Spec: v1alpha1.ProviderConfigSpec{
				ConnectionSettings: v1alpha1.ConnectionSettings{Endpoint: t.endpoint},
				Credentials: v1alpha1.Credentials{Source: v1alpha1.CredentialsBasic, Basic: &v1alpha1.BasicCredentials{
					Username: t.user, PasswordSecretRef: v1alpha1.SecretKeyReference{Name: configName, Key: "password"},
				}},
			},
		},
	} {
		if err := e.kube.Create(ctx, o); err != nil {
			return nil, errors.Wrapf(err, "cannot create a %T", o)
		}
	}
	if e.configPatch == "" {
		return t, nil
	}
	return t, e.patchConfig(ctx, t, e.configPatch)
}

// patchConfig merges JSON into the spec of a tenant's ProviderConfig. An unknown field is an error.
func (e *environment) patchConfig(ctx context.Context, t *tenant, spec string) error {
	pc := &v1alpha1.ProviderConfig{ObjectMeta: metav1.ObjectMeta{Namespace: t.namespace, Name: configName}}
	err := e.kube.Patch(ctx, pc, mergePatch(`{"spec":%s}`, spec), client.FieldValidation(metav1.FieldValidationStrict))
	return errors.Wrapf(err, "cannot merge %s into the ProviderConfig", spec)
}

// mergePatch formats a JSON merge patch. The benchmark's values are ASCII, for which %q is JSON.
func mergePatch(format string, args ...any) client.Patch {
	return client.RawPatch(types.MergePatchType, fmt.Appendf(nil, format, args...))
}

func removeFinalizers() client.Patch { return mergePatch(`{"metadata":{"finalizers":null}}`) }

func secret(namespace, name, key, value string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, StringData: map[string]string{key: value}}
}

// startProvider starts the provider behind the relay. Its settings are environment variables, so
// that the user's flags override them.
func (e *environment) startProvider(ctx context.Context, poll time.Duration) error {
	dir, err := os.MkdirTemp(e.tempDir, "provider-")
	if err != nil {
		return errors.Wrap(err, "cannot create a temporary folder")
	}
	kubeconfig, err := e.relay.kubeconfig(dir)
	if err != nil {
		return err
	}
	var env []string
	if poll != defaultPoll {
		env = append(env, "POLL="+poll.String(), "MIN_POLL=1s")
	}
	if e.profileDir != "" {
		port, err := controlplane.FreePort(ctx)
		if err != nil {
			return err
		}
		address := fmt.Sprintf("127.0.0.1:%d", port)
		env, e.pprofURL = append(env, "PPROF_BIND_ADDRESS="+address), "http://"+address
	}
	e.process, err = framework.Provider{Binary: e.provider, Kubeconfig: kubeconfig, Dir: dir, Args: e.providerArgs, Env: env}.Start(ctx)
	return err
}

// providerUsage returns the zero usage if no provider runs.
func (e *environment) providerUsage() (usage, error) {
	if e.process == nil {
		return usage{}, nil
	}
	return usageOf(e.process.PID())
}

// failed returns an error if a process has exited.
func (e *environment) failed() error {
	if e.process != nil {
		if err := e.process.Err(); err != nil {
			return err
		}
	}
	return e.plane.Failed()
}
