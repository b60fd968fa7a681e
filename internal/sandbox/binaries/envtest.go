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

package binaries

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"crypto/sha512"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"slices"
	"time"
)

const (
	envtestVersion  = "v1.36.2"
	envtestReleases = "https://github.com/kubernetes-sigs/controller-tools/releases/download"

	// silenceLimit ends a download when no byte arrives for this long. A firewall that drops
	// packets thus costs seconds, and a slow connection still finishes.
	silenceLimit = 10 * time.Second
)

// envtestChecksums are the SHA-512 sums of the archives, from envtest-releases.yaml in
// kubernetes-sigs/controller-tools.
var envtestChecksums = map[string]string{
	"darwin-amd64": "b4fe9f973cd1992e3880f8b230ed32c0c243b83371591e3e3315f4404df2cdbef8ee94eeb9bb245b7e5feb987d5c4a76c43e0877654ab73f00d7bbc2b9984514",
	"darwin-arm64": "9278f9e5af556b2f1f2d139769c1f0d717c7b4426917fdebdba898bcb725a916e4910d6160886194ff9be9589ea7c5c32c2b8ae0754703874b7c8ba8ddfc41ce",
	"linux-amd64":  "ea743186c8a799f5cf8faf16969f86189d003cb7d130e0ac4b58789f1e5748dcf30ebe91c837a10d5ac415383da3e10b9e64d65785c938c23e739781cfb76f08",
	"linux-arm64":  "2d72ee985a8e262a3c57dc9f7f0fd891f6a8c7bf7ebaa2db6dc6d8eac8ae28181afe51c1f368b67756cdb40b10de9b205609e1726e5f27f7c6d824dd9c6649ac",
}

// envtest is the release that controller-runtime tests with: etcd, the API server and kubectl.
func envtest(releases, platform string, checksums map[string]string) source {
	s := source{
		folder: "envtest-" + envtestVersion,
		action: "fetching Kubernetes " + envtestVersion + " and etcd from envtest's releases",
		install: func(ctx context.Context, dir string) error {
			bin, archive := filepath.Join(dir, "bin"), filepath.Join(dir, "archive")
			if err := os.MkdirAll(bin, 0o750); err != nil {
				return err
			}
			url := fmt.Sprintf("%s/envtest-%[2]s/envtest-%[2]s-%s.tar.gz", releases, envtestVersion, platform)
			sum, err := download(ctx, url, archive, silenceLimit)
			if err != nil {
				return err
			}
			if sum != checksums[platform] {
				return fmt.Errorf("%s does not have the expected SHA-512 checksum", url)
			}
			return errors.Join(unpack(archive, bin), os.Remove(archive))
		},
	}
	if checksums[platform] == "" {
		s.unavailable = "no envtest release is known for " + platform
	}
	return s
}

// download a file and return its SHA-512 sum.
func download(ctx context.Context, url, to string, silence time.Duration) (string, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	timer := time.AfterFunc(silence, func() { cancel(fmt.Errorf("no data for %s", silence)) })
	defer timer.Stop()

	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return "", err
	}
	rsp, err := http.DefaultClient.Do(req)
	if err != nil {
		return "", err
	}
	defer rsp.Body.Close()
	if rsp.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s answered %s", url, rsp.Status)
	}
	sum := sha512.New()
	if err := writeFile(to, io.TeeReader(rsp.Body, io.MultiWriter(sum, resetOnWrite{timer, silence})), 0o600); err != nil {
		return "", fmt.Errorf("cannot download %s: %w", url, err)
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}

type resetOnWrite struct {
	timer *time.Timer
	to    time.Duration
}

func (r resetOnWrite) Write(p []byte) (int, error) {
	r.timer.Reset(r.to)
	return len(p), nil
}

// unpack the known binaries of a tar.gz archive into a folder.
func unpack(archive, dir string) error {
	f, err := os.Open(archive) //nolint:gosec // In our cache.
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()
	unzipped, err := gzip.NewReader(f)
	if err != nil {
		return err
	}
	for files := tar.NewReader(unzipped); ; {
		h, err := files.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if name := path.Base(h.Name); h.Typeflag == tar.TypeReg && slices.Contains(Names, name) {
			if err := writeFile(filepath.Join(dir, name), files, 0o700); err != nil {
				return err
			}
		}
	}
}

func writeFile(name string, content io.Reader, mode os.FileMode) error {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode) //nolint:gosec // In our cache.
	if err != nil {
		return err
	}
	_, err = io.Copy(f, content)
	return errors.Join(err, f.Close())
}
