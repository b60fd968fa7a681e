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

// Package credential reads a pasted token or key, and finds the resources that have it. Values do not
// leave the package: all results have fingerprints in their place.
package credential

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/term"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/savedtext"
)

const maxInput = 64 << 10

// ErrNone means that standard input has not a single byte.
var ErrNone = errors.New("standard input is empty; pipe the token or key into the command")

// Pasted has the fingerprints of all that a pasted text may mean: first the text as it is, then without
// one wrapper after the other. A token may itself look like a header, so only a match tells which is meant.
type Pasted []string

// wrappers match what is copied along with a credential. Their group is the rest.
var wrappers = []*regexp.Regexp{
	regexp.MustCompile(`^(?:[A-Za-z][\w-]*|["'][\w-]+["']) *:(.+)$`),
	regexp.MustCompile("^[\"'`“‘](.+)[\"'`”’][,;]?$"),
	regexp.MustCompile(`^(?:-H|--header|>) +(.+)$`),
	regexp.MustCompile(`^(?i:bearer) +(.+)$`),
	regexp.MustCompile(`^(?:export +)?[A-Za-z_][\w-]*=([^=].*)$`),
	// zsh adds % to output without a final newline. This comes last, because a token may end in % too.
	regexp.MustCompile(`^(.+)%$`),
}

// Parse returns the readings of a pasted text. Its errors quote nothing of the text.
func Parse(raw string) (Pasted, error) {
	text, err := savedtext.Token(strings.ReplaceAll(raw, ":\t", ": "))
	if err != nil {
		return nil, fmt.Errorf("standard input has no token or key: %w", err)
	}
	p := Pasted{leak.Fingerprint(text)}
	// The bound keeps a text with many colons from filling a resource's record of leaks.
	for range 6 {
		i := slices.IndexFunc(wrappers, func(w *regexp.Regexp) bool { return w.MatchString(text) })
		if i < 0 {
			break
		}
		text = strings.TrimSpace(wrappers[i].FindStringSubmatch(text)[1])
		p = append(p, leak.Fingerprint(text))
	}
	return p, nil
}

// IsTerminal reports whether Read would ask a person.
func IsTerminal(env *command.Env) bool {
	f, ok := env.Stdin.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// Read reads a credential from standard input. A terminal gets a hint, and does not show the input.
func Read(ctx context.Context, env *command.Env) (Pasted, error) {
	read := func() ([]byte, error) { return io.ReadAll(io.LimitReader(env.Stdin, maxInput+1)) }
	if f, ok := env.Stdin.(*os.File); ok && IsTerminal(env) {
		env.Log.Infof("Paste the token or key, and press Enter. It is not shown.")
		if state, err := term.GetState(int(f.Fd())); err == nil {
			defer term.Restore(int(f.Fd()), state) //nolint:errcheck // Nothing more can be done.
		}
		// Ctrl-C would otherwise end the process with the echo off.
		var stop func()
		ctx, stop = signal.NotifyContext(ctx, os.Interrupt)
		defer stop()
		read = func() ([]byte, error) { return term.ReadPassword(int(f.Fd())) }
	} else {
		defer env.Log.Progress("Waiting for the end of standard input", 0).End()
	}

	var raw []byte
	done := make(chan error, 1)
	go func() { // A read does not end with the context.
		var err error
		raw, err = read()
		done <- err
	}()
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case err := <-done:
		switch {
		case err != nil:
			return nil, fmt.Errorf("cannot read standard input: %w", err)
		case len(raw) == 0:
			return nil, ErrNone
		case len(raw) > maxInput:
			return nil, errors.New("standard input has more than 64 KiB; pass only the token or key")
		}
		return Parse(string(raw))
	}
}
