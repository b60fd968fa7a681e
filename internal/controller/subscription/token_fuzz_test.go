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

package subscription

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// oneSecret is an API server that has one Secret.
type oneSecret struct {
	client.Client

	secret *corev1.Secret
}

func (h oneSecret) Get(_ context.Context, _ client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	h.secret.DeepCopyInto(o.(*corev1.Secret))
	return nil
}

// FuzzToken reads any content of a token Secret. A gateway keeps the token that is read
// exactly as it is sent, and content that is refused is not repeated.
//
// contract: S26, A2
func FuzzToken(f *testing.F) {
	for _, s := range []string{
		"abc", "abc\n", "\r\n abc\t", "", " \n", "\u0085\u00a0\u2003", "\u2028abc\u2029", "\ufeffabc", "\xff\xfea\x00", "a\nb", "a\x00b", "a\xffb", "\xff", "<&>\"'\\", "\u200b", "Zq~\x01",
	} {
		f.Add([]byte(s))
	}
	gw := emulator.New(emulator.Options{Generation: emulator.InPlace})
	if _, ok := gw.AddAPI("books"); !ok {
		f.Fatal("cannot add an API")
	}
	cr := subscription("s")
	f.Fuzz(func(t *testing.T, content []byte) {
		s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "s"}, Data: map[string][]byte{v1alpha1.DefaultTokenKey: content}}
		got, err := secrets.ReadToken(t.Context(), oneSecret{secret: s}, cr)
		if err != nil {
			t.Fatal(err)
		}
		if got.Problem != nil {
			if got.Value != "" || got.State != token.Missing || strings.Contains(got.Problem.Error(), "Zq~") {
				t.Fatalf("%q is refused: %v", content, got.Problem)
			}
			// Invalid UTF-8 cannot be sent in JSON at all.
			if blank := strings.TrimSpace(string(content)) == ""; blank {
				if status, _ := gw.Do(http.MethodPost, "/subscriptions", map[string]any{"apiId": "books", "subscriptionToken": string(content)}); status != http.StatusBadRequest {
					t.Fatalf("the gateway answers %d to blank token %q", status, content)
				}
			}
			return
		}
		if !utf8.ValidString(got.Value.Reveal()) || strings.Contains(got.Value.Reveal(), "\ufeff") || got.Value == "" {
			t.Fatalf("%q is taken for a token", content)
		}
		status, out := gw.Do(http.MethodPost, "/subscriptions", map[string]any{"apiId": "books", "subscriptionToken": got.Value.Reveal()})
		id, _ := out["id"].(string)
		if status != http.StatusCreated || !gw.HoldsToken(id, got.Value.Reveal()) {
			t.Fatalf("of %q the token is %q, but the gateway answers %d or keeps another", content, got.Value.Reveal(), status)
		}
		gw.DeleteSubscription(id)
	})
}
