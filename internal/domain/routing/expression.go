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

package routing

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// MaxProgramSize is the size above which the router of gateway 1.2.0 refuses an expression, unless its operator has
// set APIP_GW_ROUTER_RE2_MAX_PROGRAM_SIZE. See
// https://github.com/wso2/api-platform/blob/main/gateway/gateway-runtime/router/config/config-override.yaml.
const MaxProgramSize = 400

// ProgramSize estimates the number of instructions to which RE2 compiles an expression, or is 0 for an invalid one.
// Where it cannot follow RE2, as for characters beyond ASCII, it counts too few, so that what fits is not refused.
func ProgramSize(expression string) int {
	re, err := syntax.Parse(strings.ReplaceAll(expression, `\C`, `\d`), syntax.Perl)
	if err != nil {
		return 0
	}
	// Each program can fail and match. Two more instructions look for the start of a match.
	n := 4
	if re.Op == syntax.OpConcat && re.Sub[0].Op == syntax.OpBeginText {
		for len(re.Sub) > 0 && re.Sub[0].Op == syntax.OpBeginText {
			re.Sub = re.Sub[1:]
		}
		if len(re.Sub) > 0 && re.Sub[0].Op == syntax.OpLiteral {
			re.Sub = re.Sub[1:] // RE2 compares the text after a leading ^ by itself.
		} else {
			n = 2
		}
	}
	return n + instructions(re)
}

func instructions(re *syntax.Regexp) (n int) {
	if re.Op == syntax.OpConcat {
		return sequenceInstructions(re.Sub)
	}
	for _, sub := range re.Sub {
		n += instructions(sub)
	}
	switch re.Op {
	case syntax.OpLiteral:
		return len(string(re.Rune))
	case syntax.OpCharClass:
		return classInstructions(re.Rune)
	case syntax.OpAnyCharNotNL:
		return classInstructions([]rune{0, '\n' - 1, '\n' + 1, unicode.MaxRune})
	case syntax.OpAnyChar:
		return classInstructions([]rune{0, unicode.MaxRune})
	case syntax.OpCapture:
		return n + 2
	case syntax.OpRepeat:
		if re.Max < 0 || n == 0 {
			return n * max(re.Min, 1)
		}
		// Each optional repetition has a jump to the end.
		return n*re.Max + max(re.Max-re.Min-1, 0)
	default:
		return n
	}
}

func sequenceInstructions(sequence []*syntax.Regexp) (n int) {
	for i, re := range sequence {
		item, least := repetition(re)
		repeatsItem := func(neighbour int) bool {
			if neighbour < 0 || neighbour == len(sequence) {
				return false
			}
			other, _ := repetition(sequence[neighbour])
			return other.Equal(item)
		}
		if repeatsItem(i-1) || repeatsItem(i+1) {
			// RE2 joins them, and x{0,64}x* is only x*.
			n += least * instructions(item)
			continue
		}
		n += instructions(re)
		// A path's parameter has a jump back, before the text that follows it.
		if re.Op == syntax.OpPlus && item.Op == syntax.OpCharClass && i+1 < len(sequence) && sequence[i+1].Op == syntax.OpLiteral {
			n++
		}
	}
	return n
}

// repetition returns what an expression repeats, and how often at least.
func repetition(re *syntax.Regexp) (item *syntax.Regexp, least int) {
	switch re.Op {
	case syntax.OpStar, syntax.OpQuest:
		return re.Sub[0], 0
	case syntax.OpPlus:
		return re.Sub[0], 1
	case syntax.OpRepeat:
		return re.Sub[0], re.Min
	default:
		return re, 1
	}
}

// classInstructions takes pairs of a first and a last character. RE2 matches bytes, one range at a time.
func classInstructions(ranges []rune) (n int) {
	var upper, lower uint32
	upperRanges := 0
	for pair := range slices.Chunk(ranges, 2) {
		first, last := pair[0], pair[len(pair)-1]
		if first < utf8.RuneSelf {
			n++
		}
		if first <= utf8.RuneSelf && last == unicode.MaxRune {
			n += 6 // Three lengths of a sequence, each with a first and a further byte.
		} else if last >= utf8.RuneSelf {
			n++
		}
		if 'A' <= first && last <= 'Z' {
			upperRanges++
		}
		upper, lower = upper|letters('A', first, last), lower|letters('a', first, last)
	}
	if upper == lower {
		// One instruction matches both cases.
		n -= upperRanges
	}
	return n
}

// letters has a bit for each letter of the alphabet that starts at a, and lies in a range.
func letters(a, first, last rune) (bits uint32) {
	for r := max(a, first); r <= min(a+'z'-'a', last); r++ {
		bits |= 1 << (r - a)
	}
	return bits
}

// escapes matches quoted text, a Unicode class with its name, or any other escape.
var escapes = regexp.MustCompile(`(?s)\\Q.*?(?:\\E|$)|\\[pP](?:\{\^?([^}]*)\}|(.))|\\.`)

// HasForeignClass reports whether an expression has a Unicode class that Go knows and RE2 does not, such as
// \p{Letter} or \p{ASCII}.
func HasForeignClass(expression string) bool {
	for _, m := range escapes.FindAllStringSubmatch(expression, -1) {
		name := m[1] + m[2]
		isCategory := unicode.Categories[name] != nil && name != "LC" && name != "Cn"
		if name != "" && name != "Any" && !isCategory && unicode.Scripts[name] == nil {
			return true
		}
	}
	return false
}

// PathExpression returns the expression with which the router matches a path that has parameters, or "" for another
// path, whose expression is text but for its end.
func PathExpression(context, path string) string {
	if strings.HasSuffix(path, "/*") || !strings.Contains(path, "{") {
		return ""
	}
	parts := braces.Split(context+path, -1)
	for i := range parts {
		parts[i] = regexp.QuoteMeta(parts[i])
	}
	return "^" + strings.Join(parts, "[^/]+") + "$"
}
