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

package withdrawal

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// LeavesSubscription reports whether the deletion of a Subscription suspends its subscription and leaves it at the gateway,
// which has the only copy of the token. The annotation delete-credentials on the API overrules that.
func LeavesSubscription(cr *v1alpha1.Subscription) bool {
	leaks, _ := leak.Record(cr.Status.Leaks).With(cr.GetAnnotations()[v1alpha1.AnnotationLeaked])
	return neverHadToken(cr) && !DeletesCredentials(cr) && len(leaks.Open()) == 0
}

// neverHadToken reads no Secret, because a deleted namespace may have deleted that first.
func neverHadToken(cr *v1alpha1.Subscription) bool {
	at, b := &cr.Status.AtProvider, record.OfSubscription(cr)
	found := b.Imported || at.Origin == v1alpha1.OriginImported || at.Origin == v1alpha1.OriginAdopted
	sent := at.Token != nil || b.CreatedByPredecessor || metav1.HasAnnotation(cr.ObjectMeta, v1alpha1.AnnotationTokenMemory)
	// A legacy gateway takes no token in an update. The user's token counts there, unless an edit has put it in doubt.
	unedited := cr.Status.TokenFilledIn && at.SeenToken != nil && at.SeenToken.Check == "" && (at.IgnoredUpdate == nil || at.IgnoredUpdate.Token == nil)
	// Only Create adopts without setting deployed, and it has just sent the token.
	justAdopted := at.Origin == v1alpha1.OriginAdopted && !cr.Status.Deployed
	given := cr.Spec.ForProvider.SubscriptionTokenSecretRef != nil && (unedited || justAdopted)
	return found && !sent && !given
}
