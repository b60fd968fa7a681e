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

package capacity

import (
	"encoding/json"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A snapshot is JSON in the form of a protobuf Struct, where each part has a tag and a length.
const (
	header      = 2
	fieldHeader = 3 * header
	numberBytes = 9
)

// optional returns the size of a text field that is left out if it is empty.
func optional(name, value string) int {
	if value == "" {
		return 0
	}
	return fieldHeader + len(name) + header + len(value)
}

// paramsBytes returns the size of the fields of a policy's parameters.
func paramsBytes(params gateway.Params) int {
	var fields map[string]any
	if json.Unmarshal(params, &fields) != nil {
		return 0
	}
	return valueBytes(fields) - header
}

func valueBytes(value any) int {
	n := header
	switch v := value.(type) {
	case string:
		n += len(v)
	case float64:
		n = numberBytes
	case []any:
		for _, item := range v {
			n += header + valueBytes(item)
		}
	case map[string]any:
		for name, item := range v {
			n += fieldHeader + len(name) + valueBytes(item)
		}
	}
	return n
}
