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

// Package grant decides whether an APIProduct grants an access, and whether its team has ended it. It does no I/O.
//
// The composition function and the provider both ask. The function opens and closes an access by
// the spec of its Subscription or ApiKey. The provider only closes, and needs no reconcile by
// Crossplane for that. So a credential works only while both find that the product grants it.
//
// product.go has the part of an APIProduct that counts, answer.go the answer to a request for a plan,
// permission.go the rule for an access that exists, team.go the team's own withdrawal, and composed.go
// what a composed resource says about its access. roster.go has the list of a product's accesses, which
// the function writes and the plugin reads, and text.go repairs the words of teams and owners for both.
package grant
