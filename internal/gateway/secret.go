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

package gateway

import (
	"context"
	"fmt"
	"io"
	"log/slog"
)

// redacted is shown in place of a secret.
const redacted = "[redacted]"

// Secret is a token or password. However it is printed, logged or marshalled it
// reads "[redacted]"; only Reveal gives the value.
type Secret string

// Reveal returns the value itself, to be put on the wire and nowhere else.
func (s Secret) Reveal() string { return string(s) }

// String returns "[redacted]".
func (s Secret) String() string { return redacted }

// GoString returns "[redacted]".
func (s Secret) GoString() string { return redacted }

// Format prints "[redacted]" for every verb.
func (s Secret) Format(f fmt.State, _ rune) { _, _ = io.WriteString(f, redacted) }

// MarshalJSON returns "[redacted]" as a JSON string. Request bodies that carry a
// secret are built from Reveal instead.
func (s Secret) MarshalJSON() ([]byte, error) { return []byte(`"` + redacted + `"`), nil }

// MarshalText returns "[redacted]".
func (s Secret) MarshalText() ([]byte, error) { return []byte(redacted), nil }

// LogValue returns "[redacted]".
func (s Secret) LogValue() slog.Value { return slog.StringValue(redacted) }

type secretsKey struct{}

// WithSecrets has values redacted from the errors of all calls with the returned context. A request
// that only names a secret can fail with a message that quotes the secret's value.
func WithSecrets(ctx context.Context, values []Secret) context.Context {
	return context.WithValue(ctx, secretsKey{}, values)
}

func secretsOf(ctx context.Context) []Secret {
	values, _ := ctx.Value(secretsKey{}).([]Secret)
	return values
}
