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

package input

import (
	"errors"
	"fmt"
	"iter"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/resource"
	"sigs.k8s.io/kustomize/api/types"
)

// Kustomization returns the path of the kustomization in a folder.
func Kustomization(folder string) (string, error) {
	if _, err := os.Stat(folder); err != nil {
		return "", fileError(folder, err)
	}
	if file := kustomizationIn(folder); file != "" {
		return file, nil
	}
	return "", &Error{File: folder, Cause: "this is no folder with a kustomization.yaml; name plain manifests with -f"}
}

func isKustomization(file string) bool {
	return slices.Contains(konfig.RecognizedKustomizationFileNames(), filepath.Base(file))
}

func kustomizationIn(folder string) string {
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		if info, err := os.Stat(filepath.Join(folder, name)); err == nil && info.Mode().IsRegular() {
			return filepath.Join(folder, name)
		}
	}
	return ""
}

func loadKustomization(file string) (*types.Kustomization, error) {
	text, err := checkedText(file)
	if err != nil {
		return nil, err
	}
	k := &types.Kustomization{}
	if err := k.Unmarshal([]byte(text)); err != nil {
		return nil, &Error{File: file, Cause: withoutValues(err)}
	}
	k.FixKustomization()
	return k, nil
}

// resolved returns the one name of a file or folder, as kustomize has it.
func resolved(path string) string {
	if abs, err := filepath.Abs(path); err == nil {
		path = abs
	}
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	return path
}

// addBases adds the folders that a kustomization includes, at any depth.
func addBases(bases map[string]bool, file string) {
	k, err := loadKustomization(file)
	if err != nil {
		return // The build reports it.
	}
	for _, entry := range slices.Concat(k.Resources, k.Components) {
		folder := resolved(filepath.Join(resolved(filepath.Dir(file)), entry))
		if base := kustomizationIn(folder); base != "" && !bases[folder] {
			bases[folder] = true
			addBases(bases, base)
		}
	}
}

// withoutBases leaves out the kustomizations that are applied only as a part of another.
func withoutBases(sources []source) []source {
	included := map[string]bool{}
	for _, s := range sources {
		if !s.kustomization {
			continue
		}
		bases := map[string]bool{}
		// A cycle stays in the list, so that its build reports it.
		if addBases(bases, s.path); !bases[resolved(filepath.Dir(s.path))] {
			maps.Copy(included, bases)
		}
	}
	return slices.DeleteFunc(sources, func(s source) bool {
		if !s.kustomization || !s.found {
			return false
		}
		k, err := loadKustomization(s.path)
		return included[resolved(filepath.Dir(s.path))] || err == nil && k.Kind == types.ComponentKind
	})
}

func (r Reader) readKustomization(s source) iter.Seq2[*Document, error] {
	return func(yield func(*Document, error) bool) {
		files := newLocalFiles(s.path)
		built, err := build(files)
		switch {
		case err != nil && s.found && len(r.concerning(s.path, nil)) == 0:
			r.Warn(&Error{File: s.path, Cause: "skipped, since none of its own files is for this provider and it cannot be built: " + err.Error()})
			return
		case err != nil:
			yield(nil, err)
			return
		}
		for _, file := range r.concerning(s.path, files.read) {
			r.Warn(&Error{File: file, Cause: "skipped, since " + s.path + " does not include it"})
		}
		for _, object := range built.Resources() {
			if !yield(builtDocument(s.path, object)) {
				return
			}
		}
	}
}

// concerning returns the files in the folders of a kustomization and of its bases that concern the
// command, except the given ones.
func (r Reader) concerning(kustomization string, except map[string]bool) (files []string) {
	folders := map[string]bool{resolved(filepath.Dir(kustomization)): true}
	addBases(folders, kustomization)
	for folder := range folders {
		walk(folder, func(file string, isFolder bool) bool {
			if !isFolder && !except[resolved(file)] {
				if raw, _ := readAll(file, nil); r.concerns(raw) {
					files = append(files, file)
				}
			}
			return true
		})
	}
	slices.Sort(files)
	return slices.Compact(files)
}

// build runs kustomize with the defaults of kubectl: no plugins, no Helm, and no files outside a
// kustomization's folder.
func build(files *localFiles) (built resmap.ResMap, err error) {
	defer func() {
		// The library panics at some malformed patches.
		if recover() != nil {
			err = &Error{File: files.root, Cause: "kustomize cannot build it; kubectl kustomize shows the details"}
		}
	}()
	built, err = krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(files, resolved(filepath.Dir(files.root)))
	switch {
	case files.refusal != nil:
		return nil, files.refusal
	case err != nil:
		return nil, &Error{File: files.root, Cause: fmt.Sprintf("kustomize cannot build it: %s; kubectl kustomize shows the details", withoutValues(err))}
	}
	return built, nil
}

var (
	// kustomize tries each folder as a file first, and reports that failure too.
	kustomizeNoise = regexp.MustCompile(`accumulating resources: |accumulation err='accumulating resources from '[^']*': [^']*('[^']*' must resolve to a file|is a directory)': |\.?\[no(Ns|Grp|Ver|Kind|Name)\]`)
	// kustomize quotes patches, literals and whole objects.
	kustomizeValues = regexp.MustCompile("(?s)[ :]*([\\[{`\n]|\\\\n|map\\[|(?i:value)\\b).*")
)

func withoutValues(err error) string {
	// The cause of a wrong kind or apiVersion is on the second line.
	text := strings.Replace(kustomizeNoise.ReplaceAllString(err.Error(), ""), ":\nkind should", ": kind should", 1)
	text = strings.Replace(text, ":\napiVersion for", ": apiVersion for", 1)
	return kustomizeValues.ReplaceAllString(text, " …")
}

// builtDocument names an object after the file that it came from. Its lines are in no file.
func builtDocument(kustomization string, object *resource.Resource) (*Document, error) {
	name := kustomization
	if origin, err := object.GetOrigin(); err == nil && origin != nil && origin.Path != "" {
		name = fmt.Sprintf("%s (built by %s)", filepath.Join(filepath.Dir(kustomization), origin.Path), kustomization)
	}
	err := object.SetOrigin(nil)
	text, notYAML := object.AsYAML()
	if err := errors.Join(err, notYAML); err != nil {
		return nil, &Error{File: name, Cause: withoutValues(err)}
	}
	for doc, err := range Parse(name, string(text)) {
		if err != nil {
			return nil, err
		}
		doc.Found = true
		forgetLines(doc.Root)
		return doc, nil
	}
	return nil, &Error{File: name, Cause: "kustomize built an empty list; remove it"}
}

func forgetLines(n *yaml.Node) {
	n.Line = 0
	for _, child := range n.Content {
		forgetLines(child)
	}
}
