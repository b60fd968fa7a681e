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

package main

import (
	"maps"
	"slices"
	"strings"
	"sync"
)

// A log is a list that is safe for concurrent use.
type log[T any] struct {
	mu  sync.Mutex
	all []T
}

func (l *log[T]) add(t T) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.all = append(l.all, t)
}

// mark returns the current end of the log.
func (l *log[T]) mark() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.all)
}

// since returns the entries added after a mark.
func (l *log[T]) since(mark int) []T {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.all[mark:])
}

func filter[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(t T) bool { return !keep(t) })
}

func count[T any](all []T, is func(T) bool) int { return len(filter(all, is)) }

// A breakdown counts log entries by label.
type breakdown map[string]int

func countBy[T any](all []T, label func(T) string) breakdown {
	b := breakdown{}
	for _, t := range all {
		b[label(t)]++
	}
	return b
}

func (b breakdown) total() float64 {
	sum := 0
	for _, n := range b {
		sum += n
	}
	return float64(sum)
}

// per formats the counts, divided by n.
func (b breakdown) per(n float64) string {
	if len(b) == 0 {
		return "none"
	}
	parts := make([]string, 0, len(b))
	for _, label := range slices.Sorted(maps.Keys(b)) {
		parts = append(parts, label+" "+number(float64(b[label])/n))
	}
	return strings.Join(parts, ", ")
}
