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

package provider

import (
	"io"

	"github.com/go-logr/logr"
	"github.com/go-logr/zapr"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	ctrlzap "sigs.k8s.io/controller-runtime/pkg/log/zap"
)

// newLogger returns controller-runtime's logger, but without its sampling. That keeps only 100 lines a second with
// the same message, and would drop most revocations of a burst.
//
// https://github.com/kubernetes-sigs/controller-runtime/blob/main/pkg/log/zap/zap.go
func newLogger(to io.Writer, debug bool) logr.Logger {
	if debug {
		return ctrlzap.New(ctrlzap.UseDevMode(true), ctrlzap.WriteTo(to))
	}
	config := zap.NewProductionEncoderConfig()
	config.EncodeTime = zapcore.RFC3339TimeEncoder
	core := zapcore.NewCore(&ctrlzap.KubeAwareEncoder{Encoder: zapcore.NewJSONEncoder(config)}, zapcore.AddSync(to), zap.InfoLevel)
	return zapr.NewLogger(zap.New(core, zap.AddStacktrace(zap.ErrorLevel)))
}
