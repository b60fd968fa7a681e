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

package crossplane

import (
	"context"
	"net"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
)

// run the first container of a Deployment's pod, which is that of the package.
func (k *kubelet) run(ctx context.Context, d *appsv1.Deployment, p *pod) (*process.Process, error) {
	spec := d.Spec.Template.Spec
	container := spec.Containers[0]
	i, err := k.c.pull(ctx, container.Image)
	if err != nil {
		return nil, err
	}
	kubeconfig, err := k.c.kubeconfig(ctx, d.Namespace, spec.ServiceAccountName)
	if err != nil {
		return nil, err
	}
	mounts, err := k.mount(ctx, d, container)
	if err != nil {
		return nil, err
	}
	command := append(slices.Clone(container.Command), container.Args...)
	if len(container.Command) == 0 {
		command = append(slices.Clone(i.entrypoint), container.Args...)
		if len(container.Args) == 0 {
			command = append(command, i.cmd...)
		}
	}
	if len(command) == 0 {
		return nil, errors.Errorf("the image %s has no entrypoint or command", container.Image)
	}
	env := append(slices.Clone(i.env), environment(d, container, mounts)...)
	env = append(env, "KUBECONFIG="+kubeconfig)

	ports, listen, err := p.listen(ctx)
	if err != nil {
		return nil, err
	}
	k.mu.Lock()
	p.ports = ports
	k.mu.Unlock()

	return process.Start(ctx, process.Options{
		Name:    d.Name,
		Path:    filepath.Join(i.root, command[0]),
		Args:    k.arguments(p, command[1:]),
		Env:     append(env, listen...),
		Dir:     i.root,
		LogPath: p.log,
	})
}

// arguments drops the bind-address flags, which would override the environment from listen,
// and adds providerArgs for this project's provider. A function gets its address as a flag,
// since not every function reads it from the environment.
func (k *kubelet) arguments(p *pod, args []string) []string {
	args = slices.DeleteFunc(args, func(arg string) bool { return strings.Contains(arg, "-bind-address=") })
	if strings.HasSuffix(p.labels[labelProvider], "provider-apiplatform") {
		return slices.Concat(k.providerArgs, args)
	}
	if address := p.ports[portGRPC]; address != "" {
		return append(args, "--address="+address)
	}
	return args
}

// listen picks free ports and returns the environment that configures them. The default ports
// would collide on a shared host.
func (p *pod) listen(ctx context.Context) (ports map[string]string, env []string, err error) {
	var free [2]string
	for i := range free {
		port, err := controlplane.FreePort(ctx)
		if err != nil {
			return nil, nil, err
		}
		free[i] = net.JoinHostPort("127.0.0.1", strconv.Itoa(port))
	}
	main, metrics := free[0], free[1]
	if p.labels[labelFunction] != "" {
		p.probe = func(ctx context.Context) error {
			dialer := net.Dialer{Timeout: time.Second}
			conn, err := dialer.DialContext(ctx, "tcp", main)
			if err != nil {
				return err
			}
			return conn.Close()
		}
		return map[string]string{portGRPC: main}, []string{"METRICS_BIND_ADDRESS=" + metrics}, nil
	}
	p.probe = func(ctx context.Context) error { return probe(ctx, "http://"+main+"/readyz") }
	return nil, []string{"HEALTH_PROBE_BIND_ADDRESS=" + main, "METRICS_BIND_ADDRESS=" + metrics}, nil
}

// mount writes a container's Secret volumes to disk, and returns the local folder for each
// mount path.
func (k *kubelet) mount(ctx context.Context, d *appsv1.Deployment, container corev1.Container) (map[string]string, error) {
	mounts := map[string]string{}
	for _, m := range container.VolumeMounts {
		for _, v := range d.Spec.Template.Spec.Volumes {
			if v.Name != m.Name || v.Secret == nil {
				continue
			}
			dir := k.c.path("volumes", d.Name, v.Name)
			if err := k.c.writeSecret(ctx, d.Namespace, v.Secret.SecretName, dir); err != nil {
				return nil, err
			}
			mounts[m.MountPath] = dir
		}
	}
	return mounts, nil
}

// environment resolves a container's variables, and replaces mount paths with local folders.
func environment(d *appsv1.Deployment, container corev1.Container, mounts map[string]string) []string {
	values := map[string]string{}
	env := make([]string, 0, len(container.Env))
	for _, e := range container.Env {
		value := e.Value
		for name, before := range values {
			value = strings.ReplaceAll(value, "$("+name+")", before)
		}
		if e.ValueFrom != nil && e.ValueFrom.FieldRef != nil {
			value = field(d, e.ValueFrom.FieldRef.FieldPath)
		}
		if dir, ok := mounts[value]; ok {
			value = dir
		}
		values[e.Name] = value
		env = append(env, e.Name+"="+value)
	}
	return env
}

// field resolves a downward API field path.
func field(d *appsv1.Deployment, path string) string {
	if label, ok := strings.CutPrefix(path, "metadata.labels['"); ok {
		return d.Spec.Template.Labels[strings.TrimSuffix(label, "']")]
	}
	switch path {
	case "metadata.namespace":
		return d.Namespace
	case "metadata.name":
		return d.Name
	case "spec.serviceAccountName":
		return d.Spec.Template.Spec.ServiceAccountName
	}
	return ""
}
