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

package connection

import "github.com/crossplane/crossplane-runtime/v2/pkg/errors"

// Problem classifies a ConfigError.
type Problem string

// The problems.
const (
	// ProblemConfigMissing means that the provider config does not exist.
	ProblemConfigMissing Problem = "ConfigMissing"
	// ProblemNotAllowed means that the namespace may not use the provider config.
	ProblemNotAllowed Problem = "NotAllowed"
	// ProblemReferenceMissing means that a Secret or ConfigMap, or its key, does
	// not exist.
	ProblemReferenceMissing Problem = "ReferenceMissing"
	// ProblemReferenceDenied means that the provider may not read a Secret or ConfigMap: see --secret-namespaces.
	ProblemReferenceDenied Problem = "ReferenceDenied"
	// ProblemInvalid means that a value is there but cannot be used.
	ProblemInvalid Problem = "Invalid"
)

// ConfigError says what is wrong with a provider config and how to fix it. The message contains no
// secret, and the same failure always gives the same message.
type ConfigError struct {
	Ref     Ref
	Problem Problem
	Message string
}

// Error returns the failure as one sentence.
func (e *ConfigError) Error() string { return e.Ref.String() + ": " + e.Message }

// Remedy returns the usual way out of the problem, for a message that has no better advice.
func (e *ConfigError) Remedy() string {
	switch e.Problem {
	case ProblemConfigMissing:
		return "correct spec.providerConfigRef"
	case ProblemNotAllowed:
		return "have the namespace allowed, or name another provider config in spec.providerConfigRef"
	case ProblemReferenceMissing:
		return "add that key, or name another key in the provider config"
	case ProblemReferenceDenied:
		return "allow the provider to read that object, or name another in the provider config"
	case ProblemInvalid:
	}
	return "correct that value"
}

// ProblemOf returns the Problem of a ConfigError, or "" for any other error.
func ProblemOf(err error) Problem {
	var e *ConfigError
	if errors.As(err, &e) {
		return e.Problem
	}
	return ""
}

// IsUnusable reports whether the provider config, or a Secret or ConfigMap that it needs, is
// missing, denied or invalid. A managed resource that is being deleted may then fall back to Pool.LastGood.
// It is false if the namespace is not allowed to use the provider config.
func IsUnusable(err error) bool {
	switch ProblemOf(err) {
	case ProblemConfigMissing, ProblemReferenceMissing, ProblemReferenceDenied, ProblemInvalid:
		return true
	case ProblemNotAllowed:
	}
	return false
}
