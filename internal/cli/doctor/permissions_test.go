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

package doctor

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
)

// failing makes the lists of some kinds fail.
func failing(kinds map[string]error) interceptor.Funcs {
	return interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, l client.ObjectList, o ...client.ListOption) error {
		if err := kinds[strings.TrimSuffix(l.GetObjectKind().GroupVersionKind().Kind, "List")]; err != nil {
			return err
		}
		return c.List(ctx, l, o...)
	}}
}

func example(t *testing.T, name string) (objects []client.Object) {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("..", "..", "..", "examples", name))
	if err != nil {
		t.Fatal(err)
	}
	parsed, err := yamlfile.Parse(content)
	if err != nil {
		t.Fatal(err)
	}
	for _, o := range parsed {
		objects = append(objects, o)
	}
	return objects
}

// deployment returns a Deployment with a ServiceAccount of the same name.
func deployment(namespace, name, image string, labels map[string]string) *appsv1.Deployment {
	d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
	d.Spec.Template.Labels = labels
	d.Spec.Template.Spec = corev1.PodSpec{ServiceAccountName: name, Containers: []corev1.Container{{Image: image}}}
	return d
}

// bound returns a ClusterRole and its binding.
func bound(name string, subject rbacv1.Subject, rules ...rbacv1.PolicyRule) []client.Object {
	return []client.Object{
		&rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: name}, Rules: rules},
		&rbacv1.ClusterRoleBinding{ObjectMeta: metav1.ObjectMeta{Name: name}, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: name}, Subjects: []rbacv1.Subject{subject}},
	}
}

// installed returns a Deployment with the permission that every running provider has.
func installed(d *appsv1.Deployment) []client.Object {
	account := rbacv1.Subject{Kind: rbacv1.ServiceAccountKind, Namespace: d.Namespace, Name: d.Name}
	return append(bound(d.Name, account, rbacv1.PolicyRule{APIGroups: []string{v1alpha1.Group}, Resources: []string{"*"}, Verbs: []string{"*"}}), d)
}

func TestPermissions(t *testing.T) {
	const (
		finding, gap = "permissions warning", "permissions not checked"
		image        = "registry.example.org/platform/provider-apiplatform:v0.2.0"
		mirrored     = "registry.example.org/mirror/gateways@sha256:0123"
	)
	scheme := runtime.NewScheme()
	if err := errors.Join(clientgoscheme.AddToScheme(scheme), apis.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	forbidden := kerrors.NewForbidden(schema.GroupResource{}, "", errors.New("no role allows it"))
	packaged := func() []client.Object {
		return installed(deployment("crossplane-system", "revision", mirrored, map[string]string{"pkg.crossplane.io/provider": "crossplane-contrib-provider-apiplatform"}))
	}
	charted := func() []client.Object {
		return installed(deployment("gateways", "release", mirrored, map[string]string{"helm.sh/chart": "provider-apiplatform-0.1.0"}))
	}
	granted := func(subject rbacv1.Subject, verbs, names []string) []client.Object {
		return append(packaged(), bound("more", subject, rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: verbs, ResourceNames: names})...)
	}
	user, all := rbacv1.Subject{Kind: rbacv1.UserKind, Name: "system:serviceaccount:crossplane-system:revision"}, []string{"*"}
	stopped := deployment("old", "stopped", image, nil)
	stopped.Spec.Replicas = new(int32(0))

	type args struct {
		objects []client.Object
		fail    map[string]error
		flags   []string
	}
	type want struct {
		lines []string
		// text has parts of the text report.
		text []string
	}
	cases := map[string]struct {
		reason string
		args   args
		want   want
	}{
		"NoXRD": {
			reason: "Without self-service nothing is reported, even to a user who may not read the provider's roles.",
			args:   args{objects: packaged(), fail: map[string]error{"APIProduct": &meta.NoKindMatchError{}, "Deployment": forbidden}},
		},
		"Package": {
			reason: "Crossplane grants neither permission.",
			args:   args{objects: packaged()},
			want:   want{[]string{finding}, []string{"ServiceAccount crossplane-system/revision", "read APIProducts, APIAccesses and Namespaces,", "examples/access/roles.yaml"}},
		},
		"OnlyNamespaces": {
			reason: "The finding names only what is missing.",
			args:   args{objects: slices.Concat(packaged(), example(t, "cluster/namespaces.yaml"))},
			want:   want{[]string{finding}, []string{"read APIProducts and APIAccesses,"}},
		},
		"RolesOfEarlierRelease": {
			reason: "Without the accesses, a team's withdrawal waits for Crossplane.",
			args:   args{objects: slices.Concat(packaged(), bound("earlier", user, rbacv1.PolicyRule{APIGroups: all, Resources: []string{"apiproducts", "namespaces"}, Verbs: all}))},
			want:   want{[]string{finding}, []string{"read APIAccesses,", "examples/access/roles.yaml"}},
		},
		"Remedied": {
			reason: "The remedy works.",
			args:   args{objects: slices.Concat(packaged(), example(t, "access/roles.yaml"))},
		},
		"OtherNamespace": {
			reason: "The shipped binding covers only crossplane-system, so the remedy names the provider's own group.",
			args: args{objects: slices.Concat(example(t, "access/roles.yaml"),
				installed(deployment("upbound-system", "revision", image, map[string]string{"pkg.crossplane.io/provider": "gateways"})))},
			want: want{[]string{finding}, []string{"system:serviceaccounts:upbound-system"}},
		},
		"OldChart": {
			reason: "Each installation is judged by itself, and gets its own remedy.",
			args:   args{objects: slices.Concat(packaged(), example(t, "access/roles.yaml"), charted())},
			want:   want{[]string{finding}, []string{"ServiceAccount gateways/release", "Helm chart"}},
		},
		"OwnDeployment": {
			reason: "The example's role is enough. Stopped providers and other Deployments do not count.",
			args: args{objects: slices.Concat(example(t, "cluster/rbac.yaml"), installed(stopped), installed(deployment("shop", "web", "provider-apiplatform.example.org/web", nil)),
				[]client.Object{deployment("crossplane-system", "provider-apiplatform", image, nil)})},
		},
		"Wildcards": {
			reason: "A binding may name the ServiceAccount as a user, and a role may use wildcards.",
			args:   args{objects: granted(user, all, nil)},
		},
		"NoWatch": {
			reason: "A cache needs all three verbs.",
			args:   args{objects: granted(user, []string{"get", "list"}, nil)},
			want:   want{lines: []string{finding}},
		},
		"SomeNames": {
			reason: "A rule for some names allows no watch of all.",
			args:   args{objects: granted(user, all, []string{"music"})},
			want:   want{lines: []string{finding}},
		},
		"Namesake": {
			reason: "A ServiceAccount of the same name in another namespace is another one.",
			args:   args{objects: granted(rbacv1.Subject{Kind: rbacv1.ServiceAccountKind, Namespace: "shop", Name: "revision"}, all, nil)},
			want:   want{lines: []string{finding}},
		},
		"UserMayNotListProducts": {
			reason: "A refusal shows that the kind exists.",
			args:   args{objects: packaged(), fail: map[string]error{"APIProduct": forbidden}},
			want:   want{lines: []string{finding, "resources not checked", "approvals not checked"}},
		},
		"UserMayNotListDeployments": {
			reason: "Without the Deployments, the provider's ServiceAccount is unknown.",
			args:   args{objects: packaged(), fail: map[string]error{"Deployment": forbidden}},
			want:   want{[]string{gap}, []string{"you may not list Deployments"}},
		},
		"UserMayNotListRoles": {
			reason: "Kubernetes' role view reads Deployments, but no roles.",
			args:   args{objects: packaged(), fail: map[string]error{"ClusterRole": forbidden, "ClusterRoleBinding": forbidden}},
			want:   want{[]string{gap}, []string{"you may not list ClusterRoles"}},
		},
		"ClusterFails": {
			reason: "Another error does not show whether the XRD is installed.",
			args:   args{objects: packaged(), fail: map[string]error{"APIProduct": errors.New("connection refused")}},
			want:   want{[]string{"resources not checked", gap, "approvals not checked"}, []string{"connection refused"}},
		},
		"NoDeployment": {
			reason: "A provider may run outside the cluster.",
			want:   want{[]string{gap}, []string{"no Deployment"}},
		},
		"OtherAuthorizer": {
			reason: "If roles do not explain how the provider runs at all, they do not show what it lacks.",
			args:   args{objects: []client.Object{deployment("gateways", "own", image, nil)}},
			want:   want{[]string{gap}, []string{"gateways/own"}},
		},
		"Skipped": {
			reason: "The check can be left out.",
			args:   args{objects: packaged(), flags: []string{"--skip", "permissions"}},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Log(tc.reason)
			f := newFixture(t, emulator.Options{})
			f.Cluster = fake.NewClientBuilder().WithScheme(scheme).WithObjects(tc.args.objects...).WithInterceptorFuncs(failing(tc.args.fail)).Build()
			code := 0
			if slices.Contains(tc.want.lines, finding) {
				code = 1
			}
			_, lines := f.check(code, tc.args.flags...)
			f.want(lines, tc.want.lines...)
			text := clitest.Run[Command](t, f.Options, "--endpoint", f.gw.URL()).Stdout
			for _, part := range tc.want.text {
				if !strings.Contains(text, part) {
					t.Errorf("the report lacks %q:\n%s", part, text)
				}
			}
		})
	}
}
