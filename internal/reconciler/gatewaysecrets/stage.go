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

package gatewaysecrets

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A gateway renders each artifact again when it starts, with the secrets' current values. If a value
// were overwritten and the artifact's update then failed, a restart would send the new key to the former
// URL. So each key of a Secret has two handles. A new value that comes with another change is written
// under the handle that the artifact does not use, and the update switches value and spec at once.

// spareSuffix makes the second handle from the first. The format is permanent.
const spareSuffix = "-b"

func otherHandle(handle string) string {
	if first, ok := strings.CutSuffix(handle, spareSuffix); ok {
		return first
	}
	return handle + spareSuffix
}

// handleInUse returns the handle that the artifact at the gateway has, or else the first handle.
func (s *Set) handleInUse(first string) string {
	if _, ok := s.recorded.Secrets[first+spareSuffix]; ok {
		return first + spareSuffix
	}
	return first
}

// stage moves the new values to their other handles, unless one new value is the only change.
func stage[S gateway.ArtifactSpec[S]](ctx context.Context, s *Set, body gateway.ArtifactWrite[S], diff func(gateway.ArtifactWrite[S]) ([]string, error)) error {
	handles := s.handles()
	changed := slices.DeleteFunc(slices.Clone(handles), func(h string) bool { return !s.own[h].stale || s.recorded.Secrets[h] == "" })
	if len(changed) == 1 {
		body, inputs, err := resolve(s, body)
		if err != nil {
			return err
		}
		inputs.Secrets[changed[0]] = s.recorded.Secrets[changed[0]]
		others, err := diff(WithInputs(body, inputs))
		if err != nil || len(others) == 0 {
			s.overwrites = s.own[changed[0]]
			return err
		}
	}
	for _, handle := range changed {
		other := otherHandle(handle)
		s.own[other] = s.own[handle]
		delete(s.own, handle)
		if err := s.observeOwn(ctx, slices.Index(handles, handle), other, s.recorded.Secrets[handle]); err != nil {
			return err
		}
	}
	return nil
}

// resolve returns the body and its inputs with the chosen handles. Until then they have the first
// handles, since the adapter builds them before the gateway's secrets are read.
func resolve[S gateway.ArtifactSpec[S]](s *Set, body gateway.ArtifactWrite[S]) (gateway.ArtifactWrite[S], translate.Inputs, error) {
	inputs := translate.Inputs{Secrets: maps.Clone(s.inputs.Secrets), Auth: slices.Clone(s.inputs.Auth), Objects: s.inputs.Objects}
	for handle, own := range s.own {
		inputs.Secrets[handle] = strconv.Itoa(own.revision)
	}
	for i, auth := range inputs.Auth {
		if s.own[auth.Secret+spareSuffix] != nil {
			inputs.Auth[i].Secret += spareSuffix
		}
	}
	spares := slices.DeleteFunc(s.handles(), func(h string) bool { return !strings.HasSuffix(h, spareSuffix) })
	var err error
	body.Spec, err = withSpares(body.Spec, spares)
	inputs.AuthParams = translate.AuthParamsOf(body.Spec)
	return body, inputs, err
}

func withSpares[S gateway.ArtifactSpec[S]](spec S, spares []string) (S, error) {
	if len(spares) == 0 {
		return spec, nil
	}
	raw, err := json.Marshal(spec)
	if err != nil {
		return spec, errors.Wrap(err, "cannot encode the spec")
	}
	for _, handle := range spares {
		raw = bytes.ReplaceAll(raw, []byte(otherHandle(handle)), []byte(handle))
	}
	var out S
	err = json.Unmarshal(raw, &out)
	return out, errors.Wrap(err, "cannot decode the spec")
}
