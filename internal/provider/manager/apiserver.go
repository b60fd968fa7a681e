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

package manager

import (
	"context"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/go-logr/logr"
	"golang.org/x/time/rate"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"
)

const (
	// reconnectInterval is how often the provider tries to reach an API server that is down.
	reconnectInterval = time.Second
	// reminderInterval is how often the provider logs that it waits for the API server or a permission.
	reminderInterval = 30 * time.Second
)

type roundTripper func(*http.Request) (*http.Response, error)

// RoundTrip calls the function.
func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// reconnectWatches repeats a watch request until the API server answers it. An informer backs off
// for up to a minute instead, and that cannot be configured. After an outage, the provider would
// not see a revocation for that long.
func reconnectWatches(log logr.Logger) transport.WrapperFunc {
	reminder := &rate.Sometimes{Interval: reminderInterval}
	return func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			for {
				rsp, err := next.RoundTrip(r)
				if !isOutage(rsp, err) || r.URL.Query().Get("watch") != "true" {
					return rsp, err
				}
				wait := reconnectInterval
				if err == nil {
					// Kubernetes sends Retry-After in seconds. Without the header, seconds is 0.
					seconds, _ := strconv.Atoi(rsp.Header.Get("Retry-After"))
					wait, err = max(wait, time.Duration(seconds)*time.Second), errors.Errorf("the response is %s", rsp.Status)
					_ = rsp.Body.Close()
				}
				reminder.Do(func() { log.Info("Waiting for the API server", "error", err.Error()) })
				select {
				case <-r.Context().Done():
					return nil, err
				case <-time.After(wait):
				}
			}
		})
	}
}

// isOutage reports whether the API server is unreachable or overloaded. A load balancer answers in its place with 502 to 504.
func isOutage(rsp *http.Response, err error) bool {
	if err != nil {
		return errors.As(err, new(*net.OpError))
	}
	return slices.Contains([]int{http.StatusTooManyRequests, http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout}, rsp.StatusCode)
}

// restartIfOutage turns an error of the start into a RestartError if the API server failed again
// after awaitAPIServer.
func restartIfOutage(err error) error {
	if request := new(url.Error); !errors.As(err, &request) && !kerrors.IsServiceUnavailable(err) && !kerrors.IsInternalError(err) &&
		!kerrors.IsTimeout(err) && !kerrors.IsTooManyRequests(err) {
		return err
	}
	// If the failure lasts, the restarts must not become a busy loop.
	time.Sleep(reconnectInterval)
	return RestartError{err}
}

// awaitAPIServer waits until the API server answers and has granted the provider its permissions.
// Meanwhile the provider is alive but not ready. If it exited instead, the kubelet would restart
// it with a back-off of up to five minutes.
func awaitAPIServer(ctx context.Context, cfg *rest.Config, o Options) error {
	if address := o.HealthProbeBindAddress; address != "" && address != "0" {
		listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", address)
		if err != nil {
			return errors.Wrap(err, "cannot serve the probes; choose another --health-probe-bind-address")
		}
		// The manager needs the address next. Closing the server is not enough if it has not
		// begun to serve.
		defer listener.Close()
		probes := &http.Server{Handler: http.HandlerFunc(aliveButNotReady), ReadHeaderTimeout: time.Minute}
		defer probes.Close() //nolint:errcheck // Nothing is lost with a probe.
		go func() { _ = probes.Serve(listener) }()
	}
	return awaitPermissions(ctx, cfg, o.Logger)
}

func aliveButNotReady(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path != "/healthz" {
		http.Error(w, "waiting for the API server", http.StatusServiceUnavailable)
	}
}
