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
	"encoding/json"
	"errors"
	"fmt"
	"iter"
)

// The checks in this file copy nothing. Decoding takes many times an answer's size in memory, so a
// broken answer must be refused before it.

// maxListed is more than the subscriptions that fit into DefaultMaxBody. Without it, a list of empty
// objects would decode to gigabytes.
const maxListed = 300_000

// checkObject returns an error unless a body is one JSON object. The error quotes none of the body.
func checkObject(body []byte) error {
	switch text := bytes.TrimSpace(body); {
	case len(text) == 0:
		return errors.New("the answer is empty")
	case text[0] == '<':
		return errors.New("the answer is not JSON but looks like HTML; does the endpoint lead to the gateway?")
	case !json.Valid(body):
		return errors.New("the answer is not JSON")
	case text[0] != '{':
		return errors.New("the answer is not a JSON object")
	}
	return nil
}

// findList returns a response's named list of objects, and its length. A null list is empty. A
// response without the list, or with fewer objects than its count, is an error, since it must not be
// taken as proof that objects are absent.
func findList(body []byte, name string) (list []byte, length int, err error) {
	if err := checkObject(body); err != nil {
		return nil, 0, err
	}
	var count int64
	for key, value := range children(body) {
		switch shortValue(key) {
		case name:
			list = value
		case "count":
			count, _ = integer(shortValue(value))
		}
	}
	if string(list) != "null" && !bytes.HasPrefix(list, []byte("[")) {
		return nil, 0, fmt.Errorf("the answer contains no list named %s", name)
	}
	for _, item := range children(list) {
		if item[0] != '{' {
			return nil, 0, errors.New("the answer's list contains a value that is not an object")
		}
		if length++; length > maxListed {
			return nil, 0, fmt.Errorf("the answer lists more than the limit of %d objects; does the endpoint lead to the gateway?", maxListed)
		}
	}
	if count > int64(length) {
		return nil, 0, errors.New("the answer contains fewer objects than it says there are")
	}
	return list, length, nil
}

// shortValue returns the text of a JSON string or number, or "" if it is too long for a name or a count.
func shortValue(raw []byte) (s string) {
	if len(raw) <= 256 && json.Unmarshal(raw, &s) != nil {
		return string(raw)
	}
	return s
}

// children yields the members of a valid JSON object, or the items of a list with nil keys.
// json.Decoder cannot skip a value without copying all of it.
func children(valid []byte) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, value []byte) bool) {
		var key []byte
		depth, start, quoted := 0, 0, false
		for i := 0; i < len(valid); i++ {
			switch c := valid[i]; {
			case c == '\\':
				i++
			case c == '"':
				quoted = !quoted
			case quoted:
			case c == '{', c == '[':
				if depth++; depth == 1 {
					start = i + 1
				}
			case depth > 1:
				if c == '}' || c == ']' {
					depth--
				}
			case c == ':':
				key, start = bytes.TrimSpace(valid[start:i]), i+1
			case c == ',', c == '}', c == ']':
				if value := bytes.TrimSpace(valid[start:i]); len(value) > 0 && !yield(key, value) {
					return
				}
				start = i + 1
			}
		}
	}
}
