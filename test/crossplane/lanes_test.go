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

package crossplane

import "testing"

// A lane runs its tests in turn, in the order of the source, beside the tests of the other lane.
// The tests mostly wait for Crossplane, but more than two clusters at work overload two cores.
type lane struct {
	// last is closed when the last test that joined has ended.
	last chan struct{}
}

// The lanes of the tests that install packages in the shared cluster, and of those that start their own.
var sharedCluster, ownCluster lane

// join returns when the packages are pushed and it is the test's turn.
func (l *lane) join(t *testing.T) {
	t.Helper()
	// Until Parallel, no other test runs.
	in(t).pushed()
	previous, ended := l.last, make(chan struct{})
	l.last = ended
	t.Cleanup(func() { close(ended) })
	t.Parallel()
	if previous != nil {
		<-previous
	}
}
