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
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/model/value"
	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/storage"
	"github.com/prometheus/prometheus/util/annotations"
)

// samples are the values of one scrape of all targets.
type samples map[*promql.Series]float64

// A store keeps series in memory, in place of Prometheus's database.
type store struct {
	byLabels map[string]*promql.Series
	byName   map[string][]*promql.Series
	last     samples
}

func newStore() *store {
	return &store{byLabels: map[string]*promql.Series{}, byName: map[string][]*promql.Series{}}
}

// parse reads the targets' answers. All targets belong to one job, as when pods are found by an annotation.
func (s *store) parse(scrapes map[string]string) (samples, error) {
	out := samples{}
	for instance, text := range scrapes {
		p := expfmt.NewTextParser(model.LegacyValidation)
		families, err := p.TextToMetricFamilies(strings.NewReader(text))
		if err != nil {
			return nil, fmt.Errorf("cannot parse the metrics of %s: %w", instance, err)
		}
		vector, err := expfmt.ExtractSamples(&expfmt.DecodeOptions{}, slices.Collect(maps.Values(families))...)
		if err != nil {
			return nil, fmt.Errorf("cannot read the samples of %s: %w", instance, err)
		}
		for _, sample := range vector {
			b := labels.NewBuilder(labels.FromStrings(model.InstanceLabel, instance, model.JobLabel, "pods"))
			for name, v := range sample.Metric {
				b.Set(string(name), string(v))
			}
			out[s.series(b.Labels())] = float64(sample.Value)
		}
	}
	return out, nil
}

func (s *store) series(l labels.Labels) *promql.Series {
	series, ok := s.byLabels[l.String()]
	if !ok {
		series = &promql.Series{Metric: l}
		name := l.Get(model.MetricNameLabel)
		s.byLabels[l.String()], s.byName[name] = series, append(s.byName[name], series)
	}
	return series
}

// add stores a scrape. Like Prometheus, it marks a series that has vanished as stale, which ends it at once.
func (s *store) add(scraped samples, at time.Time) {
	for series, v := range scraped {
		series.Floats = append(series.Floats, promql.FPoint{T: at.UnixMilli(), F: v})
	}
	for series := range s.last {
		if _, ok := scraped[series]; !ok {
			series.Floats = append(series.Floats, promql.FPoint{T: at.UnixMilli(), F: math.Float64frombits(value.StaleNaN)})
		}
	}
	s.last = scraped
}

// Querier implements storage.Queryable. The engine skips the samples outside a query's range by itself.
func (s *store) Querier(_, _ int64) (storage.Querier, error) {
	return &storage.MockQuerier{SelectMockFunction: func(_ bool, _ *storage.SelectHints, matchers ...*labels.Matcher) storage.SeriesSet {
		found := &seriesSet{}
		for _, series := range s.byName[nameIn(matchers)] {
			if !slices.ContainsFunc(matchers, func(m *labels.Matcher) bool { return !m.Matches(series.Metric.Get(m.Name)) }) {
				found.rest = append(found.rest, series)
			}
		}
		return found
	}}, nil
}

// A seriesSet implements storage.SeriesSet.
type seriesSet struct {
	current *promql.Series
	rest    []*promql.Series
}

func (s *seriesSet) Next() bool {
	if len(s.rest) == 0 {
		return false
	}
	s.current, s.rest = s.rest[0], s.rest[1:]
	return true
}

func (s *seriesSet) At() storage.Series              { return promql.NewStorageSeries(*s.current) }
func (*seriesSet) Err() error                        { return nil }
func (*seriesSet) Warnings() annotations.Annotations { return nil }
