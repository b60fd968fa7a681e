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

// Package crash kills the provider's binary before and after each of its writes, restarts it, and
// checks that the gateway ends up with exactly the objects that the specs ask for.
//
// The result must be the same if the API server answers a write with an error, whether or not it
// stored the write, or if watch events arrive late or never.
package crash
