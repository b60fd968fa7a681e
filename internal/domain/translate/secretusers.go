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

package translate

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/template/parse"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Inputs is the annotation that says what an artifact was built from. The gateway renders an
// artifact only when it is written, so a new version of an input has to be a difference.
type Inputs struct {
	// Secrets has a version for each handle. A version never derives from the value.
	Secrets map[string]string `json:"secrets,omitempty"`
	// Auth repeats the value of each auth, which the gateway hides.
	Auth []AuthInput `json:"auth,omitempty"`
	// AuthParams stands for the policyParams of each auth, which the gateway hides too.
	AuthParams []ParamsInput `json:"authParams,omitempty"`
	// Objects has the version of each other input, such as a template.
	Objects map[string]string `json:"objects,omitempty"`
}

// An AuthInput is the value of an auth.
type AuthInput struct {
	Prefix string `json:"prefix,omitempty"`
	Secret string `json:"secret"`
}

// ReadInputs returns the inputs in an artifact's annotations. An unreadable annotation has none.
func ReadInputs(annotations map[string]string) Inputs {
	var in Inputs
	if json.Unmarshal([]byte(annotations[v1alpha1.AnnotationInputs]), &in) != nil {
		return Inputs{}
	}
	return in
}

// String returns the value of the annotation, which is empty if there are no inputs.
func (in Inputs) String() string {
	if len(in.Secrets)+len(in.AuthParams)+len(in.Objects) == 0 {
		return ""
	}
	raw, _ := json.Marshal(in) //nolint:errchkjson // Strings always encode.
	return string(raw)
}

// SecretExpression returns the template expression for the secret with a handle.
func SecretExpression(handle string) string { return "{{ secret " + strconv.Quote(handle) + " }}" }

// SecretUsers describes the first few objects that use a secret, and the first few that may.
func SecretUsers(handle string, documents []gateway.Document) (known, possible []string) {
	for _, d := range documents {
		u, name := usesOf(d), fmt.Sprintf("%s %q", d.Kind, d.Metadata.Name)
		switch {
		case slices.ContainsFunc(u.handles, func(h string) bool { return strings.EqualFold(h, handle) }): // SQL Server ignores case.
			known = append(known, name)
		case u.computed:
			possible = append(possible, name+" (which computes the name of a secret)")
		case u.hiddenAuths > 0:
			possible = append(possible, name+" (whose auth value the gateway hides)")
		}
	}
	return firstUsers(known), firstUsers(possible)
}

// SecretsOf returns the secrets that an object is known to use. It may use others if it computes the
// name of a secret, or if the gateway hides the value of one of its auths.
func SecretsOf(d gateway.Document) (handles []string, computed, hidden bool) {
	u := usesOf(d)
	return slices.Compact(slices.Sorted(slices.Values(u.handles))), u.computed, u.hiddenAuths > 0
}

// secretUses are the secrets that one object uses.
type secretUses struct {
	handles []string
	// computed is true if the name of a secret is not a literal.
	computed bool
	// hiddenAuths counts the auths whose value or params neither the gateway nor the annotation shows.
	hiddenAuths int

	// foreign is true if the provider did not write the object.
	foreign bool
}

func usesOf(d gateway.Document) secretUses {
	u := secretUses{foreign: d.Metadata.Annotations[v1alpha1.AnnotationOwner] == ""}
	var spec any
	if err := json.Unmarshal(d.Spec, &spec); err != nil {
		return secretUses{computed: true}
	}
	u.inValue(spec, false)
	if u.hiddenAuths > 0 {
		inputs := ReadInputs(d.Metadata.Annotations)
		for _, a := range inputs.Auth {
			u.handles = append(u.handles, a.Secret)
		}
		for _, p := range inputs.AuthParams {
			u.handles, u.computed = append(u.handles, p.Secrets...), u.computed || p.Computed
		}
		u.hiddenAuths -= len(inputs.Auth) + len(inputs.AuthParams)
	}
	return u
}

func (u *secretUses) inValue(value any, inParams bool) {
	switch v := value.(type) {
	case string:
		u.inText(v)
	case []any:
		for _, item := range v {
			u.inValue(item, inParams)
		}
	case map[string]any:
		for key, item := range v {
			if auth, ok := item.(map[string]any); ok && key == "auth" && !inParams && u.mayHideValue(auth) {
				u.hiddenAuths++
			}
			u.inValue(item, inParams || IsParams(key))
		}
	}
}

func (u *secretUses) mayHideValue(auth map[string]any) bool {
	header, _ := auth["header"].(string)
	switch {
	case auth["value"] != nil: // Gateway 1.1.0 shows the value.
		return false
	case auth["policyParams"] != nil && header == "": // A write that is yet to be sent has its params.
		return false
	case auth["type"] == gateway.AuthNone: // An MCP proxy sends its header whatever the type.
		return header != "" && header != noCredentialHeader
	case auth["type"] == gateway.AuthOther:
		return header != "" || auth["policyName"] != nil || u.foreign
	default:
		return true
	}
}

// inText parses a string as the gateway does.
func (u *secretUses) inText(text string) {
	if !strings.Contains(text, ExpressionStart) {
		return
	}
	tree, trees := parse.New("spec"), map[string]*parse.Tree{}
	tree.Mode = parse.SkipFuncCheck
	if _, err := tree.Parse(text, "", "", trees); err != nil {
		u.computed = true
		return
	}
	for _, t := range trees {
		u.inNode(t.Root)
	}
}

func (u *secretUses) inNode(node parse.Node) {
	switch n := node.(type) {
	case *parse.ListNode:
		for _, child := range n.Nodes {
			u.inNode(child)
		}
	case *parse.ActionNode:
		u.inNode(n.Pipe)
	case *parse.PipeNode:
		for _, command := range n.Cmds {
			u.inCommand(command.Args)
		}
	case *parse.IfNode:
		u.inBranch(n.BranchNode)
	case *parse.WithNode:
		u.inBranch(n.BranchNode)
	case *parse.RangeNode:
		u.inBranch(n.BranchNode)
	case *parse.IdentifierNode, *parse.ChainNode, *parse.TemplateNode:
		u.computed = u.computed || strings.Contains(n.String(), "secret")
	}
}

func (u *secretUses) inBranch(b parse.BranchNode) {
	u.inNode(b.Pipe)
	u.inNode(b.List)
	if b.ElseList != nil {
		u.inNode(b.ElseList)
	}
}

func (u *secretUses) inCommand(words []parse.Node) {
	if len(words) == 2 && words[0].String() == "secret" {
		if literal, ok := words[1].(*parse.StringNode); ok {
			u.handles = append(u.handles, literal.Text)
			return
		}
	}
	for _, word := range words {
		u.inNode(word)
	}
}
