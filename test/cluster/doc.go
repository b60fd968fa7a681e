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

// Package cluster installs the packages as Pods, by the commands of the manual, and judges each
// step by a call to the emulator's router, which is a Pod too. Run it with make test-cluster.
//
// The test installs Crossplane itself, and removes all that it has installed if it passes. The
// nodes must run Linux on this machine's CPU architecture. These variables describe the cluster:
//
//	CLUSTER_KUBECONFIG  the kubeconfig of an administrator; the test is skipped without it
//	REGISTRY            a private registry as host/path, with REGISTRY_USER and REGISTRY_PASSWORD;
//	                    the test pushes below host/path/apiplatform-test
//	SERVE_REGISTRY      instead of REGISTRY, the address at which the test serves a registry
//	STOP_API_SERVER     a shell command; without it and START_API_SERVER, the outage is skipped
//	OLD_PACKAGES        a folder with the packages of the release from which to upgrade
package cluster
