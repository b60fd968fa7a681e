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

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/doctor"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// decisionsHold has the administrator and the teams use kubectl, on a product that was first applied client-side.
func decisionsHold(w *world) {
	const product = `sed 's/music/plays/g; s/Music/Plays/' `
	const ref = "productRef: {namespace: platform, name: plays}"
	apply := product + shared.root + "/examples/access/teams/2-product.yaml | kubectl apply -f - "
	stage := w.variant(w.example("access/teams/3-access.yaml")[0], "stage", ref)
	typo := w.variant(w.example("access/teams/4-claim.yaml")[0], "prompter", ref+", plan: bronce")
	owner := w.asOwner()
	says := func(text string, run func() clitest.Result) {
		w.t.Helper()
		w.eventually("the plugin says "+text, func() error {
			if got := run(); !strings.Contains(got.Stdout+got.Stderr, text) {
				return fmt.Errorf("got %+v", got)
			}
			return nil
		})
	}
	doctorOf := func(user *world, namespace string) func() clitest.Result {
		return func() clitest.Result {
			return clitest.Run[doctor.Command](w.t, clitest.Options{Env: map[string]string{"KUBECONFIG": user.kubeconfig}}, "-n", namespace)
		}
	}
	list := func() clitest.Result { return owner.runAccess("list", "--product", "plays", "-o", "wide") }

	w.shell(apply)
	w.apply(stage, typo)
	call := emulator.Call{Method: http.MethodGet, Path: "/plays/v1.0/albums", Header: http.Header{"Subscription-Key": {string(w.secretOf(stage, "token").Data["token"])}}}
	w.answers(call, http.StatusOK)
	says("APIAccess.legacy/prompter in mobile", doctorOf(w.as("mobile"), "mobile"))
	w.delete(typo)

	w.as("shop").shell(`kubectl -n shop patch apiaccess stage --type merge -p '{"spec":{"purpose":"Tonight\u0092s play"}}'`)
	owner.shell(`kubectl -n platform patch apiproduct plays --field-manager owner --type json -p '[{"op":"add","path":"/spec/plans/0/approval","value":"Manual"}]'`)
	w.answers(call, http.StatusForbidden)
	says("the next client-side apply of APIProduct platform/plays would undo", doctorOf(owner, "platform"))
	w.shell(apply + "--server-side")
	w.shell(`kubectl -n platform get apiproduct plays -o jsonpath='{.spec.plans[0].approval}' | grep Manual`)
	says("Tonight’s play", list)
	w.answers(call, http.StatusForbidden)

	owner.decides(0, "approve", "shop/stage")
	w.confirmed(stage, call, http.StatusOK)
	w.delete(stage)
	says(`Unused: the approval of plan "bronze" for shop/stage`, list)
}
