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

package scenario

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"net/http"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// A recording is the text of one scenario.
type recording struct {
	clock *Clock

	mu    sync.Mutex
	on    bool
	text  strings.Builder
	steps int
	// writes are the gateway writes since the last step.
	writes []*write
	// numbers stand for values that are random or long, by sort and in order of appearance.
	numbers map[string]map[string]int
}

type write struct {
	address, method, path, body, status string
}

func newRecording(c *Clock) *recording {
	return &recording{clock: c, numbers: map[string]map[string]int{}}
}

// middleware notes each write to a gateway. The emulator's journal has no bodies.
func (r *recording) middleware(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		if req.Method == http.MethodGet {
			next.ServeHTTP(w, req)
			return
		}
		body, _ := io.ReadAll(req.Body)
		req.Body = io.NopCloser(bytes.NewReader(body))
		noted := &write{address: req.Host, method: req.Method, path: req.URL.RequestURI(), body: strings.TrimSpace(string(body)), status: "unanswered"}
		r.mu.Lock()
		r.writes = append(r.writes, noted)
		r.mu.Unlock()
		hijacker, _ := w.(http.Hijacker)
		next.ServeHTTP(statusWriter{ResponseWriter: w, Hijacker: hijacker, note: func(status int) {
			r.mu.Lock()
			defer r.mu.Unlock()
			noted.status = strconv.Itoa(status)
		}}, req)
	})
}

// A statusWriter notes the status before the client can see it. The emulator needs the Hijacker
// to cut connections.
type statusWriter struct {
	http.ResponseWriter
	http.Hijacker

	note func(status int)
}

func (w statusWriter) WriteHeader(status int) {
	w.note(status)
	w.ResponseWriter.WriteHeader(status)
}

// nameAddress numbers an endpoint when it starts, so that the first gateway is always gateway-1.
func (r *recording) nameAddress(address string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.placeholder("gateway", address)
}

// step ends one reconcile.
func (r *recording) step(name string, changes []string, events []event.Event) {
	r.mu.Lock()
	defer r.mu.Unlock()
	writes := r.writes
	r.writes = nil
	r.steps++
	if !r.on {
		return
	}
	var lines []string
	for _, w := range writes {
		lines = append(lines, strings.TrimSpace(fmt.Sprintf("%s %s%s %s %s", w.method, w.address, w.path, w.status, r.abbreviate(w.body))))
	}
	lines = append(lines, changes...)
	for _, e := range events {
		lines = append(lines, fmt.Sprintf("event %s %s", e.Type, e.Reason))
	}
	if len(lines) > 0 {
		fmt.Fprintf(&r.text, "%d %s\n  %s\n", r.steps, name, r.normalise(strings.Join(lines, "\n  ")))
	}
}

// abbreviate spells a body out only the first time that it is sent.
func (r *recording) abbreviate(body string) string {
	if body == "" {
		return ""
	}
	if _, sent := r.numbers["body"][body]; sent {
		return r.placeholder("body", body)
	}
	return r.placeholder("body", body) + "=" + body
}

func (r *recording) placeholder(sort, value string) string {
	if r.numbers[sort] == nil {
		r.numbers[sort] = map[string]int{}
	}
	known := r.numbers[sort]
	if known[value] == 0 {
		known[value] = len(known) + 1
	}
	return fmt.Sprintf("<%s-%d>", sort, known[value])
}

// variable matches the values that differ between runs. The first group is kept.
var variable = []struct {
	sort    string
	pattern *regexp.Regexp
}{
	{"token", regexp.MustCompile(`("subscriptionToken":")((?:[^"\\]|\\.)+)`)},
	{"key", regexp.MustCompile(`("apiKey":")((?:[^"\\]|\\.)+)`)},
	{"digest", regexp.MustCompile(`("externalRefId":"crossplane:\d+:)([0-9a-f]+)`)},
	{"memory", regexp.MustCompile(`(token-memory=)(.+)`)},
	{"gateway", regexp.MustCompile(`()(?:http://)?((?:127\.0\.0\.1|localhost):\d+)`)},
	{"id", regexp.MustCompile(`()([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})`)},
	{"host", regexp.MustCompile(`()([a-z2-7]{26}\.invalid)`)},
	{"pem", regexp.MustCompile(`("certificate":")(-----BEGIN[^"]+)`)},
	{"private-key", regexp.MustCompile(`("privateKey":")([^"]+)`)},
	{"hash", regexp.MustCompile(`("conflict":")([^"]+)`)},
}

var timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)`)

func (r *recording) normalise(text string) string {
	text = strings.ReplaceAll(text, emulator.BasePath, "")
	for _, v := range variable {
		text = v.pattern.ReplaceAllStringFunc(text, func(match string) string {
			parts := v.pattern.FindStringSubmatch(match)
			return parts[1] + r.placeholder(v.sort, parts[2])
		})
	}
	return timestamp.ReplaceAllStringFunc(text, func(match string) string {
		// A time in the future, such as a plan's expiry, comes from the spec.
		if at, err := time.Parse(time.RFC3339, match); err == nil && at.After(r.clock.Now().Add(time.Hour)) {
			return match
		}
		return "<time>"
	})
}

// changesBetween lists the provider's annotations and the conditions that a reconcile changed.
func changesBetween(before, after resource.Managed) []string {
	var lines []string
	for _, key := range []string{
		meta.AnnotationKeyExternalName,
		meta.AnnotationKeyExternalCreatePending, meta.AnnotationKeyExternalCreateSucceeded, meta.AnnotationKeyExternalCreateFailed,
		v1alpha1.AnnotationCreateAttempt, v1alpha1.AnnotationBaseline, v1alpha1.AnnotationTokenMemory,
	} {
		was, had := before.GetAnnotations()[key]
		is, has := after.GetAnnotations()[key]
		_, name, _ := strings.Cut(key, "/")
		switch {
		case had && !has:
			lines = append(lines, "- "+name)
		case has && (!had || is != was):
			lines = append(lines, "+ "+name+"="+is)
		}
	}
	was, is := conditionsOf(before), conditionsOf(after)
	for typ := range was {
		if is[typ] == "" {
			is[typ] = "removed"
		}
	}
	var changed []string
	for _, typ := range slices.Sorted(maps.Keys(is)) {
		// These two repeat the other conditions, and checkKStatus judges them.
		derived := typ == v1alpha1.TypeReconciling || typ == v1alpha1.TypeStalled
		if is[typ] != was[typ] && !derived {
			changed = append(changed, fmt.Sprintf("%s=%s", typ, is[typ]))
		}
	}
	if len(changed) > 0 {
		lines = append(lines, strings.Join(changed, " "))
	}
	return lines
}

// conditionsOf returns status and reason by type. The Managed interface cannot list conditions.
func conditionsOf(mg resource.Managed) map[xpv2.ConditionType]string {
	out := map[xpv2.ConditionType]string{}
	all, _ := reflect.ValueOf(mg).Elem().FieldByName("Status").FieldByName("Conditions").Interface().([]xpv2.Condition)
	for _, c := range all {
		out[c.Type] = fmt.Sprintf("%s/%s", c.Status, c.Reason)
	}
	return out
}
