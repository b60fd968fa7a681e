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
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"sync/atomic"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/client-go/rest"
)

// profileSeconds is the length of each profile. The endpoint needs the length in advance, so a
// phase is covered by a series of files, which go tool pprof merges.
const profileSeconds = 4

// startProfiles profiles the API server, and the provider if it runs, until stop is called. The
// files go into the subfolder name of the profile folder, and replace those of an earlier run.
func (e *environment) startProfiles(ctx context.Context, name string) (stop func() error, err error) {
	if e.profileDir == "" {
		return func() error { return nil }, nil
	}
	dir := filepath.Join(e.profileDir, name)
	if err := os.MkdirAll(dir, 0o750); err != nil { //nolint:gosec // The user names the folder.
		return nil, errors.Wrap(err, "cannot create the folder of the profiles")
	}
	cfg := e.plane.RESTConfig()
	kube, err := rest.HTTPClientFor(cfg)
	if err != nil {
		return nil, errors.Wrap(err, "cannot build a client")
	}
	targets := []profileTarget{{kube, cfg.Host, filepath.Join(dir, "floor-apiserver")}}
	if e.process != nil {
		targets[0].filePrefix = filepath.Join(dir, "apiserver")
	}
	if e.pprofURL != "" {
		targets = append(targets, profileTarget{http.DefaultClient, e.pprofURL, filepath.Join(dir, "provider")})
	}
	var stopped atomic.Bool
	done := make(chan error, 1)
	go func() {
		done <- each(ctx, len(targets), targets, func(ctx context.Context, t profileTarget) error {
			return errors.Wrapf(t.record(ctx, &stopped), "cannot profile %s", t.url)
		})
	}()
	return func() error {
		stopped.Store(true)
		return <-done
	}, nil
}

// saveHeapProfile writes a profile of the provider's live heap into the profile folder, if there is one.
func (e *environment) saveHeapProfile(ctx context.Context, name string) error {
	if e.pprofURL == "" {
		return nil
	}
	profile, err := profileTarget{client: http.DefaultClient, url: e.pprofURL}.fetch(ctx, "heap?gc=1")
	if err != nil {
		return errors.Wrap(err, "cannot profile the provider's heap")
	}
	if err := os.MkdirAll(e.profileDir, 0o750); err != nil {
		return errors.Wrap(err, "cannot create the folder of the profiles")
	}
	return errors.Wrap(os.WriteFile(filepath.Join(e.profileDir, name+"-heap.pprof"), profile, 0o600), "cannot write the heap profile")
}

type profileTarget struct {
	client          *http.Client
	url, filePrefix string
}

func (t profileTarget) file(i int) string { return fmt.Sprintf("%s-%03d.pprof", t.filePrefix, i) }

func (t profileTarget) record(ctx context.Context, stopped *atomic.Bool) error {
	// An earlier run may have left a longer series.
	for i := 0; os.Remove(t.file(i)) == nil; {
		i++
	}
	for i := 0; !stopped.Load(); i++ {
		profile, err := t.fetch(ctx, fmt.Sprint("profile?seconds=", profileSeconds))
		if err != nil {
			return err
		}
		if err := os.WriteFile(t.file(i), profile, 0o600); err != nil {
			return err
		}
	}
	return nil
}

func (t profileTarget) fetch(ctx context.Context, profile string) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, t.url+"/debug/pprof/"+profile, nil)
	if err != nil {
		return nil, err
	}
	resp, err := t.client.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return nil, errors.New(resp.Status)
	}
	return io.ReadAll(resp.Body)
}
