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

// Package logtest keeps the lines of the provider's default log, for tests.
package logtest

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/go-logr/logr/funcr"
)

// A Log has no debug lines. The zero value is empty.
type Log struct {
	mu    sync.Mutex
	lines []string
}

// Logger returns a logger that writes to the log.
func (l *Log) Logger() logging.Logger {
	return logging.NewLogrLogger(funcr.NewJSON(func(line string) {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.lines = append(l.lines, line)
	}, funcr.Options{}))
}

// Take empties the log. It returns each line's message, followed by the values that the line has for the fields.
func (l *Log) Take(fields ...string) []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	var out []string
	for _, line := range l.lines {
		var values map[string]any
		if err := json.Unmarshal([]byte(line), &values); err != nil {
			values = map[string]any{"msg": line}
		}
		parts := []string{fmt.Sprint(values["msg"])}
		for _, f := range fields {
			if v, ok := values[f]; ok {
				parts = append(parts, fmt.Sprint(v))
			}
		}
		out = append(out, strings.Join(parts, " | "))
	}
	l.lines = nil
	return out
}

// String returns the lines as JSON.
func (l *Log) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return strings.Join(l.lines, "\n")
}
