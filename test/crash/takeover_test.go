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

package crash

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// formerToken is the token that consumers had when the cluster was lost.
const formerToken = "token-from-before-the-rebuild"

// takeoverJourneys apply a Subscription in a rebuilt cluster, whose gateway has its subscription already.
func takeoverJourneys() []journey {
	return []journey{
		{
			name: "TakeOver", anyGeneration: true, there: shapes(exclusive, predecessor(firstToken)), shape: publishing,
			settled: takenOver(firstToken),
		},
		{
			name: "TakeOverChangedToken", only: emulator.Legacy, rotates: true, there: shapes(exclusive, predecessor(formerToken)),
			shape: shapes(publishing, policy(zeroDowntime)), settled: func(c *scene) error {
				return all(c.single(firstToken, formerToken), c.ready(), c.tokenApplied())
			},
		},
		{
			name: "TakeOverLostToken", only: emulator.Legacy, rotates: true, there: shapes(exclusive, predecessor(formerToken)),
			shape: shapes(generated, policy(zeroDowntime), overlap(shortOverlap)), settled: func(c *scene) error {
				return all(c.single(c.published(), formerToken), c.ready(), c.tokenApplied())
			},
		},
		{
			name: "ReattachInOverlap", only: emulator.Legacy, rotates: true, there: restoredOverlap,
			shape:   shapes(generated, policy(zeroDowntime), overlap(shortOverlap)),
			settled: func(c *scene) error { return all(c.single(firstToken, formerToken), c.ready()) }, invariant: publishedTokenExists,
		},
	}
}

func exclusive(c *scene) {
	framework.Edit(c.t, c.kube, &v1alpha1.ProviderConfig{ObjectMeta: c.named("gateway")}, func(pc *v1alpha1.ProviderConfig) {
		pc.Spec.Ownership = v1alpha1.OwnershipExclusive
	})
}

// predecessor adds the subscription that the lost cluster made.
func predecessor(token string) func(c *scene) {
	return func(c *scene) { c.oldID = c.addUnowned(token) }
}

func (c *scene) addUnowned(token string) string {
	s, ok := c.gw.AddSubscription(emulator.Subscription{APIHandle: theAPI, ApplicationID: application, SubscriptionPlanID: c.gold}, token)
	if !ok {
		c.t.Fatal("cannot add the subscription that is to be taken over")
	}
	return s.ID
}

// restoredOverlap adds both subscriptions of an overlap, and their connection Secret from a backup.
func restoredOverlap(c *scene) {
	c.oldID = c.addUnowned(formerToken)
	s := &corev1.Secret{ObjectMeta: c.named(connectionSecret), Type: resource.SecretTypeConnection, StringData: map[string]string{
		"apiId": theAPI, "subscriptionId": c.addUnowned(firstToken), "token": firstToken, "previousToken": formerToken,
	}}
	s.Annotations = map[string]string{gatewayv1alpha1.AnnotationSecondSubscription: c.oldID}
	framework.Create(c.t, c.kube, s)
}

func takenOver(token string) func(c *scene) error {
	return func(c *scene) error {
		if err := all(c.hasSubscription(theAPI, token), c.ready(), c.tokenApplied()); err != nil {
			return err
		}
		if id := c.s.Status.AtProvider.ID; id != c.oldID || c.published() != token {
			return errors.Errorf("the ID was %q and is %q, or the token is not published", c.oldID, id)
		}
		return nil
	}
}
