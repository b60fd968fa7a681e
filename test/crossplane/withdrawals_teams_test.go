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

import (
	"fmt"
	"net/http"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/doctor"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// A leaver is an access that its own team ends.
type leaver struct {
	ask *unstructured.Unstructured
	of  closing
	// call returns a call with the credential that the access's Secret has now.
	call func(*unstructured.Unstructured) emulator.Call
}

// leave ends an access in every way that its team has, while Crossplane is stopped.
func (l leaver) leave(w, team *world) {
	w.t.Helper()
	call := l.call(l.ask)
	// doctorSays waits until the team's doctor does, or does not, report a pending withdrawal of the access.
	doctorSays := func(pending bool) {
		w.eventually(fmt.Sprintf("doctor calls the withdrawal of %s pending: %t", l.ask.GetName(), pending), func() error {
			got := clitest.Run[doctor.Command](w.t, clitest.Options{Env: map[string]string{"KUBECONFIG": team.kubeconfig}}, "-n", l.ask.GetNamespace())
			if strings.Contains(got.Stdout, fmt.Sprintf("although spec.suspended of APIAccess %q", l.ask.GetName())) != pending {
				return fmt.Errorf("got %+v", got)
			}
			return nil
		})
	}

	team.edit(l.ask, `{"metadata":{"annotations":{"crossplane.io/paused":"true"}},"spec":{"suspended":true}}`)
	doctorSays(true)
	w.answers(call, http.StatusOK)
	team.edit(l.ask, `{"metadata":{"annotations":{"crossplane.io/paused":null}}}`)
	w.answers(call, l.of.refusal)
	doctorSays(false)
	team.edit(l.ask, `{"spec":{"suspended":false}}`)
	w.answers(call, http.StatusOK)

	team.edit(l.ask, `{"spec":{"expiresAt":"`+inSeconds(2)+`"}}`)
	w.answers(call, l.of.refusal)
	team.edit(l.ask, `{"spec":{"expiresAt":null}}`)
	w.answers(call, http.StatusOK)

	team.shell(fmt.Sprintf("kubectl apiplatform leaked -n %s apiaccess/%s --timeout %s", l.ask.GetNamespace(), l.ask.GetName(), patience))
	w.answers(call, l.of.refusal)
	w.eventually("the Secret has a new value that works", func() error {
		if call = l.call(l.ask); w.gw.Call(call).Status != http.StatusOK {
			return fmt.Errorf("the value of %s is refused", l.ask.GetName())
		}
		return nil
	})

	team.delete(l.ask)
	w.answers(call, l.of.refusal)
	delete(l.of.calls, l.ask.GetName())
}
