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

package life

import (
	"fmt"
	"net/http"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// Router is the provider config's gateway.invocationURL. Nothing dials it.
const Router = "https://api.example.org"

// CallWith returns the call of a consumer who knows only the connection Secret, and the path of an operation.
func CallWith(k Kind, s *corev1.Secret, operation string) emulator.Call {
	c := emulator.Call{Path: strings.TrimPrefix(string(s.Data["apiUrl"]), Router) + operation, Header: http.Header{}}
	c.Header.Set(string(s.Data["header"]), string(s.Data["valuePrefix"])+string(s.Data[k.SecretKey()]))
	return c
}

// AwaitSecret returns a policy that keeps an API's spec from being applied until a Secret has the key token.
func AwaitSecret(name string) v1alpha1.Policy {
	params := fmt.Appendf(nil, `{"request":{"headers":[{"name":"X-Backend","value":{"valueFrom":{"secretKeyRef":{"name":%q,"key":"token"}}}}]}}`, name)
	return v1alpha1.Policy{Name: "set-headers", Version: new("v1"), Params: &runtime.RawExtension{Raw: params}}
}
