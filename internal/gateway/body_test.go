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

package gateway

import (
	"compress/gzip"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func endlessly(status int, compressed bool) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		var out io.Writer = w
		if compressed {
			w.Header().Set("Content-Encoding", "gzip")
			out, _ = gzip.NewWriterLevel(w, gzip.BestSpeed)
		}
		w.WriteHeader(status)
		for chunk := []byte(strings.Repeat(" ", 64<<10)); ; {
			if _, err := out.Write(chunk); err != nil {
				return
			}
		}
	}
}

// ofSize answers with so many bytes, which are both the subscription s and a list of it.
func ofSize(size int) http.HandlerFunc {
	const start, end = `{"id":"s",`, `"subscriptions":[{"id":"s"}]}`
	return answering(200, "application/json", start+strings.Repeat(" ", size-len(start+end))+end)
}

func listing(ctx context.Context, c *Client) error {
	_, err := c.ListSubscriptions(ctx, SubscriptionFilter{})
	return err
}

func revoking(ctx context.Context, c *Client) error {
	_, err := c.UpdateSubscription(ctx, "s", SubscriptionUpdate{Status: SubscriptionRevoked})
	return err
}

// contract: A7
func TestAnswerSizes(t *testing.T) {
	cut := func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Length", "9999999")
		ofSize(1<<20)(w, r)
	}
	for name, tc := range map[string]struct {
		answer http.HandlerFunc
		call   func(context.Context, *Client) error
		want   string
	}{
		"JustLarge":      {ofSize(smallBody + 1), revoking, ""},
		"LargestObject":  {ofSize(8 << 20), revoking, ""},
		"ObjectTooLarge": {ofSize(8<<20 + 1), revoking, "limit of 8 MiB"},
		"JustHuge":       {ofSize(8<<20 + 1), listing, ""},
		"LargestList":    {ofSize(64 << 20), listing, ""},
		"EndlessList":    {endlessly(200, false), listing, "limit of 64 MiB"},
		"EndlessGzip":    {endlessly(200, true), listing, "limit of 64 MiB"},
		"EndlessError":   {endlessly(500, false), listing, "limit of 8 MiB"},
		"LargeError":     {answering(502, "text/plain", strings.Repeat("x", 1<<20)), listing, "502"},
		"LargeAndBroken": {answering(200, "text/plain", strings.Repeat("x", 9<<20)), listing, "not JSON"},
		"Cut":            {cut, listing, "connection closed"},
	} {
		t.Run(name, func(t *testing.T) {
			c := clientFor(t, tc.answer)
			if err := tc.call(t.Context(), c); (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) {
				t.Errorf("want %q, got %v", tc.want, err)
			}
			_, _ = c.probeAt(t.Context(), t.Context(), c.Location()) // It has its own way to release a turn.
			if len(c.largeTurn)+len(hugeTurn) > 0 {
				t.Fatal("an answer has kept its turn")
			}
		})
	}
}

// contract: A7
func TestStalledHugeAnswer(t *testing.T) {
	bad := clientFor(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPut {
			ofSize(100)(w, r)
			return
		}
		ofSize(9<<20)(w, r)
		<-r.Context().Done()
	}, func(o *Options) { o.Timeout = time.Hour })
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() { ended <- listing(ctx, bad) }()
	for len(hugeTurn)+len(ended) == 0 {
		time.Sleep(time.Millisecond)
	}

	if err := revoking(ctx, bad); err != nil {
		t.Errorf("a revocation at the same gateway: %v", err)
	}
	if err := listing(ctx, clientFor(t, ofSize(8<<20))); err != nil {
		t.Errorf("another gateway's large list: %v", err)
	}
	// Without the status, the other gateway would count as down, and its revocations would be held back.
	impatient := clientFor(t, ofSize(9<<20), func(o *Options) { o.Timeout = 3 * time.Second })
	if e := AsError(listing(ctx, impatient)); e == nil || e.HTTPStatus != http.StatusOK || e.Why() != errNoTurn.Error() {
		t.Errorf("another gateway's huge list should wait, got %v", e)
	}
	cancel()
	if <-ended == nil {
		t.Error("the stalled list has succeeded")
	}
	if err := listing(t.Context(), clientFor(t, ofSize(9<<20))); err != nil {
		t.Errorf("a huge list afterwards: %v", err)
	}
}

// contract: A7
func TestBrokenListIsNotDecoded(t *testing.T) {
	items := strings.Repeat(`{"id":"s","status":"ACTIVE"},`, 100_000)
	for name, text := range map[string]string{
		"Cut":       `{"list":[` + items,
		"NoObject":  `{"list":[` + items + `1]}`,
		"TooFew":    `{"list":[` + items + `{}],"count":100002}`,
		"OtherName": `{"other":[` + items + `{}]}`,
		"Bare":      `[` + items + `{}]`,
		"Trailing":  `{"list":[` + items + `{}]}{}`,
		"TooMany":   `{"list":[` + strings.Repeat(`{},`, maxListed) + `{}]}`,
	} {
		body := []byte(text)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := decodeList[Subscription](body, "list")
		runtime.ReadMemStats(&after)
		if used := after.TotalAlloc - before.TotalAlloc; err == nil || used > uint64(len(body)) {
			t.Errorf("%s: %d bytes took %d bytes of memory, with the error %v", name, len(body), used, err)
		}
	}
}

// FuzzChildren compares children with encoding/json.
func FuzzChildren(f *testing.F) {
	for _, seed := range []string{`{}`, ` [ ] `, `null`, `[1, "],\\", {"a":[":"]}, []]`, ` { "a\":" : {"b":[1,{}]} , "\u0063":null,"c":"}" } `} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		wantMembers, wantItems := map[string]json.RawMessage{}, []json.RawMessage{}
		if json.Unmarshal(body, &wantMembers) != nil && json.Unmarshal(body, &wantItems) != nil || wantMembers == nil {
			return
		}
		members, items := map[string]json.RawMessage{}, []json.RawMessage{}
		for key, value := range children(body) {
			if name := ""; json.Unmarshal(key, &name) == nil {
				members[name] = value
			} else {
				items = append(items, value)
			}
		}
		if diff := cmp.Diff(wantMembers, members) + cmp.Diff(wantItems, items); diff != "" {
			t.Errorf("children(%q): -want, +got:\n%s", body, diff)
		}
	})
}
