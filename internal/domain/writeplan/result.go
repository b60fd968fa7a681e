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

package writeplan

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Result is the state after a create, an adoption or an update. With it, diff judges the resources
// that refer to this one, or that want the same name or route.
type Result struct {
	// Resource is a copy of the resource, with the status that references to it will find.
	Resource resource.Managed

	// Problem is what the condition Applied reports although the write has succeeded. Optional.
	Problem *Problem

	// Takes has the unique values that the object has afterwards, and Frees those that it has now.
	Takes, Frees []Unique

	// Document is the object as the gateway will return it, without secret values. Optional.
	Document *gateway.Document
	// Artifact is set if the gateway routes calls to the object.
	Artifact *Artifact
}

// A Unique is a value that only one object of a kind may have at a gateway.
type Unique struct{ Field, Value string }

// An Artifact says how a write changes the calls that the gateway serves.
type Artifact struct {
	// Spec is the spec that is written.
	Spec  gateway.AnySpec
	After gateway.Routed
	// Before is nil for a create.
	Before *gateway.Routed
	// Opened names the operations that more callers can reach afterwards: those in Unchecked, and those that lose
	// one of their checks and gain none.
	Opened []string
	// Unchecked names the operations that more callers can reach afterwards without any credential.
	Unchecked []string
	// Checks has the operations that lose or gain a check.
	Checks []routing.CheckChange
}

// A Write is the part of a plan that only the object's kind can tell.
type Write struct {
	Changes  []Change
	Notes    []string
	Problem  *Problem
	Document *gateway.Document
	Artifact *Artifact
}

// A Key locates an API key, whose name is unique only within its parent.
type Key struct {
	Parent gateway.APIKeyParent
	// DeletesFirst is true if the old value ends even if the new value is taken. MaySwap is true if it does so
	// only among keys that wait for each other's values.
	DeletesFirst, MaySwap bool
	// Closes is true if a leak leaves the resource without a key, and no new value follows.
	Closes bool
}

// A Handover is what a deleted resource passes to its successor.
type Handover struct {
	// To is the successor as it was read, and After the successor with all that it gets.
	To, After v1alpha1.Managed
	// Object is true if the successor gets the gateway's object. Otherwise the deletion goes ahead, and the successor
	// creates the object again.
	Object bool
	// Secrets are the connection Secrets, as they were read.
	Secrets []*corev1.Secret
	// Given tells After that a Secret has got its new owner, and so a new version. Optional.
	Given func(before, after *corev1.Secret)
}
