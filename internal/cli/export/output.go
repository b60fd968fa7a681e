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

package export

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/atomicfile"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func (d *draft) render() ([]byte, error) {
	var comments []string
	for _, flaw := range d.flaws {
		comments = append(comments, "Commented out: "+flaw)
	}
	if len(d.needs) > 0 {
		comments = append(comments, "Only observed. Remove managementPolicies after these steps:")
	}
	for _, need := range d.needs {
		comments = append(comments, "- "+need)
	}
	for _, note := range d.notes {
		comments = append(comments, "Note: "+note)
	}
	var out bytes.Buffer
	if err := manifest.Write(&out, d.resource, comments...); err != nil || len(d.flaws) == 0 {
		return out.Bytes(), err
	}
	lines := bytes.SplitAfter(bytes.TrimSuffix(out.Bytes(), []byte("\n")), []byte("\n"))
	for i := 1 + len(comments); i < len(lines); i++ {
		lines[i] = append([]byte("# "), lines[i]...)
	}
	return append(bytes.Join(lines, nil), '\n'), nil
}

func writeStream(w io.Writer, drafts []*draft) error {
	buffered := bufio.NewWriter(w)
	for _, d := range drafts {
		text, err := d.render()
		if err != nil {
			return err
		}
		_, _ = buffered.Write(text) // Flush returns the error.
	}
	if err := buffered.Flush(); err != nil {
		return fmt.Errorf("cannot write the manifests: %w", err)
	}
	return nil
}

// writeFolder writes no file if one of them would replace other content without permission. The
// folder is flat, because kubectl apply -f does not descend.
func writeFolder(dir string, drafts []*draft, overwrite bool) error {
	changed := map[string][]byte{}
	for _, d := range drafts {
		text, err := d.render()
		if err != nil {
			return err
		}
		file := filepath.Join(dir, fileName(d.kind, d.name))
		switch existing, err := os.ReadFile(file); { //nolint:gosec // The user names the folder.
		case errors.Is(err, fs.ErrNotExist):
		case err != nil:
			return fmt.Errorf("cannot write to --output-dir: %w", err)
		case bytes.Equal(existing, text):
			continue
		case !overwrite:
			return fmt.Errorf("%s exists with other content, so no file was written; add --overwrite, or name another folder", file)
		}
		changed[file] = text
	}
	if err := os.MkdirAll(dir, 0o755); err != nil { //nolint:gosec // The manifests hold no secrets.
		return fmt.Errorf("cannot create --output-dir: %w", err)
	}
	for file, text := range changed {
		if err := writeFile(file, text); err != nil {
			return fmt.Errorf("cannot write to --output-dir: %w", err)
		}
	}
	return nil
}

// fileName needs no escaping: a valid name has only lower-case letters, digits, hyphens and dots.
func fileName(kind gateway.Kind, name string) string {
	return strings.ToLower(string(kind)) + "-" + name + ".yaml"
}

// writeFile keeps the mode of an existing file, and its content if the write fails.
func writeFile(file string, text []byte) error {
	if info, err := os.Stat(file); err == nil {
		return atomicfile.Replace(file, text, info.Mode().Perm())
	}
	return os.WriteFile(file, text, 0o644) //nolint:gosec // The manifests hold no secrets.
}
