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
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"
)

// localFiles is the disk as kustomize may see it. The library has no option against downloads and
// git, so it is handed no kustomization that leads to either.
type localFiles struct {
	filesys.FileSystem

	// root is the kustomization to build.
	root string
	// manifests has the files that kustomize will parse, and read those that it has asked for.
	manifests, read map[string]bool
	// refusal is the first problem, which kustomize would report as a missing file.
	refusal error
	aliases aliasMeter
}

func newLocalFiles(root string) *localFiles {
	return &localFiles{FileSystem: filesys.MakeFsOnDisk(), root: root, manifests: map[string]bool{}, read: map[string]bool{}}
}

// CleanedAbs implements filesys.FileSystem. ReadFile is asked for the target of a link, which it would
// not know to be a kustomization.
func (f *localFiles) CleanedAbs(path string) (filesys.ConfirmedDir, string, error) {
	folder, name, err := f.FileSystem.CleanedAbs(path)
	if err == nil && name != "" && isKustomization(path) && folder.Join(name) != path {
		err = &Error{File: path, Cause: "a kustomization cannot be a link; copy the file"}
		f.refusal = cmp.Or(f.refusal, err)
	}
	return folder, name, err
}

// ReadFile implements filesys.FileSystem.
func (f *localFiles) ReadFile(path string) ([]byte, error) {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return nil, cmp.Or(err, fmt.Errorf("'%s' must resolve to a file", path))
	}
	f.read[path] = true
	var text string
	var err error
	switch {
	case isKustomization(path):
		text, err = f.kustomization(path)
	case f.manifests[path]:
		text, err = checkedText(path)
	default:
		// A generator's file becomes a value, byte for byte.
		if text, err = readAll(path, nil); err != nil {
			err = fileError(path, err)
		} else {
			// The file may also be a transformer's patch.
			err = f.aliases.check(path, text)
		}
	}
	f.refusal = cmp.Or(f.refusal, err)
	return []byte(text), err
}

// checkedText returns the text of a file that is valid YAML within the limits.
func checkedText(file string) (string, error) {
	text, err := Text(file, nil)
	if err != nil {
		return "", err
	}
	if err := firstProblem(file, text); err != nil {
		return "", err
	}
	// Parse reads only the items of a List, but kustomize expands its other fields too.
	var aliases aliasMeter
	for _, document := range split(text) {
		if err := aliases.check(file, document); err != nil {
			return "", err
		}
	}
	return text, nil
}

func firstProblem(file, text string) error {
	for _, err := range Parse(file, text) {
		if err != nil {
			return err
		}
	}
	return nil
}

const buildItYourself = "; build it with kustomize, and pipe the result to -f -"

// remote matches what kustomize would download or clone.
var remote = regexp.MustCompile(`(?i)^([a-z][a-z0-9+.-]*://|https?:|git::|github\.com[/:]|[a-z][a-z0-9-]*@.*[/:])`)

func (f *localFiles) kustomization(file string) (string, error) {
	k, err := loadKustomization(file)
	if err != nil {
		return "", err
	}
	if len(k.HelmCharts)+len(k.HelmChartInflationGenerator) > 0 {
		return "", &Error{File: file, Cause: "Helm is not run" + buildItYourself}
	}
	manifests := manifestsOf(k)
	plugins := slices.Concat(k.Generators, k.Transformers, k.Validators)
	if slices.ContainsFunc(slices.Concat(manifests, plugins, otherFilesOf(k)), remote.MatchString) {
		// The address is not quoted, because it may have a password.
		return "", &Error{File: file, Cause: "remote bases and files are not fetched" + buildItYourself}
	}
	if err := f.aliases.check(file, inlinePatchesOf(k)...); err != nil {
		return "", err
	}
	for _, entry := range plugins {
		if err := f.checkPlugins(file, entry); err != nil {
			return "", err
		}
	}
	for _, entry := range slices.Concat(k.Resources, k.Components) {
		if _, err := os.Stat(beside(file, entry)); err != nil {
			return "", &Error{File: file, Cause: fmt.Sprintf("it includes %.200q, which cannot be read; add that file or folder, or remove the entry", entry)}
		}
	}
	for _, entry := range manifests {
		f.manifests[resolved(beside(file, entry))] = true
	}
	if file == resolved(f.root) {
		k.BuildMetadata = append(k.BuildMetadata, types.OriginAnnotations)
	}
	checked, err := json.Marshal(k)
	return string(checked), err
}

func beside(file, entry string) string {
	if filepath.IsAbs(entry) {
		return entry
	}
	return filepath.Join(filepath.Dir(file), entry)
}

// manifestsOf returns the entries that name objects or patches.
//
//nolint:staticcheck // kustomize still reads the deprecated fields.
func manifestsOf(k *types.Kustomization) []string {
	entries := slices.Concat(k.Resources, k.Components)
	for _, patch := range slices.Concat(k.Patches, k.PatchesJson6902) {
		entries = append(entries, patch.Path)
	}
	for _, patch := range k.PatchesStrategicMerge {
		entries = append(entries, string(patch))
	}
	return entries
}

//nolint:staticcheck // kustomize still reads the deprecated fields.
func inlinePatchesOf(k *types.Kustomization) (texts []string) {
	for _, patch := range slices.Concat(k.Patches, k.PatchesJson6902) {
		texts = append(texts, patch.Patch)
	}
	for _, patch := range k.PatchesStrategicMerge {
		texts = append(texts, string(patch))
	}
	// kustomize tries each of these entries as YAML first.
	return slices.Concat(texts, k.Generators, k.Transformers, k.Validators)
}

func otherFilesOf(k *types.Kustomization) []string {
	entries := slices.Concat(k.Crds, k.Configurations, []string{k.OpenAPI["path"]})
	for _, r := range k.Replacements {
		entries = append(entries, r.Path)
	}
	var sources []types.KvPairSources
	for _, g := range k.ConfigMapGenerator {
		sources = append(sources, g.KvPairSources)
	}
	for _, g := range k.SecretGenerator {
		sources = append(sources, g.KvPairSources)
	}
	for _, s := range sources {
		for _, entry := range slices.Concat(s.FileSources, s.EnvSources) {
			entries = append(entries, strings.Split(entry, "=")...)
		}
	}
	return entries
}

// checkPlugins admits an entry of generators, transformers or validators if it is a file or a text
// that configures kustomize's built-in ones with local files.
func (f *localFiles) checkPlugins(kustomization, entry string) error {
	file, text := kustomization, entry
	if info, err := os.Stat(beside(kustomization, entry)); err == nil && info.Mode().IsRegular() && !strings.ContainsAny(entry, "{\n") {
		file = beside(kustomization, entry)
		if text, err = checkedText(file); err != nil {
			return err
		}
	}
	for doc, err := range Parse(file, text) {
		switch {
		case err != nil:
			return &Error{File: file, Cause: "generators, transformers and validators must be files that exist" + buildItYourself}
		case doc.Text("apiVersion") != konfig.BuiltinPluginApiVersion, strings.HasPrefix(doc.Text("kind"), "Helm"):
			return &Error{File: file, Cause: "plugins are not run" + buildItYourself}
		case slices.ContainsFunc(textsIn(doc.Root, fileFields, false), isRemoteFile):
			return &Error{File: file, Cause: "remote files are not fetched" + buildItYourself}
		}
		if err := f.aliases.check(file, textsIn(doc.Root, patchFields, false)...); err != nil {
			return err
		}
	}
	return nil
}

// fileFields are the fields in which the built-in generators and transformers name files.
var fileFields = regexp.MustCompile(`(?i)^(paths?|targetFilePath|files|envs?)$`)

func isRemoteFile(entry string) bool {
	return slices.ContainsFunc(strings.Split(entry, "="), remote.MatchString)
}

// textsIn returns the texts of the fields with matching names, at any depth.
func textsIn(n *yaml.Node, names *regexp.Regexp, matched bool) (texts []string) {
	for key, value := range Fields(n) {
		texts = append(texts, textsIn(value, names, names.MatchString(key.Value))...)
	}
	if n.Kind == yaml.SequenceNode {
		for _, item := range n.Content {
			texts = append(texts, textsIn(item, names, matched)...)
		}
	}
	if matched && n.Kind == yaml.ScalarNode {
		texts = append(texts, n.Value)
	}
	return texts
}
