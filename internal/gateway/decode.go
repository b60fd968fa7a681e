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
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// decodeObject decodes a response that must be one JSON object. Numbers stay text, so that they
// lose no precision.
func decodeObject(body []byte) (map[string]any, error) {
	if len(bytes.TrimSpace(body)) == 0 {
		return nil, errors.New("the answer is empty")
	}
	dec := json.NewDecoder(bytes.NewReader(body))
	dec.UseNumber()
	var v any
	if err := dec.Decode(&v); err != nil {
		return nil, errors.New("the answer is not JSON" + looksLike(body))
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return nil, errors.New("the answer is not one JSON object")
	}
	m, ok := v.(map[string]any)
	if !ok {
		return nil, errors.New("the answer is not a JSON object")
	}
	return m, nil
}

// decodeList decodes the objects in a response's named list, one at a time: ten thousand maps would
// take several times the memory of the structs. A null list is empty. A response without the list,
// or with fewer objects than its count, is an error, since it must not be taken as proof that
// objects are absent.
func decodeList[T any](body []byte, name string) ([]T, error) {
	dec := json.NewDecoder(bytes.NewReader(body))
	dec.UseNumber()
	var list []T
	var count any
	err := eachMember(dec, func(member json.Token) (err error) {
		switch member {
		case name:
			list, err = decodeItems[T](dec, name)
			return err
		case "count":
			return dec.Decode(&count)
		}
		return dec.Decode(new(any))
	})
	switch n, _ := integer(count); {
	case err != nil:
		// Prefer decodeObject's error for a malformed response, since it quotes none of the body.
		_, whole := decodeObject(body)
		return nil, cmp.Or(whole, err)
	case list == nil:
		return nil, noList(name)
	case n > int64(len(list)):
		return nil, errors.New("the answer contains fewer objects than it says there are")
	}
	return list, nil
}

func noList(name string) error { return fmt.Errorf("the answer contains no list named %s", name) }

// eachMember calls read with the name of each member of the decoder's single JSON object. read must
// consume the value.
func eachMember(dec *json.Decoder, read func(name json.Token) error) error {
	malformed := errors.New("the answer is not one JSON object")
	if first, err := dec.Token(); err != nil || first != json.Delim('{') {
		return malformed
	}
	for dec.More() {
		name, err := dec.Token()
		if err != nil {
			return malformed
		}
		if err := read(name); err != nil {
			return err
		}
	}
	if _, err := dec.Token(); err != nil {
		return malformed
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return malformed
	}
	return nil
}

// decodeItems decodes the list that comes next. An empty list is not nil.
func decodeItems[T any](dec *json.Decoder, name string) ([]T, error) {
	list := []T{}
	switch first, err := dec.Token(); {
	case err == nil && first == nil:
		return list, nil
	case first != json.Delim('['):
		return nil, noList(name)
	}
	for dec.More() {
		var item any
		err := dec.Decode(&item)
		fields, ok := item.(map[string]any)
		if err != nil || !ok {
			return nil, errors.New("the answer's list contains a value that is not an object")
		}
		var o T
		fill(&o, fields)
		list = append(list, o)
	}
	_, err := dec.Token()
	return list, err
}

func looksLike(body []byte) string {
	if bytes.HasPrefix(bytes.TrimSpace(body), []byte("<")) {
		return " but looks like HTML; does the endpoint lead to the gateway?"
	}
	return ""
}

// fill copies decoded JSON into a struct by the json tags of its fields, and
// never fails: one field of an unexpected type in one object must not hide all
// others from the provider. Numbers become strings and strings numbers where
// that loses nothing; what cannot be converted is left unset, as is null.
func fill(dst any, src map[string]any) {
	assign(reflect.ValueOf(dst).Elem(), src)
	if o, ok := dst.(replacedWhole); ok {
		o.noteUnknown(src)
	}
}

func assign(dst reflect.Value, src any) bool {
	if src == nil {
		return false
	}
	switch dst.Type() {
	case reflect.TypeFor[time.Time]():
		t, ok := parseTime(src)
		if ok {
			dst.Set(reflect.ValueOf(t))
		}
		return ok
	case reflect.TypeFor[Params]():
		raw, err := json.Marshal(src)
		if err != nil {
			return false
		}
		dst.SetBytes(raw)
		return true
	}
	switch dst.Kind() {
	case reflect.Pointer:
		v := reflect.New(dst.Type().Elem())
		if !assign(v.Elem(), src) {
			return false
		}
		dst.Set(v)
		return true
	case reflect.String:
		s, ok := text(src)
		dst.SetString(s)
		return ok
	case reflect.Int64:
		n, ok := integer(src)
		dst.SetInt(n)
		return ok
	case reflect.Bool:
		b, ok := boolean(src)
		dst.SetBool(b)
		return ok
	case reflect.Struct:
		return assignStruct(dst, src)
	case reflect.Slice:
		list, ok := src.([]any)
		if !ok {
			return false
		}
		out := reflect.MakeSlice(dst.Type(), len(list), len(list))
		for i, item := range list {
			assign(out.Index(i), item)
		}
		dst.Set(out)
		return true
	case reflect.Map:
		m, ok := src.(map[string]any)
		if !ok {
			return false
		}
		out := reflect.MakeMapWithSize(dst.Type(), len(m))
		for k, item := range m {
			v := reflect.New(dst.Type().Elem()).Elem()
			assign(v, item)
			out.SetMapIndex(reflect.ValueOf(k), v)
		}
		dst.Set(out)
		return true
	default:
		return false
	}
}

func assignStruct(dst reflect.Value, src any) bool {
	m, ok := src.(map[string]any)
	if !ok {
		return false
	}
	for i := range dst.NumField() {
		field := dst.Type().Field(i)
		if field.Anonymous {
			// As in encoding/json, the fields of an embedded struct are those of the outer object.
			assign(dst.Field(i), m)
			continue
		}
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if name == "" || name == "-" {
			continue
		}
		assign(dst.Field(i), m[name])
	}
	return true
}

// text converts a string, number or boolean to a string. IDs have been seen as numbers.
func text(src any) (string, bool) {
	switch v := src.(type) {
	case string:
		return v, true
	case json.Number:
		return v.String(), true
	case bool:
		return strconv.FormatBool(v), true
	default:
		return "", false
	}
}

// integer accepts 1000000, 1e6, 1000000.0 and "1000000". It refuses fractions, and floating-point
// forms above 2^53, which are not exact.
func integer(src any) (int64, bool) {
	s, ok := text(src)
	if !ok {
		return 0, false
	}
	if n, err := strconv.ParseInt(s, 10, 64); err == nil {
		return n, true
	}
	const exact = 1 << 53
	f, err := strconv.ParseFloat(s, 64)
	if err != nil || math.Abs(f) > exact || f != math.Trunc(f) {
		return 0, false
	}
	return int64(f), true
}

func boolean(src any) (bool, bool) {
	s, ok := text(src)
	if !ok {
		return false, false
	}
	b, err := strconv.ParseBool(s)
	return b, err == nil
}

// parseTime accepts any precision and offset; a time without an offset is UTC. It returns UTC, so
// that equal times compare equal.
func parseTime(src any) (time.Time, bool) {
	s, ok := src.(string)
	if !ok {
		return time.Time{}, false
	}
	for _, layout := range []string{
		time.RFC3339Nano,
		"2006-01-02T15:04:05.999999999Z0700",
		"2006-01-02 15:04:05.999999999Z07:00",
		"2006-01-02 15:04:05.999999999 -0700 MST",
		"2006-01-02T15:04:05.999999999",
		"2006-01-02 15:04:05.999999999",
	} {
		if t, err := time.Parse(layout, strings.TrimSpace(s)); err == nil {
			return ClampTime(t), true
		}
	}
	return time.Time{}, false
}
