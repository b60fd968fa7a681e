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
	"fmt"
	"io"
	"sync"
	"time"
)

// How long work runs before its progress is shown, and how often the progress is then updated.
const (
	progressDelay       = 500 * time.Millisecond
	progressDelayInFile = 5 * time.Second
)

// A Log writes one line for each message, through Safe. It is safe for concurrent use.
type Log struct {
	w      io.Writer
	colors Colors
	// redraws is true for a terminal, where progress overwrites its own line.
	redraws  bool
	interval time.Duration

	mu     sync.Mutex
	errors int
	drawn  bool
}

// NewLog returns a Log for standard error.
func NewLog(w io.Writer, getenv func(string) string) *Log {
	l := &Log{w: w, colors: ColorsFor(w, getenv), redraws: isTerminal(w, getenv), interval: progressDelayInFile}
	if l.redraws {
		l.interval = progressDelay
	}
	return l
}

// Infof writes a message.
func (l *Log) Infof(format string, args ...any) { l.line("", 0, format, args...) }

// Warnf writes a warning.
func (l *Log) Warnf(format string, args ...any) {
	l.line(l.colors.Yellow("Warning:")+" ", 0, format, args...)
}

// Errorf writes an error, and counts it.
func (l *Log) Errorf(format string, args ...any) {
	l.line(l.colors.Red("Error:")+" ", 1, format, args...)
}

// Errors returns how many errors were written.
func (l *Log) Errors() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.errors
}

func (l *Log) line(prefix string, errors int, format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.errors += errors
	l.erase()
	fmt.Fprintln(l.w, prefix+Safe(fmt.Sprintf(format, args...)))
}

func (l *Log) erase() {
	if l.drawn {
		fmt.Fprint(l.w, "\r\x1b[K")
		l.drawn = false
	}
}

// A Progress counts the steps of some work. Quick work shows nothing.
type Progress struct {
	log         *Log
	label       string
	timer       *time.Timer
	done, total int
	ended       bool
}

// Progress starts to show the progress of work with a total number of steps, which is zero if
// unknown. The caller must call End.
func (l *Log) Progress(label string, total int) *Progress {
	l.mu.Lock()
	defer l.mu.Unlock()
	p := &Progress{log: l, label: Safe(label), total: total}
	p.timer = time.AfterFunc(l.interval, p.show)
	return p
}

// Step counts one finished step.
func (p *Progress) Step() {
	p.log.mu.Lock()
	defer p.log.mu.Unlock()
	p.done++
}

// End removes the progress from a terminal.
func (p *Progress) End() {
	p.log.mu.Lock()
	defer p.log.mu.Unlock()
	p.ended = true
	p.timer.Stop()
	p.log.erase()
}

func (p *Progress) show() {
	l := p.log
	l.mu.Lock()
	defer l.mu.Unlock()
	if p.ended {
		return
	}
	text := p.label + " ..."
	if p.total > 0 {
		text = fmt.Sprintf("%s: %d of %d", p.label, p.done, p.total)
	}
	l.erase()
	if l.drawn = l.redraws; !l.redraws {
		text += "\n"
	}
	fmt.Fprint(l.w, text)
	p.timer.Reset(l.interval)
}
