version: "2"

run:
  timeout: 30m

formatters:
  enable:
    - gofmt
    - goimports
  settings:
    goimports:
      local-prefixes:
        - github.com/crossplane-contrib/provider-apiplatform
  exclusions:
    generated: lax

linters:
  default: none
  enable:
    - bodyclose
    - contextcheck
    - copyloopvar
    - depguard
    - errcheck
    - errorlint
    - exhaustive
    - gocyclo
    - gosec
    - govet
    - ineffassign
    - misspell
    - nilerr
    - noctx
    - nolintlint
    - revive
    - staticcheck
    - unconvert
    - unparam
    - unused
    - usestdlibvars
    - wastedassign
  exclusions:
    generated: lax
    rules:
      # A test's passwords are made up, its files are its own, and what it runs
      # and asks for is what it was written to run and to ask for.
      - path: _test\.go$
        linters: [gosec]
        text: "^G(101|107|204|304|306|402|404|703):"
      # A test tells a story from beginning to end, and its context is
      # t.Context(), which contextcheck does not know.
      # A helper's parameter says what it is about, also while all tests say the
      # same.
      - path: _test\.go$
        linters: [contextcheck, gocyclo, unparam]
  settings:
    errcheck:
      # Nothing can be done about these where they are called without a look at
      # the result: what was to be read has been read, and nobody reads what
      # could not be written to a terminal. Files are not among them.
      exclude-functions:
        - (io.Closer).Close
        - (io.ReadCloser).Close
        - (net.Listener).Close
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
    exhaustive:
      default-signifies-exhaustive: true
    gocyclo:
      # A judgement is one long list of cases, and easier to read as one.
      min-complexity: 30
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      enable-all-rules: false
      rules:
        - name: blank-imports
        - name: bool-literal-in-expr
        - name: context-as-argument
        - name: context-keys-type
        - name: defer
        - name: dot-imports
        - name: early-return
        - name: empty-block
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: errorf
        - name: exported
        - name: import-shadowing
          disabled: true
        - name: increment-decrement
        - name: indent-error-flow
        - name: package-comments
        - name: range
        - name: receiver-naming
        - name: redefines-builtin-id
        - name: superfluous-else
        - name: time-naming
        - name: unexported-return
        - name: unreachable-code
        - name: unused-parameter
        - name: var-declaration
        - name: var-naming
        - name: waitgroup-by-value
    staticcheck:
      # golangci-lint's own selection, without the advice to apply De Morgan's law:
      # a condition is written the way it is said.
      checks: [all, -ST1000, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022, -QF1001]
    depguard:
      rules:
        # The layers, from the bottom up. Each folder of internal/ has one list of the project's
        # packages that it may import. Tests may import more.
        apis:
          list-mode: lax
          files: ["**/apis/**"]
          deny: &other-layers
            - pkg: github.com/crossplane-contrib/provider-apiplatform
              desc: a layer imports only the packages on its list in .golangci.yml; see docs/architecture.md
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
        gateway:
          list-mode: lax
          files: ["**/internal/gateway/**", "!$test"]
          deny: *other-layers
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/internal/gateway
        domain:
          list-mode: lax
          files: ["**/internal/domain/**", "!$test"]
          deny: *other-layers
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
            - github.com/crossplane-contrib/provider-apiplatform/internal/gateway
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain
        connection:
          list-mode: lax
          files: ["**/internal/connection/**", "!$test"]
          deny: *other-layers
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
            - github.com/crossplane-contrib/provider-apiplatform/internal/gateway
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain
            - github.com/crossplane-contrib/provider-apiplatform/internal/connection
        metrics:
          list-mode: lax
          files: ["**/internal/metrics/**", "!$test"]
          deny: *other-layers
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
            - github.com/crossplane-contrib/provider-apiplatform/internal/gateway
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain
            - github.com/crossplane-contrib/provider-apiplatform/internal/connection
            - github.com/crossplane-contrib/provider-apiplatform/internal/metrics
        reconciler:
          list-mode: lax
          files: ["**/internal/reconciler/**", "!$test"]
          deny: *other-layers
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
            - github.com/crossplane-contrib/provider-apiplatform/internal/gateway
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain
            - github.com/crossplane-contrib/provider-apiplatform/internal/connection
            - github.com/crossplane-contrib/provider-apiplatform/internal/metrics
            - github.com/crossplane-contrib/provider-apiplatform/internal/reconciler
        controller:
          list-mode: lax
          files: ["**/internal/controller/**", "!$test"]
          deny: *other-layers
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
            - github.com/crossplane-contrib/provider-apiplatform/internal/gateway
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain
            - github.com/crossplane-contrib/provider-apiplatform/internal/connection
            - github.com/crossplane-contrib/provider-apiplatform/internal/metrics
            - github.com/crossplane-contrib/provider-apiplatform/internal/reconciler
            - github.com/crossplane-contrib/provider-apiplatform/internal/controller
        provider:
          list-mode: lax
          files: ["**/internal/provider/**", "**/cmd/provider/**", "!$test"]
          deny: *other-layers
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
            - github.com/crossplane-contrib/provider-apiplatform/internal/gateway
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain
            - github.com/crossplane-contrib/provider-apiplatform/internal/connection
            - github.com/crossplane-contrib/provider-apiplatform/internal/metrics
            - github.com/crossplane-contrib/provider-apiplatform/internal/reconciler
            - github.com/crossplane-contrib/provider-apiplatform/internal/controller
            - github.com/crossplane-contrib/provider-apiplatform/internal/provider
            - github.com/crossplane-contrib/provider-apiplatform/internal/buildinfo
            - github.com/crossplane-contrib/provider-apiplatform/package
        function:
          list-mode: lax
          files: ["**/internal/function/**", "**/cmd/function-apiplatform/**", "!$test"]
          deny: *other-layers
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain
            - github.com/crossplane-contrib/provider-apiplatform/internal/function
            - github.com/crossplane-contrib/provider-apiplatform/internal/buildinfo
        # doctor asks reconciler/selfservice which accesses the provider vetoes.
        cli:
          list-mode: lax
          files: ["**/internal/cli/**", "**/cmd/kubectl-apiplatform/**", "!**/internal/cli/diff/**", "!$test"]
          deny: *other-layers
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
            - github.com/crossplane-contrib/provider-apiplatform/internal/gateway
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain
            - github.com/crossplane-contrib/provider-apiplatform/internal/connection
            - github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice
            - github.com/crossplane-contrib/provider-apiplatform/internal/cli
            - github.com/crossplane-contrib/provider-apiplatform/internal/buildinfo
            - github.com/crossplane-contrib/provider-apiplatform/package
        # diff runs the controllers and the function, so that its preview cannot differ from them.
        cli-diff:
          list-mode: lax
          files: ["**/internal/cli/diff/**", "!$test"]
          deny: *other-layers
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
            - github.com/crossplane-contrib/provider-apiplatform/internal/gateway
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain
            - github.com/crossplane-contrib/provider-apiplatform/internal/connection
            - github.com/crossplane-contrib/provider-apiplatform/internal/metrics
            - github.com/crossplane-contrib/provider-apiplatform/internal/reconciler
            - github.com/crossplane-contrib/provider-apiplatform/internal/controller
            - github.com/crossplane-contrib/provider-apiplatform/internal/function
            - github.com/crossplane-contrib/provider-apiplatform/internal/cli
            - github.com/crossplane-contrib/provider-apiplatform/package
        # An emulator that shared code with the client would agree with the client's mistakes.
        emulator:
          list-mode: lax
          files: ["**/internal/emulator/**", "!$test"]
          deny: *other-layers
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/internal/emulator
        sandbox:
          list-mode: lax
          files: ["**/internal/sandbox/**", "!$test"]
          deny: *other-layers
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
            - github.com/crossplane-contrib/provider-apiplatform/internal/gateway
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain
            - github.com/crossplane-contrib/provider-apiplatform/internal/emulator
            - github.com/crossplane-contrib/provider-apiplatform/internal/sandbox
            - github.com/crossplane-contrib/provider-apiplatform/examples
            - github.com/crossplane-contrib/provider-apiplatform/package
        # This rule also covers a new folder, until that folder has a list.
        buildinfo:
          list-mode: lax
          files: ["**/internal/**", "!**/internal/{gateway,domain,connection,metrics,reconciler,controller,provider,function,cli,emulator,sandbox}/**"]
          deny: *other-layers

        # Rules within a layer.
        only-the-catalogue-imports-kinds:
          list-mode: lax
          files: ["**/internal/controller/**", "!**/internal/controller/*.go", "!**/internal/controller/subscription/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/controller
              desc: a kind never imports another kind; what two of them need belongs in internal/reconciler
        subscription-imports-only-its-own-parts:
          list-mode: lax
          files: ["**/internal/controller/subscription/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/controller
              desc: a kind never imports another kind
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/
        subscription-has-one-writer:
          list-mode: lax
          files: ["**/internal/controller/subscription/**", "!**/internal/controller/subscription/kubestore/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist
              desc: package kubestore knows the order of the writes
        shims-are-below-scheduling:
          list-mode: lax
          files: ["**/internal/reconciler/shims/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal
              desc: a shim is about crossplane-runtime, and knows no gateway and no scheduling
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist
        protocol-buffers-stay-at-the-door:
          list-mode: lax
          files: ["**/internal/function/**", "!**/internal/function/function.go", "!**/internal/function/lookup.go", "!$test"]
          deny:
            - pkg: google.golang.org/protobuf
              desc: only function.go and lookup.go use protocol buffers
            - pkg: github.com/crossplane/function-sdk-go
              desc: only function.go and lookup.go use protocol buffers
        the-control-plane-stands-alone:
          list-mode: lax
          files: ["**/internal/sandbox/binaries/**", "**/internal/sandbox/controlplane/**", "**/internal/sandbox/process/**"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform
              desc: the tests of every layer use the control plane, so it imports no layer
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/binaries
            - github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process
        binaries-compile-quickly:
          list-mode: strict
          files: ["**/internal/sandbox/binaries/**", "**/hack/binaries/**", "!$test"]
          allow:
            - $gostd
            - github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/binaries

        # Libraries.
        everywhere:
          list-mode: lax
          files: [$all]
          deny:
            - pkg: github.com/pkg/errors
              desc: use crossplane-runtime's errors, or the standard library's where Kubernetes is out of bounds
            - pkg: io/ioutil
              desc: deprecated
        gateway-knows-no-kubernetes:
          list-mode: lax
          files: ["**/internal/gateway/**"]
          deny:
            - pkg: k8s.io
              desc: the gateway client knows no Kubernetes
            - pkg: sigs.k8s.io
              desc: the gateway client knows no Kubernetes
            - pkg: github.com/crossplane/
              desc: the gateway client knows no Crossplane
        domain-does-no-io:
          list-mode: lax
          files: ["**/internal/domain/**", "!$test"]
          deny:
            - pkg: os
              desc: domain only decides; its callers read and write
            - pkg: k8s.io/client-go
              desc: domain only decides; its callers read and write
            - pkg: sigs.k8s.io/controller-runtime
              desc: domain only decides; its callers read and write
        only-tests-import-tests:
          list-mode: lax
          files: [$all, "!$test", "!**/test/**"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/test
              desc: it is there to test with

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
