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
	"errors"
	"fmt"
	"io"
	"iter"
	"strings"
	"sync"
	"unicode"

	"go.yaml.in/yaml/v4"
)

// Parse yields the objects in a text with LF line ends. file is the text's name in messages.
func Parse(file, text string) iter.Seq2[*Document, error] {
	return func(yield func(*Document, error) bool) {
		allowance := size{values: MaxValues, bytes: MaxBytes}
		for line, part := range split(text) {
			byKubectl := sync.OnceValues(func() ([]*yaml.Node, *Error) { return itemsByKubectl(part, line) })
			for root, err := range parse(part, line) {
				if err != nil {
					err.File = file
					if !yield(nil, err) {
						return
					}
					continue
				}
				aliases := expander{allowance: &allowance}
				written := items(root)
				docs, errs := make([]*Document, len(written)), make([]error, len(written))
				for i, item := range written {
					docs[i], errs[i] = aliases.document(file, item)
				}
				// kubectl's library has no limit on the size of aliases, so it only gets a text that is within ours.
				isSound := errors.Join(errs...) == nil && !startsAsJSON.MatchString(part)
				for i, doc := range docs {
					if isSound {
						doc.Source, doc.byKubectl, doc.index = part, byKubectl, i
					}
					if !yield(doc, errs[i]) {
						return
					}
				}
			}
		}
	}
}

// split yields each YAML document with the number of its first line. The YAML library cannot go on
// after a syntax error, so each document is parsed alone.
func split(text string) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		start, first, offset, number := 0, 1, 0, 1
		for line := range strings.Lines(text) {
			if skip := marker(line); skip > 0 {
				if offset > start && !yield(first, text[start:offset]) {
					return
				}
				start, first = offset+skip, number
			}
			offset += len(line)
			number++
		}
		yield(first, text[start:])
	}
}

// marker returns the length of the document marker or directive that a line starts with, or 0.
func marker(line string) int {
	switch {
	case strings.HasPrefix(line, "%YAML "):
		return len(strings.TrimSuffix(line, "\n"))
	case !strings.HasPrefix(line, "---") && !strings.HasPrefix(line, "..."):
		return 0
	case len(line) == 3 || strings.ContainsRune(" \t\n", rune(line[3])):
		return len(line) - len(strings.TrimLeft(line[3:], " \t"))
	default:
		return 0
	}
}

// parse yields the YAML document, or each of the JSON documents, in a part that starts at line.
func parse(part string, line int) iter.Seq2[*yaml.Node, *Error] {
	return func(yield func(*yaml.Node, *Error) bool) {
		if countValues(part) > MaxValues {
			yield(nil, &Error{Line: line, Cause: fmt.Sprintf("the document has more than the limit of %d values; split it into several documents", MaxValues)})
			return
		}
		for startsAsJSON.MatchString(part) {
			root, length, err := parseJSON(part, line)
			if !yield(root, err) {
				return
			}
			line += strings.Count(part[:length], "\n")
			part = part[length:]
		}
		if strings.TrimSpace(part) == "" {
			return
		}
		if root, err := parseYAML(part, line); root != nil || err != nil {
			yield(root, err)
		}
	}
}

// countValues estimates the values in a document from its punctuation. Parsing takes a hundred
// times more memory than a short value's text, so the limit must apply before it.
func countValues(part string) int {
	count := 0
	for _, sign := range []string{",", "[", "{", ": ", ":\t", ":\n", "- ", "-\t", "-\n", "? ", "?\t", "?\n"} {
		count += strings.Count(part, sign)
	}
	return count
}

// parseYAML returns neither node nor error for a document that has only comments.
func parseYAML(part string, line int) (*yaml.Node, *Error) {
	var document, more yaml.Node
	decoder := yaml.NewDecoder(strings.NewReader(part))
	err := decoder.Decode(&document)
	if err == nil {
		// The library stops without an error at text that is indented less than the first line.
		if err = decoder.Decode(&more); err == nil {
			return nil, &Error{Line: line + more.Line - 1, Cause: "a second document begins here; put --- on a line of its own"}
		}
	}
	if !errors.Is(err, io.EOF) {
		if root := parseYAML11(part); root != nil {
			shift(root, line-1)
			return root, nil
		}
		at, cause := explain(part, err)
		return nil, &Error{Line: line + at - 1, Cause: cause}
	}
	if len(document.Content) == 0 {
		return nil, nil
	}
	shift(document.Content[0], line-1)
	return document.Content[0], nil
}

func shift(n *yaml.Node, lines int) {
	n.Line += lines
	for _, child := range n.Content {
		shift(child, lines)
	}
}

// explain returns the line in part and the cause of an error of the YAML library.
func explain(part string, err error) (line int, cause string) {
	line, cause = 1, err.Error()
	if load, ok := errors.AsType[*yaml.LoadError](err); ok {
		// The context is where an unclosed quote or bracket begins. A block or a plain value begins far above its mistake.
		line, cause = max(cmp.Or(load.ContextMark.Line, load.Mark.Line), 1), load.Message
		if strings.HasPrefix(load.ContextMsg, "while parsing a block") || strings.HasSuffix(load.ContextMsg, "plain scalar") {
			line = load.Mark.Line
		}
	}
	lineAt := func(offset int) int { return 1 + strings.Count(part[:max(offset, 0)], "\n") }
	content := strings.TrimLeft(part, " \t\n")
	switch {
	case strings.HasPrefix(cause, "unknown anchor"):
		// The name is not quoted, because it may be a password that starts with *.
		return line, "an alias has no anchor in this document; put a value that starts with * in quotes"
	case strings.HasPrefix(cause, "exceeded max depth"):
		return line, tooDeep
	case strings.HasPrefix(cause, "control characters"):
		return lineAt(strings.IndexFunc(part, func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' })), "the line has a control character; remove it"
	case strings.HasPrefix(content, "```"):
		return lineAt(len(part) - len(content)), "the line is a Markdown code fence; remove it and the closing one"
	case strings.HasPrefix(content, "//"), strings.HasPrefix(content, "/*"):
		return lineAt(len(part) - len(content)), "neither JSON nor YAML has comments that start with a slash; remove the comment"
	case strings.HasPrefix(cause, "mapping values") && strings.Contains(part, ":\u00a0"):
		return lineAt(strings.Index(part, ":\u00a0")), "a no-break space follows a colon; replace it with a space"
	case strings.Contains(cause, "tab character"), strings.Contains(cause, "cannot start any token"):
		return line, "invalid YAML: " + cause + "; indent with spaces, and put a value that starts with a sign in quotes"
	default:
		return line, "invalid YAML in or near this line: " + cause
	}
}

// items returns the items of a list, as kubectl get prints it or as a plain array, or else the
// document itself. Empty documents and items are left out.
func items(root *yaml.Node) []*yaml.Node {
	all := []*yaml.Node{root}
	if root.Kind == yaml.SequenceNode {
		all = root.Content
	}
	var found []*yaml.Node
	for _, n := range all {
		kind, list := Field(n, "kind"), Field(n, "items")
		switch {
		case IsNull(n):
		case kind != nil && strings.HasSuffix(kind.Value, "List") && list != nil && (list.Kind == yaml.SequenceNode || IsNull(list)):
			found = append(found, items(list)...)
		default:
			found = append(found, n)
		}
	}
	return found
}
