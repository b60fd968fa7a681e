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
	"bytes"
	"context"
	"errors"
	"io"
	"sync"
	"weak"
)

// A limit for each answer does not bound the memory of many calls at once, so large answers take turns:
//
//	up to smallBody       read at once, as the answer to a revocation is
//	up to maxObjectBody   one at a time for each client
//	up to DefaultMaxBody  one at a time in the process; only a list may be so large
//
// An answer keeps its turn until it is decoded. So only a gateway with a list above maxObjectBody can have to
// wait for another gateway.
const (
	smallBody = 256 << 10
	// maxObjectBody is twice what a gateway's router takes for all routes together, and five times
	// what Kubernetes stores for one resource.
	maxObjectBody = 8 << 20
)

var (
	errTooLarge = errors.New("the answer is too large")
	errNoTurn   = errors.New("the large answer was not read in time, because another large answer was still arriving; look for a provider config whose gateway answers slowly")
)

// A turn is a lock whose wait ends with a context.
type turn chan struct{}

func newTurn() turn { return make(turn, 1) }

func (t turn) take(ctx context.Context) error {
	select {
	case t <- struct{}{}:
		return nil
	case <-ctx.Done():
		return errNoTurn
	}
}

func (t turn) release() { <-t }

var (
	hugeTurn = newTurn()
	// hugeBuffer belongs to the holder of hugeTurn. With a new buffer for each answer, several would
	// await the garbage collector. The pointer is weak, so that the memory returns when such answers end.
	hugeBuffer weak.Pointer[[DefaultMaxBody + 1]byte]
)

// bodyLimit returns the most bytes that an answer may have, after decompression.
func (c *Client) bodyLimit(v Verb, succeeded bool) int64 {
	// A probe gets the whole list if a proxy drops its query.
	if succeeded && (v == VerbList || v == VerbProbe) {
		return min(c.o.MaxBody, DefaultMaxBody)
	}
	return min(c.o.MaxBody, maxObjectBody)
}

// readBody reads an answer of at most limit bytes. The caller must call release, also after an
// error, and must not use the body afterwards.
func (c *Client) readBody(ctx context.Context, r io.Reader, limit int64) (body []byte, release func(), err error) {
	var taken []turn
	body, err = readInTurns(io.LimitReader(r, limit+1), limit, c.largeTurn, func(t turn) error {
		err := t.take(ctx)
		if err == nil {
			taken = append(taken, t)
		}
		return err
	})
	if int64(len(body)) > limit {
		err = errTooLarge
	}
	return body, sync.OnceFunc(func() {
		for _, t := range taken {
			t.release()
		}
	}), err
}

func readInTurns(r io.Reader, limit int64, largeTurn turn, take func(turn) error) ([]byte, error) {
	start, err := io.ReadAll(io.LimitReader(r, smallBody+1))
	if err != nil || len(start) <= smallBody {
		return start, err
	}

	if err := take(largeTurn); err != nil {
		return nil, err
	}
	// Read chunks, because a buffer that grows would need twice the memory.
	chunks := [][]byte{start}
	for size := len(start); size <= maxObjectBody; size += smallBody {
		chunk, err := readToCapacity(r, make([]byte, 0, smallBody))
		if err != nil {
			return nil, err
		}
		if chunks = append(chunks, chunk); len(chunk) < smallBody {
			return bytes.Join(chunks, nil), nil
		}
	}
	if limit <= maxObjectBody {
		return nil, errTooLarge
	}

	if err := take(hugeTurn); err != nil {
		return nil, err
	}
	buffer := hugeBuffer.Value()
	if buffer == nil {
		buffer = new([DefaultMaxBody + 1]byte)
		hugeBuffer = weak.Make(buffer)
	}
	body := buffer[:0]
	for _, chunk := range chunks {
		body = append(body, chunk...)
	}
	return readToCapacity(r, body)
}

// readToCapacity appends to b until b is full or the answer ends. io.ReadFull would report the end
// of an answer with the same error as a cut connection.
func readToCapacity(r io.Reader, b []byte) ([]byte, error) {
	for len(b) < cap(b) {
		n, err := r.Read(b[len(b):cap(b)])
		if b = b[:len(b)+n]; errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, err
		}
	}
	return b, nil
}
