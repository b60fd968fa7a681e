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

// The command pod is the program that the cluster test runs in its own Pods.
//
//	pod gateway     serves the emulator's management API on port 9090, and its router on port 8080
//	pod kill NAME   sends SIGKILL to the provider in the Pod NAME; it needs the node's PID namespace
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func main() {
	var err error
	switch args := os.Args[1:]; {
	case len(args) == 1 && args[0] == "gateway":
		err = serveGateway()
	case len(args) == 2 && args[0] == "kill":
		err = kill(args[1])
	default:
		err = errors.New("usage: pod gateway | pod kill NAME")
	}
	if err != nil {
		log.Fatal(err)
	}
}

func serveGateway() error {
	gateway := emulator.New(emulator.Options{
		Generation: emulator.InPlace,
		Version:    emulator.Version2026100,
		// The test measures the provider's delay, not the router's.
		RouterPoll: 100 * time.Millisecond,
		Users:      []emulator.User{{Name: "admin", Password: "admin", Roles: []emulator.Role{emulator.RoleAdmin}}},
	})
	if _, err := gateway.Serve(context.Background(), emulator.Listen{Address: ":9090"}); err != nil {
		return err
	}
	router := &http.Server{Addr: ":8080", Handler: gateway.Router(), ReadHeaderTimeout: time.Minute}
	return router.ListenAndServe()
}

// kill is a crash. Deleting the Pod is not, because the provider then releases its Lease.
func kill(pod string) error {
	files, err := filepath.Glob("/proc/[0-9]*/environ")
	if err != nil {
		return err
	}
	for _, file := range files {
		// A process that has ended, or that we may not read, is not the provider.
		env, err := os.ReadFile(file) //nolint:gosec // A file in /proc.
		if err != nil || !slices.Contains(strings.Split(string(env), "\x00"), "HOSTNAME="+pod) {
			continue
		}
		pid, err := strconv.Atoi(filepath.Base(filepath.Dir(file)))
		if err != nil {
			return err
		}
		return syscall.Kill(pid, syscall.SIGKILL)
	}
	return fmt.Errorf("no process on this node belongs to the Pod %s", pod)
}
