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

package manager

import (
	"context"
	"io/fs"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/go-logr/logr"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
	manifests "github.com/crossplane-contrib/provider-apiplatform/package"
)

// crdCheckInterval is how often the cache is read while CRDs are missing.
const crdCheckInterval = 2 * time.Second

// crdNames are the names of the provider's CRDs. controller-gen names its files group_plural.yaml.
func crdNames() ([]string, error) {
	files, err := fs.ReadDir(manifests.CRDs, "crds")
	names := make([]string, len(files))
	for i, f := range files {
		group, plural, _ := strings.Cut(strings.TrimSuffix(f.Name(), ".yaml"), "_")
		names[i] = plural + "." + group
	}
	return names, err
}

func howToInstallCRDs(packaged bool) string {
	if packaged {
		return "activate the kinds that you need with a ManagedResourceActivationPolicy"
	}
	return "install them with: provider --print-crds | kubectl apply --server-side -f -"
}

// reportMissingCRDs logs which CRDs the provider waits for, whenever that changes, and returns
// once all are served.
func reportMissingCRDs(ctx context.Context, cache client.Reader, log logr.Logger, packaged bool) error {
	missing, err := crdNames()
	if err != nil {
		return err
	}
	reported := 0
	// The only error is the end of the context.
	_ = wait.PollUntilContextCancel(ctx, crdCheckInterval, true, func(ctx context.Context) (bool, error) {
		missing = slices.DeleteFunc(missing, func(name string) bool {
			crd := &apiextensionsv1.CustomResourceDefinition{}
			return cache.Get(ctx, client.ObjectKey{Name: name}, crd) == nil && len(shims.Served(crd)) > 0
		})
		switch {
		case ctx.Err() != nil:
			return false, ctx.Err()
		case len(missing) == 0:
			log.Info("All CRDs are installed")
		case len(missing) != reported:
			reported = len(missing)
			log.Info("Waiting for CRDs; "+howToInstallCRDs(packaged), "missing", missing)
		}
		return len(missing) == 0, nil
	})
	return nil
}

// requireCRDs fails unless all CRDs are served, for a provider that may not watch CRDs.
func requireCRDs(mapper apimeta.RESTMapper, packaged bool) error {
	names, err := crdNames()
	if err != nil {
		return err
	}
	missing := slices.DeleteFunc(names, func(name string) bool {
		_, err := mapper.KindFor(schema.ParseGroupResource(name).WithVersion(""))
		return !apimeta.IsNoMatchError(err)
	})
	if len(missing) == 0 {
		return nil
	}
	return errors.Errorf("the CRDs %s are missing, and the provider cannot wait for them without permission to watch CRDs; %s", strings.Join(missing, ", "), howToInstallCRDs(packaged))
}
