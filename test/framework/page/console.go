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

package page

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// Anything stands in a page for any text.
const Anything = "…"

// A command of a page, and what it prints there.
type command struct {
	line int
	text string
	want []string
}

// commands of a console block, in their order.
func commands(b Block) []command {
	var all []command
	for i, line := range b.Lines {
		text, begins := strings.CutPrefix(line, "$ ")
		more, goesOn := strings.CutPrefix(line, "> ")
		switch {
		case begins:
			all = append(all, command{line: b.Line + 1 + i, text: text})
		case len(all) == 0:
		case goesOn && len(all[len(all)-1].want) == 0:
			all[len(all)-1].text += "\n" + more
		default:
			all[len(all)-1].want = append(all[len(all)-1].want, line)
		}
	}
	return all
}

var (
	reading = regexp.MustCompile(`^(kubectl( (--context|-n) \S+)? (get|describe|events|apiplatform access list) |curl |test )|--dry-run=server`)
	writing = regexp.MustCompile(`(^| )(-X|-d|--data\S*)( |$)`)
	failing = regexp.MustCompile(`^(Error from server|error:|The \S+ "\S+" is invalid)`)
)

// reads tells whether a command can be repeated without harm.
func (c command) reads() bool { return reading.MatchString(c.text) && !writing.MatchString(c.text) }

// fails tells whether a command must not succeed.
func (c command) fails() bool { return slices.ContainsFunc(c.want, failing.MatchString) }

// said is what is different on every run, and what stands for it.
var said = []struct {
	what *regexp.Regexp
	as   string
}{
	{regexp.MustCompile(`\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b`), "<uuid>"},
	{regexp.MustCompile(`\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)`), "<time>"},
	// Older versions of kubectl do not say so.
	{regexp.MustCompile(` deleted from \S+ namespace$`), " deleted"},
	{regexp.MustCompile(`\b127\.0\.0\.1:\d+`), "<address>"},
	{regexp.MustCompile(`\b\d+(d|h|m|s)(\d+(h|m|s))?\b`), "<age>"},
}

// normal is a line without what differs from run to run.
func normal(line string) string {
	for _, s := range said {
		line = s.what.ReplaceAllString(line, s.as)
	}
	return strings.Join(strings.Fields(line), " ")
}

// judge what a command printed, and with which code it ended.
func (c command) judge(output []string, code int) error {
	switch {
	case code != 0 && !c.fails():
		return errors.Errorf("it ended with %d", code)
	case code == 0 && c.fails():
		return errors.New("it succeeded, and should not")
	case len(c.want) == 0:
		return nil
	}
	var pattern strings.Builder
	pattern.WriteString("^")
	for _, line := range c.want {
		switch line = normal(line); line {
		case "":
		case Anything:
			pattern.WriteString(`(?:[^\n]*\n)*`)
		default:
			pattern.WriteString(strings.ReplaceAll(regexp.QuoteMeta(line), Anything, `[^\n]*`) + `\n`)
		}
	}
	pattern.WriteString("$")
	var got strings.Builder
	for _, line := range output {
		if line = normal(line); line != "" {
			got.WriteString(line + "\n")
		}
	}
	if !regexp.MustCompile(pattern.String()).MatchString(got.String()) {
		return errors.New("it printed something else than the page shows")
	}
	return nil
}

// A shell that keeps its variables from one command to the next, as a terminal does.
type shell struct {
	in    io.WriteCloser
	lines chan string
	marks int
	cmd   *exec.Cmd
}

// open a shell in a folder. It ends with the context.
func open(ctx context.Context, dir string, env []string) (*shell, error) {
	cmd := exec.CommandContext(ctx, "bash", "--noprofile", "--norc", "-o", "pipefail")
	cmd.Dir, cmd.Env = dir, env
	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, errors.Wrap(err, "cannot start bash")
	}
	s := &shell{in: in, cmd: cmd, lines: make(chan string)}
	go func() {
		defer close(s.lines)
		scanner := bufio.NewScanner(out)
		scanner.Buffer(nil, 1<<20)
		for scanner.Scan() {
			select {
			case s.lines <- scanner.Text():
			case <-ctx.Done():
				return
			}
		}
	}()
	return s, nil
}

// run a command, and return what it printed and the code it ended with.
func (s *shell) run(text string, longest time.Duration) ([]string, int, error) {
	s.marks++
	mark := fmt.Sprintf("<end of command %d> ", s.marks)
	if _, err := fmt.Fprintf(s.in, "{ %s\n} 2>&1 </dev/null\nprintf '\\n%s%%d\\n' $?\n", text, mark); err != nil {
		return nil, 0, errors.Wrap(err, "the shell is gone")
	}
	timeout := time.NewTimer(longest)
	defer timeout.Stop()
	var output []string
	for {
		select {
		case line, ok := <-s.lines:
			if !ok {
				return output, 0, errors.New("the shell ended")
			}
			if code, ok := strings.CutPrefix(line, mark); ok {
				n, err := strconv.Atoi(code)
				return output, n, err
			}
			output = append(output, line)
		case <-timeout.C:
			return output, 0, errors.Errorf("it takes longer than %s", longest)
		}
	}
}

// A Reader types the commands of pages into a terminal.
type Reader struct {
	// Dir is where commands run, see Clone.
	Dir string
	// Env is all of their environment, as KEY=value.
	Env []string
	// Patience is how long a command that only reads is repeated until it prints what the
	// page shows.
	Patience time.Duration
	// Longest is how long one command may take.
	Longest time.Duration
}

// Clone makes an empty folder look like a fresh clone of the repository at root, in which
// commands can write.
func Clone(root, dir string) error {
	entries, err := os.ReadDir(root)
	if err != nil {
		return errors.Wrap(err, "cannot list the repository")
	}
	for _, e := range entries {
		if slices.Contains(built, e.Name()) {
			continue
		}
		if err := os.Symlink(filepath.Join(root, e.Name()), filepath.Join(dir, e.Name())); err != nil {
			return errors.Wrap(err, "cannot link to the repository")
		}
	}
	return nil
}

// Play the commands of console blocks in a new shell. The first one that does not do what
// its page shows marks the test as failed, and is the last one.
func (r Reader) Play(t *testing.T, blocks []Block) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s, err := open(ctx, r.Dir, r.Env)
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		cancel()
		_ = s.cmd.Wait() // All it tells is that it was ended.
	}()
	for _, b := range blocks {
		for _, c := range commands(b) {
			if !r.try(t, s, b.Path, c) {
				return
			}
		}
	}
}

// try a command, and tell whether it is worth going on.
func (r Reader) try(t *testing.T, s *shell, path string, c command) bool {
	t.Helper()
	ticker := time.NewTicker(250 * time.Millisecond)
	defer ticker.Stop()
	for began := time.Now(); ; <-ticker.C {
		output, code, err := s.run(c.text, r.Longest)
		if err != nil {
			t.Errorf("%s:%d: $ %s\n%v; it printed:\n%s", path, c.line, c.text, err, strings.Join(output, "\n"))
			return false
		}
		err = c.judge(output, code)
		if err == nil {
			t.Logf("$ %s   (%.1f s)\n%s", c.text, time.Since(began).Seconds(), strings.Join(output, "\n"))
			return true
		}
		if !c.reads() || time.Since(began) > r.Patience {
			t.Errorf("%s:%d: $ %s\n%v; it printed:\n%s\n\nwhere the page shows:\n%s", path, c.line, c.text, err, strings.Join(output, "\n"), strings.Join(c.want, "\n"))
			// What follows builds on it.
			return false
		}
	}
}
