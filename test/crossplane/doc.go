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

// Package crossplane tests the packages with Crossplane itself, on a real API server with a garbage
// collector. Crossplane's core and RBAC manager run as their chart configures them, pull the
// packages from a registry and deploy them. The deployed binaries come from the packages' images,
// and run with the ServiceAccount and permissions that Crossplane gives them. The tests run the
// commands that the docs show.
package crossplane
