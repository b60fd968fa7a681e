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

package provider

import (
	"context"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/alecthomas/kong"
	changelogs "github.com/crossplane/crossplane-runtime/v2/apis/changelogs/proto/v1alpha1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// The specification states its time limits in these two intervals.
func TestDefaults(t *testing.T) {
	o := &options{}
	k, err := kong.New(o, kong.Vars{"version": "test"})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := k.Parse(nil); err != nil {
		t.Fatal(err)
	}
	if o.Poll != 30*time.Second || o.Resync != time.Hour {
		t.Errorf("poll %s, resync %s", o.Poll, o.Resync)
	}
}

// A DeploymentRuntimeConfig that several providers share passes the flags of Crossplane's provider-template.
func TestUsualFlags(t *testing.T) {
	for _, sync := range []string{"--sync", "-s", "--resync"} {
		o := &options{}
		if _, err := kong.Must(o, kong.Vars{"version": "test"}).Parse([]string{"-d", "-l", sync, "2h", "--poll-state-metric=5s"}); err != nil {
			t.Fatal(err)
		}
		if !o.Debug || !o.LeaderElection || o.Resync != 2*time.Hour || o.PollStateMetric != 5*time.Second {
			t.Errorf("with %s, the options are %+v", sync, o)
		}
	}
}

func TestChangeLogServiceIsDown(t *testing.T) {
	o := &options{EnableChangelogs: true, ChangelogsSocketPath: filepath.Join(t.TempDir(), "down.sock")}
	changes, closeChanges, err := o.changeLogger("test")
	if err != nil {
		t.Fatal(err)
	}
	defer closeChanges()
	ctx, cancel := context.WithTimeout(t.Context(), 9*time.Second)
	defer cancel()
	err = changes.Log(ctx, &v1alpha1.Subscription{}, changelogs.OperationType_OPERATION_TYPE_UPDATE, nil, nil)
	if err == nil || ctx.Err() != nil {
		t.Errorf("want it to give up before the runtime's ten seconds, got %v", err)
	}
}

// contract: A18
func TestLogKeepsEachLineOfABurst(t *testing.T) {
	var out strings.Builder
	log := newLogger(&out, false)
	for range 1000 {
		log.Info("Wrote to the gateway")
		log.V(1).Info("Gateway request")
	}
	if lines, writes := strings.Count(out.String(), "\n"), strings.Count(out.String(), `"msg":"Wrote to the gateway"`); lines != 1000 || writes != 1000 {
		t.Errorf("got %d lines, of which %d are writes", lines, writes)
	}
}

func TestValidate(t *testing.T) {
	cases := map[string]struct {
		reason string
		args   []string
		want   string
	}{
		"Defaults":           {reason: "What is not given is fine."},
		"Poll":               {reason: "A gateway is not to be hammered.", args: []string{"--poll=1ms"}, want: "--poll"},
		"MinPoll":            {reason: "Nor by an annotation.", args: []string{"--min-poll=1ms"}, want: "--min-poll"},
		"Resync":             {reason: "It would shorten what --poll says.", args: []string{"--resync=1s"}, want: "--resync"},
		"PollStateMetric":    {reason: "A ticker would panic.", args: []string{"--poll-state-metric=-1s"}, want: "--poll-state-metric"},
		"Rate":               {reason: "Nothing would ever be done.", args: []string{"--max-reconcile-rate=0"}, want: "--max-reconcile-rate"},
		"LongerLease":        {reason: "A slow API server needs more time.", args: []string{"--leader-election-lease-duration=1m", "--leader-election-renew-deadline=50s"}},
		"LeaseTooShort":      {reason: "The next leader would start before the last one stops.", args: []string{"--leader-election-lease-duration=10s"}, want: "--leader-election-renew-deadline (10s)"},
		"LeaseFraction":      {reason: "A Lease stores seconds.", args: []string{"--leader-election-lease-duration=15500ms"}, want: "whole number"},
		"LeaseTooLong":       {reason: "A Lease stores 32 bits.", args: []string{"--leader-election-lease-duration=1000000h"}, want: "1h at most"},
		"RenewTooShort":      {reason: "The leader renews once a second.", args: []string{"--leader-election-renew-deadline=1s"}, want: "--leader-election-renew-deadline"},
		"NoNamespace":        {reason: "It must not come to mean all.", args: []string{"--watch-namespaces= , "}, want: "only separators"},
		"BadNamespace":       {reason: "It would match nothing, without a word.", args: []string{"--watch-namespaces=Team_B"}, want: `"Team_B"`},
		"OneBadNamespace":    {reason: "v0.5.0 served the other namespaces.", args: []string{"--watch-namespaces=team,Team_B"}},
		"NoSecretNamespace":  {reason: "It must not come to mean every Secret.", args: []string{"--secret-namespaces= , "}, want: "--secret-namespaces has only separators"},
		"BadSecretNamespace": {reason: "No Role can be in it.", args: []string{"--secret-namespaces=team,*"}, want: `--secret-namespaces has "*"`},
		"ClusterID":          {reason: "A name is one.", args: []string{"--cluster-id=prod_eu-1.example"}},
		"ClusterIDSlash":     {reason: "A slash ends a part of a mark.", args: []string{"--cluster-id=prod/eu"}, want: "--cluster-id"},
		"ClusterIDBlank":     {reason: "Nobody can tell it from another.", args: []string{"--cluster-id= "}, want: "--cluster-id"},
		"ClusterIDTooLong":   {reason: "A mark is an annotation.", args: []string{"--cluster-id=" + strings.Repeat("a", 254)}, want: "--cluster-id"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			k, err := kong.New(&options{}, kong.Vars{"version": "test"})
			if err != nil {
				t.Fatal(err)
			}
			_, err = k.Parse(tc.args)
			switch {
			case tc.want == "" && err != nil:
				t.Errorf("%s refused: %v", tc.reason, err)
			case tc.want != "" && (err == nil || !strings.Contains(err.Error(), tc.want)):
				t.Errorf("%s want a complaint about %s, got: %v", tc.reason, tc.want, err)
			}
		})
	}
}

func TestNamespaces(t *testing.T) {
	both := []string{"team", "default"}
	for value, want := range map[string][]string{
		"": nil, "team,default": both, "team, default": both, " team default\n": both, "team;default,": both, `["team", "default"]`: both,
	} {
		t.Run(value, func(t *testing.T) {
			t.Setenv("WATCH_NAMESPACES", value)
			t.Setenv("SECRET_NAMESPACES", value)
			o := &options{}
			if _, err := kong.Must(o, kong.Vars{"version": "test"}).Parse(nil); err != nil {
				t.Fatal(err)
			}
			for _, given := range [][]string{o.WatchNamespaces, o.SecretNamespaces} {
				if got := namespaces(given); !slices.Equal(got, want) {
					t.Errorf("got %q, want %q", got, want)
				}
			}
		})
	}
}
