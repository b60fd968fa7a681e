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

package routing

// JWKSPath is where a router publishes the gateway's signing keys, on every host and for every method.
const JWKSPath = "/.well-known/jwks"

// JWKSRule says when no artifact gets the calls to JWKSPath. The management API shows neither the
// version nor the setting, so the path is no Conflict: that would stop an API that works.
const JWKSRule = "gateway 2026.10.0 and later answer " + JWKSPath + " themselves, unless their setting signing.jwks_endpoint_enabled is false"
