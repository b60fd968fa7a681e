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
	"errors"
	"fmt"
	"math"
	"regexp/syntax"
	"strings"
	"time"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	matcherv3 "github.com/envoyproxy/go-control-plane/envoy/type/matcher/v3"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/durationpb"
)

// maxSeconds is the limit of validateDurationNoThrow in
// https://github.com/envoyproxy/envoy/blob/main/source/common/protobuf/utility.cc.
const maxSeconds = (math.MaxInt64 - int64(time.Second-1)) / int64(time.Second)

// An envoyResource is a cluster, a listener or a route configuration.
type envoyResource interface {
	proto.Message
	GetName() string
	ValidateAll() error
}

// refusalsOf says why Envoy would refuse the whole update that has a resource. Envoy validates all resources while it
// decodes an update, and then builds a route configuration in one piece. It looks into an Any only later, when
// an error costs no more than that cluster or listener.
func refusalsOf(r envoyResource) (found []string) {
	errs := []error{r.ValidateAll()}
	walk(r.ProtoReflect(), func(m proto.Message) {
		switch m := m.(type) {
		case *durationpb.Duration:
			if m.GetSeconds() < 0 || m.GetNanos() < 0 || m.GetSeconds() > maxSeconds {
				errs = append(errs, fmt.Errorf("the duration of %d seconds is out of range", m.GetSeconds()))
			}
		case *matcherv3.RegexMatcher:
			// Go has the syntax of RE2, except for \C and some more names of Unicode classes.
			_, err := syntax.Parse(strings.ReplaceAll(m.GetRegex(), `\C`, `\d`), syntax.Perl)
			errs = append(errs, err)
		case *routev3.RouteConfiguration:
			errs = append(errs, repeatedDomains(m))
		}
	})
	for _, err := range errs {
		if err != nil {
			found = append(found, fmt.Sprintf("%s %s: %s", r.ProtoReflect().Descriptor().Name(), r.GetName(), err))
		}
	}
	return found
}

// repeatedDomains follows RouteMatcher in https://github.com/envoyproxy/envoy/blob/main/source/common/router/config_impl.cc.
func repeatedDomains(c *routev3.RouteConfiguration) (err error) {
	holders := map[string]string{}
	for _, v := range c.GetVirtualHosts() {
		for _, domain := range v.GetDomains() {
			domain = strings.ToLower(domain)
			if holder, taken := holders[domain]; taken {
				err = errors.Join(err, fmt.Errorf("the virtual hosts %q and %q both have the domain %q", holder, v.GetName(), domain))
			}
			holders[domain] = v.GetName()
		}
	}
	return err
}

// walk visits a message and all messages in it.
func walk(m protoreflect.Message, visit func(proto.Message)) {
	visit(m.Interface())
	m.Range(func(field protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch {
		case field.Message() == nil, field.IsMap() && field.MapValue().Message() == nil:
		case field.IsMap():
			v.Map().Range(func(_ protoreflect.MapKey, v protoreflect.Value) bool {
				walk(v.Message(), visit)
				return true
			})
		case field.IsList():
			for i := range v.List().Len() {
				walk(v.List().Get(i).Message(), visit)
			}
		default:
			walk(v.Message(), visit)
		}
		return true
	})
}
