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

package v1alpha1

import (
	"encoding/json"
	"reflect"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A GraphQLUpstream is a GraphQL server.
type GraphQLUpstream struct {
	// URL of the server's GraphQL endpoint, http or https, for example
	// http://catalog.default.svc:4000/graphql. May contain template expressions, which the
	// gateway evaluates.
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([hH][tT][tT][pP][sS]?://[^\s/?#]+\S*|.*\{\{.+\}\}.*)$')`,message="url must begin with http:// or https:// and name a host, for example http://catalog.example.org/graphql"
	URL string `json:"url"`

	// How the gateway treats the Host header: auto replaces the header with the
	// backend's host name, and manual leaves it unchanged. If unset, the gateway uses
	// auto.
	// +optional
	HostRewrite *HostRewrite `json:"hostRewrite,omitempty"`
}

// GraphQLUpstreams are the backends of a GraphQL API.
type GraphQLUpstreams struct {
	// Backend for production traffic.
	Main GraphQLUpstream `json:"main"`

	// Backend for requests to the gateway's sandbox host, usually sandbox-*. If unset, the API
	// has no sandbox backend.
	// +optional
	Sandbox *GraphQLUpstream `json:"sandbox,omitempty"`
}

// GraphQLApiParameters are the complete definition of a GraphQL API on the gateway.
type GraphQLApiParameters struct {
	// Display name of the API: at most 100 letters, digits, spaces, hyphens,
	// underscores and dots. The combination of displayName and version must be unique
	// among the gateway's GraphQL APIs.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([a-zA-Z0-9\-_. ]{1,100}|.*\{\{.+\}\}.*)$')`,message="displayName must be 1 to 100 ASCII letters, digits, spaces, hyphens, underscores and dots"
	DisplayName string `json:"displayName"`

	// Version of the API, for example v1.0.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(v?\d+(\.\d+)?(\.\d+)?|.*\{\{.+\}\}.*)$')`,message="version must look like v1, v1.0 or 1.0.1"
	Version string `json:"version"`

	// Path to which callers POST their queries and mutations, for example /catalog/graphql. The
	// gateway replaces $version with the API's version, and serves no path below the context.
	// The path has at most 200 characters, starts with a slash and, unless it is the root, does
	// not end with one.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(/([^\r\n]{0,198}[^/\r\n])?|.*\{\{.+\}\}.*)$')`,message="context must begin with a slash, not end with one unless it is the root, and have at most 200 characters, for example /graphql"
	Context string `json:"context"`

	// Backends that the gateway forwards requests to.
	Upstream GraphQLUpstreams `json:"upstream"`

	// Policies for all requests, applied in list order, for example api-key-auth. List cors
	// before a policy that authenticates. The gateway refuses mtls-auth.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=atomic
	Policies []Policy `json:"policies,omitempty"`

	// Names of plans that the gateway stores with the API. They limit no calls, because the
	// gateway takes no subscriptions to a GraphQL API.
	// +optional
	// +kubebuilder:validation:MaxItems=100
	// +listType=set
	SubscriptionPlans []PlanName `json:"subscriptionPlans,omitempty"`

	// Whether the gateway serves the API. With undeployed, calls get 404, and the API and its keys
	// are kept. The gateway cannot undeploy this kind, so the provider replaces the API's context
	// and backends there. If unset, the API is deployed.
	// +optional
	DeploymentState *DeploymentState `json:"deploymentState,omitempty"`

	// Labels to set on the API on the gateway. The provider does not send metadata.labels.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	// +kubebuilder:validation:XValidation:rule="self.all(k, k != '' && !k.matches('[ \\t\\n\\f\\r]'))",message="a label's key must not be empty or contain white space"
	Labels map[string]string `json:"labels,omitempty"`

	// Annotations to set on the API on the gateway. The provider does not send
	// metadata.annotations. Keys that begin with apiplatform.crossplane.io/ are the provider's,
	// and gateway.api-platform.wso2.com/artifact-id is the gateway's.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	// +kubebuilder:validation:XValidation:rule="self.all(k, !k.startsWith('apiplatform.crossplane.io/'))",message="annotations that begin with apiplatform.crossplane.io/ are set by the provider"
	// +kubebuilder:validation:XValidation:rule="!('gateway.api-platform.wso2.com/artifact-id' in self)",message="the annotation gateway.api-platform.wso2.com/artifact-id is set by the gateway"
	Annotations map[string]string `json:"annotations,omitempty"`
}

// A GraphQLApiSpec is the desired state of a GraphQLApi.
// +kubebuilder:validation:XValidation:rule="!has(self.providerConfigRef) || self.providerConfigRef.kind in ['ProviderConfig', 'ClusterProviderConfig']",message="providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig"
type GraphQLApiSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// What to do if the gateway already has a GraphQL API with this handle. Never, the default,
	// reports a conflict and leaves the API unchanged. Never still imports an API
	// that has no owner if you set crossplane.io/external-name to its handle. Takeover adopts
	// the API, even from another cluster, and replaces it. No policy adopts an API
	// that another GraphQLApi in this cluster owns.
	// +optional
	// +kubebuilder:default=Never
	AdoptionPolicy HandleAdoptionPolicy `json:"adoptionPolicy,omitempty"`

	// What to do before the first update of an API that has fields which this provider
	// does not know. Refuse, which applies if unset, names the fields and writes nothing. Erase
	// allows the update, which removes them. Later updates remove such fields in either case.
	// +optional
	UnknownFields UnknownFieldsPolicy `json:"unknownFields,omitempty"`

	// Complete definition of the API on the gateway. An update replaces the whole
	// API, so settings that are missing here are removed, also after an adoption. Strings
	// may contain template expressions such as {{ env "NAME" }}, which the gateway evaluates,
	// unless the provider config sets templateExpressions to Deny.
	ForProvider GraphQLApiParameters `json:"forProvider"`
}

// A GraphQLApiStatus is the observed state of a GraphQLApi.
type GraphQLApiStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`
	WithdrawalStatus           `json:",inline"`

	// True once the API exists on the gateway and this resource owns it.
	// +optional
	Deployed bool `json:"deployed,omitempty"`

	// State of the API as observed on the gateway.
	// +optional
	AtProvider ArtifactObservation `json:"atProvider,omitempty"`

	// Record of a pending create request, for the provider's own use. Present until
	// the outcome of the request is known. It confirms the create-attempt annotation,
	// which users can edit.
	// +optional
	CreateAttempt *CreateAttempt `json:"createAttempt,omitempty"`
}

// A GraphQLApi is a GraphQL endpoint that a gateway serves. It needs gateway 2026.10.0. Callers can
// have ApiKeys, but no Subscriptions. The API's handle, its unique name on the gateway, is the
// crossplane.io/external-name annotation or, if that is unset, metadata.name. The handle
// cannot be changed. Deleting a GraphQLApi also deletes the API's keys on the gateway. If
// nobody could create one of them again, the API is only undeployed and stays at the gateway,
// unless the annotation gateway.apiplatform.crossplane.io/delete-credentials is "true".
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,path=graphqlapis,categories={crossplane,managed,apiplatform},shortName=gwgraphql
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="EXTERNAL-NAME",type="string",JSONPath=".metadata.annotations.crossplane\\.io/external-name"
// +kubebuilder:printcolumn:name="VERSION",type="string",JSONPath=".spec.forProvider.version"
// +kubebuilder:printcolumn:name="CONTEXT",type="string",JSONPath=".spec.forProvider.context"
// +kubebuilder:printcolumn:name="STATE",type="string",JSONPath=".status.atProvider.state",priority=1
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="CONFIG",type="string",JSONPath=".spec.providerConfigRef.name",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].message",priority=1
// +kubebuilder:printcolumn:name="POLICIES",type="string",JSONPath=".spec.managementPolicies",priority=1
type GraphQLApi struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Desired state of the API.
	Spec GraphQLApiSpec `json:"spec"`
	// Observed state of the API.
	// +kubebuilder:default={"observedGeneration":-1}
	Status GraphQLApiStatus `json:"status,omitempty"`
}

// GraphQLApiList is a list of GraphQLApis.
// +kubebuilder:object:root=true
type GraphQLApiList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []GraphQLApi `json:"items"`
}

// Kind, and group, version and kind, of a GraphQLApi.
var (
	GraphQLApiKind             = reflect.TypeFor[GraphQLApi]().Name()
	GraphQLApiGroupVersionKind = SchemeGroupVersion.WithKind(GraphQLApiKind)
)

func init() {
	SchemeBuilder.Register(&GraphQLApi{}, &GraphQLApiList{})
}

// CommonStatus of this GraphQLApi.
func (mg *GraphQLApi) CommonStatus() CommonStatus {
	s := &mg.Status
	return s.AtProvider.commonStatus(&s.ManagedResourceStatus, &s.WithdrawalStatus, &s.Deployed, &s.CreateAttempt, mg.Spec.ForProvider.DeploymentState)
}

// GetLastHandledReconcileAt of this GraphQLApi.
func (mg *GraphQLApi) GetLastHandledReconcileAt() string {
	return mg.Status.GetLastHandledReconcileAt()
}

// SetLastHandledReconcileAt of this GraphQLApi.
func (mg *GraphQLApi) SetLastHandledReconcileAt(token string) {
	mg.Status.SetLastHandledReconcileAt(token)
}

// KeyParentSpec makes this GraphQLApi a KeyParent.
func (mg *GraphQLApi) KeyParentSpec() ([]byte, error) { return json.Marshal(mg.Spec.ForProvider) }
