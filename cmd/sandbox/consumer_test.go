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

package main

import (
	"context"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/google/go-cmp/cmp"
)

func TestCounted(t *testing.T) {
	type args struct {
		// tokens are in the Secret at each of the step's calls. An empty token is a failed read.
		tokens    []string
		mayRefuse bool
	}
	type want struct {
		lines []string
		total tally
		err   string
	}
	cases := map[string]struct {
		reason string
		args   args
		want   want
	}{
		"Accepted": {
			reason: "The refused call before the step is not counted.",
			args:   args{tokens: []string{"valid", "valid"}},
			want:   want{lines: []string{"done", "consumer: 0 of 3 calls refused"}, total: tally{made: 3}},
		},
		"Unreadable": {
			reason: "The consumer keeps its token while the Secret cannot be read.",
			args:   args{tokens: []string{"valid", ""}},
			want:   want{lines: []string{"done", "consumer: 0 of 3 calls refused"}, total: tally{made: 3}},
		},
		"Refused": {
			reason: "A token that is published too early fails the step.",
			args:   args{tokens: []string{"unknown", "valid"}},
			want:   want{total: tally{made: 3, refused: 1}, err: "the gateway refused 1 of the consumer's 3 calls"},
		},
		"RefusalAllowed": {
			reason: "A step that allows downtime reports its refused calls.",
			args:   args{tokens: []string{"unknown", "valid"}, mayRefuse: true},
			want: want{
				lines: []string{"done", "consumer: 1 of 3 calls refused (the router polled between the provider's two requests)"},
				total: tally{made: 3, refused: 1},
			},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			inSecret := "unknown"
			c := &consumer{
				readToken: func(context.Context) (string, error) {
					if inSecret == "" {
						return "", errors.New("cannot read")
					}
					return inSecret, nil
				},
				accepts: func(_ context.Context, token string) (bool, error) { return token == "valid", nil },
			}
			c.call(t.Context())
			s := c.counted(step{
				do: func(ctx context.Context) error {
					for _, inSecret = range tc.args.tokens {
						c.call(ctx)
					}
					return nil
				},
				report: func(context.Context) ([]string, error) { return []string{"done"}, nil },
			}, func() bool { return tc.args.mayRefuse })
			if err := s.do(t.Context()); err != nil {
				t.Fatal(err)
			}
			lines, err := s.report(t.Context())
			got := want{lines: lines, total: c.total}
			if err != nil {
				got.err = err.Error()
			}
			if diff := cmp.Diff(tc.want, got, cmp.AllowUnexported(want{}, tally{})); diff != "" {
				t.Errorf("\n%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}
