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

package scenario

import xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

// A PolicySet is a set of management policies, and the writes to the gateway that it allows.
type PolicySet struct {
	Policies []xpv2.ManagementAction

	Create, Update, Delete bool
}

// Paused is the name of the empty set, under which nothing is reconciled.
const Paused = "Paused"

// PolicySets returns the sets to test, by name.
func PolicySets() map[string]PolicySet {
	const (
		observe, late          = xpv2.ManagementActionObserve, xpv2.ManagementActionLateInitialize
		create, update, remove = xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate, xpv2.ManagementActionDelete
	)
	of := func(actions ...xpv2.ManagementAction) []xpv2.ManagementAction { return actions }
	return map[string]PolicySet{
		"All":            {Policies: of(xpv2.ManagementActionAll), Create: true, Update: true, Delete: true},
		"Each":           {Policies: of(observe, create, update, late, remove), Create: true, Update: true, Delete: true},
		"NoLate":         {Policies: of(observe, create, update, remove), Create: true, Update: true, Delete: true},
		"NoDelete":       {Policies: of(observe, create, update, late), Create: true, Update: true},
		"NoDeleteNoLate": {Policies: of(observe, create, update), Create: true, Update: true},
		"NoUpdate":       {Policies: of(observe, create, remove, late), Create: true, Delete: true},
		"CreateLate":     {Policies: of(observe, create, late), Create: true},
		"OnlyCreate":     {Policies: of(observe, create), Create: true},
		"UpdateLate":     {Policies: of(observe, update, late), Update: true},
		"OnlyUpdate":     {Policies: of(observe, update), Update: true},
		"OnlyDelete":     {Policies: of(observe, remove), Delete: true},
		"Import":         {Policies: of(observe, late)},
		"Observe":        {Policies: of(observe)},
		Paused:           {Policies: of()},
	}
}
