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
	"bytes"
	"context"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
)

// startTool starts a process whose exit makes Failed return an error.
func (c *Crossplane) startTool(ctx context.Context, name, path string, env []string, args ...string) (*process.Process, error) {
	log := filepath.Join(c.logs, name+".log")
	if err := os.Remove(log); err != nil && !os.IsNotExist(err) {
		return nil, errors.Wrap(err, "cannot remove the log of the last run")
	}
	p, err := process.Start(ctx, process.Options{Name: name, Path: path, Args: args, Dir: c.dir, LogPath: log, Env: env})
	if err != nil {
		return nil, err
	}
	c.running = append(c.running, p)
	return p, nil
}

// run runs a tool and returns its standard output.
func (c *Crossplane) run(ctx context.Context, path string, args ...string) ([]byte, error) {
	var stdout, stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, path, args...) //nolint:gosec // A tool built from this repository.
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); err != nil {
		if ctx.Err() != nil {
			return nil, errors.Wrapf(ctx.Err(), "%s %s", filepath.Base(path), args[0])
		}
		return nil, errors.Wrapf(err, "%s %s: %s", filepath.Base(path), args[0], lastLines(stderr.Bytes()))
	}
	return stdout.Bytes(), nil
}

// probe returns an error unless the URL responds with 200.
func probe(ctx context.Context, url string) error {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return err
	}
	req.Close = true
	rsp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer rsp.Body.Close()
	if rsp.StatusCode != http.StatusOK {
		return errors.Errorf("%s answered %s", url, rsp.Status)
	}
	return nil
}

func lastLines(out []byte) string {
	const most = 10
	lines := strings.Split(strings.TrimSpace(string(out)), "\n")
	return strings.Join(lines[max(0, len(lines)-most):], "\n")
}
