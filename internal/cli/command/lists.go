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

package command

import (
	"reflect"
	"strings"

	"github.com/alecthomas/kong"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
)

// relaxLists lets every flag that takes a list with commas accept "a, b" too. Kong would look for " b".
func relaxLists(k *kong.Kong) error {
	return kong.Visit(k.Model, func(node kong.Visitable, next kong.Next) error {
		if f, ok := node.(*kong.Flag); ok && f.IsSlice() && f.Tag.Sep == ',' {
			f.Mapper = relaxed(f.Mapper)
		}
		return next(nil)
	})
}

func relaxed(strict kong.Mapper) kong.MapperFunc {
	return func(ctx *kong.DecodeContext, target reflect.Value) error {
		next := ctx.Scan.Peek()
		if text, ok := next.Value.(string); ok && next.IsValue() {
			ctx.Scan.Pop()
			ctx.Scan.PushTyped(strings.Join(savedtext.List(text), ","), kong.FlagValueToken)
		}
		return strict.Decode(ctx, target)
	}
}
