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

// Package access has the commands of a product's owner: list, approve and deny.
//
// An owner may not read the teams' namespaces. The commands read only the APIProduct, and the roster in
// which the composition function lists the product's accesses. They write only the product's spec.approvals and
// spec.denials.
//
// list.go, approve.go and deny.go are the commands, decision.go has the steps that the last two share, and
// product.go reads and patches the cluster. The rest does no I/O: choose.go finds the access that the user means,
// expiry.go reads --expires, edit.go turns a decision into a patch, outcome.go says whether the gateway has the
// result, and unused.go finds the entries that can go.
package access

// Command is kubectl apiplatform access.
type Command struct {
	List    List    `cmd:"" help:"List the requests and holders of the products in a namespace."`
	Approve Approve `cmd:"" help:"Give an access its plan, and wait until the gateway has its token or key."`
	Deny    Deny    `cmd:"" help:"Refuse a request or suspend an access, and wait until the gateway refuses it."`
}
