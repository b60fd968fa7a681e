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

// Package gatewaysecrets keeps the values of Kubernetes Secrets out of artifacts: APIs, MCP proxies,
// LLM providers and LLM proxies.
//
// Each key of a Secret that a resource names becomes an encrypted secret at the gateway, which only
// that resource uses. The artifact gets a {{ secret }} expression, and an annotation with the version
// of each input (translate.Inputs). A rotation is therefore an ordinary difference: it causes one
// update, and a crash cannot lose it.
//
// # Use in an adapter
//
// The kind's lifecycle.Definition declares the Secrets, and ManagedSecrets if the kind has an auth:
//
//	Secrets:          func(mg managed) []string { return gatewaysecrets.SecretNames(&mg.Spec.ForProvider) },
//	RemoveCompanions: gatewaysecrets.Remove,
//	References:       []rules.Reference[managed]{gatewaysecrets.ManagedSecrets(func(mg managed) []*v1alpha1.Auth { … })},
//
// Desired collects all inputs in a Set, in every reconcile. Attach returns the first error.
//
//	set, p := gatewaysecrets.New(a.Env, mg), mg.Spec.ForProvider.DeepCopy()
//	set.Params(p) // Replaces {valueFrom: {secretKeyRef}} in all params, at any depth.
//	body, err := translate.LLMProvider(in.Handle, *p, template, in.Owner)
//	…
//	if auth := body.Spec.Upstream.Auth; auth != nil {
//		auth.Value = set.Auth(ctx, "spec.forProvider.upstream.auth", p.Upstream.Auth)
//	}
//	set.Input("template", version) // Any object whose change needs an update of the artifact.
//	return gatewaysecrets.Attach(ctx, set, body, in.Observed, a.Diff)
//
// For a Secret that the adapter has found itself, as for an apiKeyRef, call Set.AuthFromSecret in
// place of Set.Auth. SecretNames does not know that Secret, so a rules.Reference must enqueue the
// resource when the value changes. The same goes for each Set.Input.
//
// Validate calls CheckExpressions, which looks only at the user's own text.
//
// The life cycle does the rest. It writes the secrets before Create and Update, redacts their values
// from the errors of those calls, and removes the secrets that are no longer used.
//
// # Files
//
//   - references.go finds the Secrets that a spec names, and value.go reads them.
//   - whole.go refuses a credential that would not reach the upstream whole.
//   - set.go compares the inputs with the gateway, and subscribe.go notices changes there.
//   - stage.go chooses their handles, so that a new value and an edit take effect together.
//   - write.go writes and prunes a resource's secrets.
//   - removal.go deletes a secret only if the gateway can start without it, for ManagedSecret too.
package gatewaysecrets
