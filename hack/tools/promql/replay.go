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
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/rulefmt"
	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/template"
)

// interval is the simulated time between two scrapes. The rules are evaluated after each.
const interval = 30 * time.Second

// A phase is a time in which each target gives the same answer at every scrape.
type phase struct {
	Duration time.Duration `json:"duration"`
	// Scrapes have the text of /metrics, by instance. A target that is left out is down.
	Scrapes map[string]string `json:"scrapes"`
}

type outcome struct {
	// Firing are the alerts that fire at the end of the phase, and Fired those that fire at any time in it.
	Firing []string `json:"firing"`
	Fired  []string `json:"fired"`
	// Descriptions of the alerts that fire at the end, by name.
	Descriptions map[string]string `json:"descriptions"`
	// Labels of each alert that fires at the end, as Alertmanager gets them.
	Labels []map[string]string `json:"labels"`
	// Values of each expression at the end.
	Values [][]float64 `json:"values"`
}

// An alert does for a rule what Prometheus's package rules does. That package imports the clients of
// several clouds, which take long to build.
type alert struct {
	rulefmt.Rule

	// activeSince has the series of the last result, by their labels.
	activeSince map[string]time.Time
}

// update takes the result of the rule's expression, and returns the series that fire.
func (a *alert) update(result promql.Vector, now time.Time) (firing promql.Vector) {
	active := map[string]time.Time{}
	for _, s := range result {
		since, ok := a.activeSince[s.Metric.String()]
		if !ok {
			since = now
		}
		active[s.Metric.String()] = since
		if now.Sub(since) >= time.Duration(a.For) {
			firing = append(firing, s)
		}
	}
	a.activeSince = active
	return firing
}

func (a *alert) labelsOf(ctx context.Context, s promql.Sample) (map[string]string, error) {
	all := s.Metric.Map()
	delete(all, model.MetricNameLabel)
	for name, text := range a.Labels {
		var err error
		if all[name], err = a.expand(ctx, text, s); err != nil {
			return nil, err
		}
	}
	all[model.AlertNameLabel] = a.Alert
	return all, nil
}

func (a *alert) expand(ctx context.Context, text string, s promql.Sample) (string, error) {
	text = "{{$labels := .Labels}}{{$value := .Value}}" + text
	data := template.AlertTemplateData(s.Metric.Map(), nil, "", s)
	return template.NewTemplateExpander(ctx, text, a.Alert, data, model.Time(s.T), nil, nil, nil).Expand()
}

// A server is a Prometheus with a simulated clock.
type server struct {
	engine *promql.Engine
	store  *store
	alerts []*alert
	now    time.Time
}

// replay plays the phases one after the other. The clock starts at the present, because some metrics are times.
func replay(ctx context.Context, rules []rulefmt.Rule, expressions []string, phases []phase) ([]outcome, error) {
	s := &server{
		engine: promql.NewEngine(promql.EngineOpts{MaxSamples: 50_000_000, Timeout: time.Minute}),
		store:  newStore(),
		now:    time.Now().Truncate(interval),
	}
	for _, r := range rules {
		if r.Alert == "" || r.KeepFiringFor != 0 {
			return nil, fmt.Errorf("cannot evaluate %s%s: recording rules and keep_firing_for are not implemented", r.Alert, r.Record)
		}
		s.alerts = append(s.alerts, &alert{Rule: r})
	}
	var outcomes []outcome
	for i, p := range phases {
		o, err := s.play(ctx, p, expressions)
		if err != nil {
			return nil, fmt.Errorf("phase %d: %w", i, err)
		}
		outcomes = append(outcomes, o)
	}
	return outcomes, nil
}

func (s *server) play(ctx context.Context, p phase, expressions []string) (outcome, error) {
	samples, err := s.store.parse(p.Scrapes)
	if err != nil {
		return outcome{}, err
	}
	o, fired := outcome{}, map[string]bool{}
	for end := s.now.Add(p.Duration); s.now.Before(end); {
		s.now = s.now.Add(interval)
		s.store.add(samples, s.now)
		if o, err = s.evaluate(ctx); err != nil {
			return outcome{}, err
		}
		for name := range o.Descriptions {
			fired[name] = true
		}
	}
	o.Firing, o.Fired = slices.Sorted(maps.Keys(o.Descriptions)), slices.Sorted(maps.Keys(fired))
	for _, e := range expressions {
		result, err := s.query(ctx, e)
		if err != nil {
			return outcome{}, err
		}
		var values []float64
		for _, sample := range result {
			values = append(values, sample.F)
		}
		o.Values = append(o.Values, values)
	}
	return o, nil
}

// evaluate returns the descriptions and labels of the alerts that fire.
func (s *server) evaluate(ctx context.Context) (outcome, error) {
	o := outcome{Descriptions: map[string]string{}}
	for _, a := range s.alerts {
		result, err := s.query(ctx, a.Expr)
		if err != nil {
			return o, err
		}
		firing := a.update(result, s.now)
		if len(firing) == 0 {
			continue
		}
		if o.Descriptions[a.Alert], err = a.expand(ctx, a.Annotations["description"], firing[0]); err != nil {
			return o, err
		}
		for _, sample := range firing {
			labels, err := a.labelsOf(ctx, sample)
			if err != nil {
				return o, err
			}
			o.Labels = append(o.Labels, labels)
		}
	}
	return o, nil
}

func (s *server) query(ctx context.Context, expr string) (promql.Vector, error) {
	q, err := s.engine.NewInstantQuery(ctx, s.store, nil, expr, s.now)
	if err != nil {
		return nil, fmt.Errorf("cannot parse %s: %w", expr, err)
	}
	defer q.Close()
	result, err := q.Exec(ctx).Vector()
	if err != nil {
		return nil, fmt.Errorf("cannot evaluate %s: %w", expr, err)
	}
	return result, nil
}
