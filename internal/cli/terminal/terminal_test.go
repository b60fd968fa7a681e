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

package terminal

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func noEnv(string) string { return "" }

// contract: E3
func TestMessagesStayOneLine(t *testing.T) {
	var out strings.Builder
	log := NewLog(&out, noEnv)
	log.Errorf("API %s", "é\x1b[2J\nError: \u202e\xff\"")
	if want := `Error: API é\x1b[2J\nError: \u202e\xff"` + "\n"; out.String() != want || log.Errors() != 1 {
		t.Errorf("got %q and %d errors, want %q and one", out.String(), log.Errors(), want)
	}
}

func TestProgress(t *testing.T) {
	for redraws, want := range map[bool]string{false: "Slow: 1 of 2\n", true: "Slow: 1 of 2\r\x1b[K"} {
		synctest.Test(t, func(t *testing.T) {
			var out strings.Builder
			log := NewLog(&out, noEnv)
			log.redraws = redraws
			log.Progress("Quick", 1).End()
			slow := log.Progress("Slow", 2)
			slow.Step()
			time.Sleep(log.interval + time.Millisecond)
			slow.End()
			time.Sleep(time.Hour)
			if out.String() != want {
				t.Errorf("got %q, want %q", out.String(), want)
			}
		})
	}
}
