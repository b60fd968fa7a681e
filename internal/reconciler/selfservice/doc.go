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

// Package selfservice lets the provider close the Subscription or ApiKey of an APIAccess as soon as its
// APIProduct stops granting it, or its team ends it. The composition function does the same through the
// resource's spec, but only when Crossplane gets to the access, which a queue or an outage can delay.
//
// The provider's answer is a veto: it suspends, and never resumes against the spec. Without the product or
// the access there is no new answer, and the last one stands. So a restore locks nobody out, and a restart
// lets nobody in.
//
// watch.go feeds the Cache from the API server with products (products.go) and accesses (accesses.go).
// veto.go decides for the product, and teamveto.go for the team.
package selfservice
