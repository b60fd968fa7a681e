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

package emulator

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"golang.org/x/crypto/bcrypt"
)

func TestPasswordHash(t *testing.T) {
	hash, err := bcrypt.GenerateFromPassword([]byte("right"), bcrypt.MinCost)
	if err != nil {
		t.Fatal(err)
	}
	g := New(Options{Users: []User{{Name: "admin", PasswordHash: string(hash), Roles: []Role{RoleAdmin}}}})
	defer g.Close()
	for password, want := range map[string]int{
		"right": http.StatusOK, "wrong": http.StatusUnauthorized, "": http.StatusUnauthorized, string(hash): http.StatusUnauthorized,
	} {
		r, w := httptest.NewRequestWithContext(t.Context(), http.MethodGet, BasePath+"/rest-apis", nil), httptest.NewRecorder()
		r.SetBasicAuth("admin", password)
		g.ServeHTTP(w, r)
		if w.Code != want {
			t.Errorf("password %q: status %d, want %d", password, w.Code, want)
		}
	}
}
