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
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"

	"golang.org/x/term"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
)

const maxInput = 64 << 10

// ErrNone means that standard input has not a single byte.
var ErrNone = errors.New("standard input is empty; pipe the token or key into the command")

// IsTerminal reports whether Read would ask a person.
func IsTerminal(env *command.Env) bool {
	f, ok := env.Stdin.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// Read reads a credential from standard input. A terminal gets a hint, and does not show the input.
func Read(ctx context.Context, env *command.Env) (Pasted, error) {
	read := func() ([]byte, error) { return io.ReadAll(io.LimitReader(env.Stdin, maxInput+1)) }
	if f, ok := env.Stdin.(*os.File); ok && IsTerminal(env) {
		env.Log.Infof("Paste the token or key, or the line that has it, and press Enter. It is not shown.")
		if state, err := term.GetState(int(f.Fd())); err == nil {
			defer term.Restore(int(f.Fd()), state) //nolint:errcheck // Nothing more can be done.
		}
		// Ctrl-C would otherwise end the process with the echo off.
		var stop func()
		ctx, stop = signal.NotifyContext(ctx, os.Interrupt)
		defer stop()
		read = func() ([]byte, error) {
			return readContinued(func() ([]byte, error) { return term.ReadPassword(int(f.Fd())) })
		}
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
		return Pasted{}, ctx.Err()
	case err := <-done:
		switch {
		case err != nil:
			return Pasted{}, fmt.Errorf("cannot read standard input: %w", err)
		case len(raw) == 0:
			return Pasted{}, ErrNone
		case len(raw) > maxInput:
			return Pasted{}, errors.New("standard input has more than 64 KiB; pass only the line that has the token or key")
		}
		return Parse(string(raw))
	}
}

// readContinued reads lines up to one that does not end in a backslash. The shell would otherwise get the
// rest of a pasted curl command, and keep the token in its history.
func readContinued(readLine func() ([]byte, error)) (text []byte, err error) {
	for {
		line, err := readLine()
		if text = append(text, line...); err != nil || !bytes.HasSuffix(line, []byte(`\`)) {
			return text, err
		}
		text = append(text, '\n')
	}
}
