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
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A ProxyKey is the key of an LLM provider, as LlmProxies find it in a Secret.
type ProxyKey struct {
	ClusterID, Namespace, Provider string
	Secret                         v1alpha1.SecretKeyReference
	Value                          gateway.Secret
}

// Users returns the sorted handles of the LLM proxies that were built from an earlier value of the Secret,
// and the time of the last update among those that have the current value. It asks the gateway, since
// a proxy keeps its value while its resource is refused, paused or not yet restored.
func (k ProxyKey) Users(ctx context.Context, c *gateway.Client) (outdated []string, updated time.Time, err error) {
	proxies, err := c.LLMProxies().List(ctx)
	if err != nil {
		return nil, updated, err
	}
	suffix := "-" + shortHash(k.Secret.Name+"/"+k.Secret.Key)
	for _, p := range proxies {
		if !slices.Contains(p.Spec.ProviderIDs(), k.Provider) {
			continue
		}
		for handle, built := range translate.ReadInputs(p.Metadata.Annotations).Secrets {
			if !strings.HasSuffix(strings.TrimSuffix(handle, spareSuffix), suffix) {
				continue
			}
			secret, err := c.GetManagedSecret(ctx, handle)
			if gateway.IsAbsent(err) {
				continue
			} else if err != nil {
				return nil, updated, err
			}
			_, owner := translate.SplitSecretDescription(secret.Description)
			switch revision, stale := decideRevision(secret, k.Value, built); {
			case !strings.HasPrefix(owner, k.ClusterID+"/"+k.Namespace+"/"):
				// Another namespace has a Secret of that name.
			case stale, strconv.Itoa(revision) != built:
				outdated = append(outdated, p.Metadata.Name)
			case p.Status != nil && p.Status.UpdatedAt.After(updated):
				updated = p.Status.UpdatedAt
			}
		}
	}
	slices.Sort(outdated)
	return slices.Compact(outdated), updated, nil
}
