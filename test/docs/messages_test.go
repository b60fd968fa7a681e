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

package docs

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

const (
	troubleshooting = "docs/troubleshooting.md"
	conditionsPage  = "docs/conditions.md"
)

// inspect calls visit for every syntax node of the Go files below the folders, tests excepted.
func inspect(t *testing.T, visit func(ast.Node), folders ...string) {
	t.Helper()
	for _, folder := range folders {
		err := filepath.WalkDir(filepath.Join(root(t), folder), func(file string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || filepath.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go") {
				return err
			}
			parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
			if err != nil {
				return err
			}
			for n := range ast.Preorder(parsed) {
				visit(n)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

// literal returns the value of a string literal, or "" for any other node.
func literal(n ast.Node) string {
	l, ok := n.(*ast.BasicLit)
	if !ok || l.Kind != token.STRING {
		return ""
	}
	s, _ := strconv.Unquote(l.Value) // The parser has accepted it.
	return s
}

// identifier returns the name of an identifier without its qualifier, or "" for any other node.
func identifier(n ast.Node) string {
	switch n := n.(type) {
	case *ast.Ident:
		return n.Name
	case *ast.SelectorExpr:
		return n.Sel.Name
	default:
		return ""
	}
}

// inspectSchemas calls visit for the schema of every CRD and of each of its fields.
func inspectSchemas(t *testing.T, visit func(*apiextensionsv1.JSONSchemaProps)) {
	t.Helper()
	var walk func(*apiextensionsv1.JSONSchemaProps)
	walk = func(s *apiextensionsv1.JSONSchemaProps) {
		visit(s)
		for _, p := range s.Properties {
			walk(&p)
		}
		if s.Items != nil && s.Items.Schema != nil {
			walk(s.Items.Schema)
		}
	}
	files, err := filepath.Glob(filepath.Join(root(t), "package", "crds", "*.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		crd := &apiextensionsv1.CustomResourceDefinition{}
		if err := yaml.UnmarshalStrict(content, crd); err != nil {
			t.Fatal(err)
		}
		for _, v := range crd.Spec.Versions {
			walk(v.Schema.OpenAPIV3Schema)
		}
	}
}

// A span is a piece of inline code on a page.
type span struct {
	file string
	line int
	// column is the heading of the table column, empty outside tables.
	column string
	text   string
}

var inlineCode = regexp.MustCompile("`([^`]+)`")

// spans returns all inline code of the two pages that explain what the provider reports.
func spans(t *testing.T) []span {
	t.Helper()
	return slices.Concat(spansOf(t, conditionsPage), spansOf(t, troubleshooting))
}

func spansOf(t *testing.T, file string) []span {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root(t), file))
	if err != nil {
		t.Fatal(err)
	}
	var all []span
	var headings []string
	for i, line := range strings.Split(string(content), "\n") {
		cells := strings.Split(line, "|")
		switch {
		case !strings.HasPrefix(line, "|"):
			cells, headings = []string{line}, nil
		case headings == nil:
			headings = cells
		}
		for c, cell := range cells {
			column := ""
			if c < len(headings) {
				column = strings.TrimSpace(headings[c])
			}
			for _, m := range inlineCode.FindAllStringSubmatch(cell, -1) {
				all = append(all, span{file: file, line: i + 1, column: column, text: m[1]})
			}
		}
	}
	return all
}

// notAMessage matches a single word, a field with its value, and a command.
var notAMessage = regexp.MustCompile(`^\S+(: \S+)?$|^kubectl `)

// quotes reports whether one of the messages contains the quotation, in which an ellipsis stands
// for any text.
func quotes(quotation string, messages []string) bool {
	pattern := regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(quotation), page.Anything, ".*"))
	return slices.ContainsFunc(messages, pattern.MatchString)
}

// Every message that the pages quote is in the provider's sources or in a CRD's validation rule.
func TestMessages(t *testing.T) {
	var messages []string
	inspect(t, func(n ast.Node) {
		if s := literal(n); s != "" {
			messages = append(messages, s)
		}
	}, "internal/connection", "internal/controller", "internal/gateway", "internal/provider/manager", "internal/reconciler", "internal/domain/savedtext")
	inspectSchemas(t, func(s *apiextensionsv1.JSONSchemaProps) {
		for _, rule := range s.XValidations {
			messages = append(messages, rule.Message, rule.MessageExpression)
		}
	})
	quoted := slices.DeleteFunc(spans(t), func(s span) bool { return notAMessage.MatchString(s.text) })
	if len(quoted) == 0 {
		t.Fatalf("found no quoted message in %s", conditionsPage)
	}
	for _, q := range quoted {
		if !quotes(q.text, messages) {
			t.Errorf("%s:%d: the sources have no message %q", q.file, q.line, q.text)
		}
	}
}

// A quotation that differs from the source is noticed.
func TestMessagesMustMatch(t *testing.T) {
	messages := []string{"Secret %q does not exist; create it", "the plan is in use"}
	for quotation, want := range map[string]bool{
		"Secret … does not exist; create it": true,
		"is in use":                          true,
		"Secret … does not exist; forget it": false,
		"Secret … is in use":                 false,
	} {
		if got := quotes(quotation, messages); got != want {
			t.Errorf("quotes(%q) is %t, want %t", quotation, got, want)
		}
	}
}

// A vocabulary is the names that managed resources and configurations report.
type vocabulary struct {
	conditions, reasons, events map[string]bool
}

// reported collects the vocabulary from the sources.
func reported(t *testing.T) vocabulary {
	t.Helper()
	v := vocabulary{conditions: map[string]bool{}, reasons: map[string]bool{}, events: map[string]bool{}}
	add := func(to map[string]bool, name string) {
		if name != "" {
			to[name] = true
		}
	}
	// A configuration reuses some reasons of the gateway client, whose constants are named
	// after their values.
	addReason := func(e ast.Expr) {
		add(v.reasons, literal(e))
		if s, ok := e.(*ast.SelectorExpr); ok && identifier(s.X) == "gateway" {
			add(v.reasons, strings.TrimPrefix(s.Sel.Name, "Reason"))
		}
	}
	inspect(t, func(n ast.Node) {
		switch n := n.(type) {
		case *ast.ValueSpec:
			for _, value := range n.Values {
				switch identifier(n.Type) {
				case "ConditionType":
					add(v.conditions, literal(value))
				case "ConditionReason":
					add(v.reasons, literal(value))
				case "Reason":
					add(v.events, literal(value))
				}
			}
		case *ast.CallExpr:
			switch name := identifier(n.Fun); {
			case (name == "Normal" || name == "Warning") && len(n.Args) > 1:
				add(v.events, literal(n.Args[0]))
			case name == "New" && len(n.Args) == 4:
				// conditions.New(type, status, reason, message)
				add(v.reasons, literal(n.Args[2]))
			case name == "NotApplied":
				add(v.reasons, literal(n.Args[0]))
			case name == "unreachable":
				addReason(n.Args[1])
			}
		case *ast.CompositeLit:
			if name := identifier(n.Type); name != "Check" && name != "Condition" {
				return
			}
			for _, e := range n.Elts {
				if field, ok := e.(*ast.KeyValueExpr); ok && identifier(field.Key) == "Reason" {
					add(v.reasons, literal(field.Value))
				}
			}
		case *ast.CaseClause:
			// case gateway.ReasonUnanswered, …: h.unreachable(e, e.Reason)
			for _, statement := range n.Body {
				if s, ok := statement.(*ast.ExprStmt); ok {
					if call, ok := s.X.(*ast.CallExpr); ok && identifier(call.Fun) == "unreachable" {
						for _, e := range n.List {
							addReason(e)
						}
					}
				}
			}
		}
	}, "apis", "internal/connection", "internal/controller", "internal/reconciler")
	return v
}

var camelCase = regexp.MustCompile(`^([A-Z][a-z]+)+$`)

// The pages name every condition, reason and event in the sources, and no other.
func TestReasons(t *testing.T) {
	v, onPage := reported(t), spans(t)
	// Those of Crossplane's runtime that the page explains.
	v.conditions[string(xpv2.TypeReady)], v.conditions[string(xpv2.TypeSynced)] = true, true
	for _, r := range []xpv2.ConditionReason{xpv2.ReasonCreating, xpv2.ReasonDeleting, xpv2.ReasonReconcileError, xpv2.ReasonReconcilePaused} {
		v.reasons[string(r)] = true
	}

	// An ApiKey whose access ends repeats the reason of Applied as an event, which reported cannot see.
	v.events["Expired"], v.events["Suspended"], v.events["Withdrawn"] = true, true, true
	columns := map[string]map[string]bool{"Condition": v.conditions, "Reason": v.reasons, "Event": v.events}
	// Outside these columns the page may also name the value of a field.
	known := map[string]bool{}
	inspectSchemas(t, func(s *apiextensionsv1.JSONSchemaProps) {
		for _, value := range s.Enum {
			known[strings.Trim(string(value.Raw), `"`)] = true
		}
	})
	for column, names := range columns {
		maps.Copy(known, names)
		for _, name := range slices.Sorted(maps.Keys(names)) {
			// An event needs a row of its own; the reasons of healthy objects are in the text.
			if !slices.ContainsFunc(onPage, func(s span) bool { return s.text == name && (s.column == "Event") == (column == "Event") }) {
				t.Errorf("%s does not explain the %s %s", conditionsPage, strings.ToLower(column), name)
			}
		}
	}
	for _, s := range onPage {
		names, listed := columns[s.column]
		switch {
		case listed && !names[s.text]:
			t.Errorf("%s:%d: the sources have no %s %s", s.file, s.line, strings.ToLower(s.column), s.text)
		case camelCase.MatchString(s.text) && !known[s.text]:
			t.Errorf("%s:%d: %s is no condition, reason, event or value of a field", s.file, s.line, s.text)
		}
	}
}
