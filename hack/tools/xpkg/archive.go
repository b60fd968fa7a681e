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
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
)

// archive writes a release archive with binaries of one platform and their licenses,
// and an SBOM for each binary.
func archive(ctx context.Context, args []string) error {
	var meta, license, version, revision, out string
	flags := flag.NewFlagSet("xpkg archive", flag.ContinueOnError)
	flags.StringVar(&meta, "meta", "", "the crossplane.yaml that names and describes the project")
	flags.StringVar(&license, "license", "LICENSE", "the project's license")
	flags.StringVar(&version, "version", "unknown", "the version of the binaries")
	flags.StringVar(&revision, "revision", "unknown", "the commit they are built from")
	flags.StringVar(&out, "out", ".", "the folder to write to")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if meta == "" || flags.NArg() == 0 {
		return errors.New("usage: xpkg archive --meta FILE … BINARY…; see xpkg archive --help")
	}
	c, err := readContents(meta, nil, nil)
	if err != nil {
		return err
	}
	c.version, c.revision = version, revision
	if c.created, err = sourceDate(); err != nil {
		return err
	}

	var base string
	files := map[string]file{}
	for _, binary := range flags.Args() {
		r, err := readBinary(ctx, binary, license)
		if err != nil {
			return err
		}
		base = filepath.Join(out, fmt.Sprintf("%s_%s_%s_%s", c.name, version, r.os, r.arch))
		r.addTo(files)
		if err := writeSBOM(c, r, inArchive, base+"."+r.name+".spdx.json"); err != nil {
			return err
		}
	}
	packed, err := pack(files, c.created)
	if err != nil {
		return err
	}
	if err := os.WriteFile(base+".tar.gz", packed, 0o644); err != nil {
		return err
	}
	fmt.Println(base + ".tar.gz")
	return nil
}
