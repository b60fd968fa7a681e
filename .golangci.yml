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
    # Imports go down only:
    #   cmd -> sandbox -> controller -> metrics -> connection, observation, emulator -> gateway, apis, ownerindex
    #   cmd -> function -> apis
    depguard:
      rules:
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
        gateway-is-the-ground-floor:
          list-mode: lax
          files: ["**/internal/gateway/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform
              desc: the gateway client imports nothing of ours
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/internal/gateway
        apis-are-types:
          list-mode: lax
          files: ["**/apis/**"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform
              desc: apis holds what a user writes, and imports nothing of ours
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
        grant-is-pure:
          list-mode: lax
          files: ["**/internal/domain/grant/**"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform
              desc: the function and the provider share it, so it imports nothing of ours
        ownerindex-is-below:
          list-mode: lax
          files: ["**/internal/domain/ownerindex/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal
              desc: imports go down only
            - pkg: github.com/crossplane-contrib/provider-apiplatform/cmd
              desc: imports go down only
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/internal/gateway
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex
        connection-and-cache-are-below-controllers:
          list-mode: lax
          files: ["**/internal/connection/**", "**/internal/connection/gatewaycache/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/metrics
              desc: who is to be told is handed in, and what counts stands above
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/controller
              desc: imports go down only
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/reconciler
              desc: imports go down only
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/sandbox
              desc: imports go down only
            - pkg: github.com/crossplane-contrib/provider-apiplatform/cmd
              desc: imports go down only
        metrics-are-below-controllers:
          list-mode: lax
          files: ["**/internal/metrics/**", "**/internal/reconciler/products/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/controller
              desc: imports go down only
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/reconciler
              desc: imports go down only
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/sandbox
              desc: imports go down only
            - pkg: github.com/crossplane-contrib/provider-apiplatform/cmd
              desc: imports go down only
        emulator-is-a-gateway:
          list-mode: lax
          files: ["**/internal/emulator/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform
              desc: the emulator shares nothing with the client it judges, or it would agree with its mistakes
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/internal/emulator
        controllers-are-below-the-sandbox:
          list-mode: lax
          files: ["**/internal/controller/**", "**/internal/provider/manager/**", "**/internal/reconciler/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/sandbox
              desc: imports go down only
            - pkg: github.com/crossplane-contrib/provider-apiplatform/cmd
              desc: imports go down only
        the-function-knows-the-apis-alone:
          list-mode: lax
          files: ["**/internal/function/**", "**/cmd/function-apiplatform/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform
              desc: the function sees what users see, and shares nothing with the provider but the types and pure rules
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/apis
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell
            - github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal
            - github.com/crossplane-contrib/provider-apiplatform/internal/function
            - github.com/crossplane-contrib/provider-apiplatform/internal/buildinfo
            - github.com/crossplane-contrib/provider-apiplatform/test/framework/release
        nothing-imports-the-function:
          list-mode: lax
          files: [$all, "!**/internal/function/**", "!**/cmd/function-apiplatform/**", "!**/internal/cli/diff/function.go", "!**/test/life/agree_test.go"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/function
              desc: the function is a program of its own, which only diff calls as Crossplane does
        nothing-imports-the-plugin:
          list-mode: lax
          files: [$all, "!**/internal/cli/**", "!**/cmd/kubectl-apiplatform/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/cli
              desc: the plugin is a program of its own
        the-plugin-has-no-controllers:
          list-mode: lax
          files: ["**/internal/cli/**", "**/cmd/kubectl-apiplatform/**", "!**/internal/cli/diff/*.go", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/controller
              desc: only diff runs controllers; other shared code belongs in internal/domain/translate
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/reconciler
              desc: only diff runs controllers; other shared code belongs in internal/domain/translate
        the-plugin-needs-no-emulator:
          list-mode: lax
          files: ["**/internal/cli/**", "**/cmd/kubectl-apiplatform/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/emulator
              desc: only the sandbox and tests use the emulator
        protocol-buffers-stay-at-the-door:
          list-mode: lax
          files: ["**/internal/function/**", "!**/internal/function/function.go", "!**/internal/function/lookup.go", "!$test"]
          deny:
            - pkg: google.golang.org/protobuf
              desc: only function.go and lookup.go use protocol buffers
            - pkg: github.com/crossplane/function-sdk-go
              desc: only function.go and lookup.go use protocol buffers
        the-product-needs-no-emulator:
          list-mode: lax
          files:
            - "**/apis/**"
            - "**/cmd/function-apiplatform/**"
            - "**/cmd/provider/**"
            - "**/internal/connection/**"
            - "**/internal/controller/**"
            - "**/internal/function/**"
            - "**/internal/provider/manager/**"
            - "**/internal/metrics/**"
            - "**/internal/connection/gatewaycache/**"
            - "**/internal/domain/ownerindex/**"
            - "**/internal/reconciler/products/**"
            - "**/internal/provider/**"
            - "**/internal/reconciler/**"
            - "!$test"
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/emulator
              desc: only the sandbox and tests use the emulator
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/sandbox
              desc: the provider does not contain a control plane
            - pkg: github.com/crossplane-contrib/provider-apiplatform/test
              desc: tests are imported by nothing
        the-control-plane-stands-alone:
          list-mode: lax
          files: ["**/internal/sandbox/binaries/**", "**/internal/sandbox/controlplane/**", "**/internal/sandbox/process/**"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform
              desc: tests of every floor use the control plane, so it stands on none of them
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/binaries
            - github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process
        only-tests-import-tests:
          list-mode: lax
          files: [$all, "!$test", "!**/test/**"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/test
              desc: it is there to test with
        nothing-imports-commands:
          list-mode: lax
          files: ["**/internal/**"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/cmd
              desc: imports go down only
        only-the-catalogue-imports-kinds:
          list-mode: lax
          files: ["**/internal/**", "!**/internal/controller/*.go", "!**/internal/controller/subscription/**", "!**/internal/provider/manager/*.go", "!**/internal/cli/diff/*.go", "!$test"]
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
        the-manager-is-above-controllers:
          list-mode: lax
          files: ["**/internal/**", "!**/internal/provider/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager
              desc: imports go down only
        shims-are-below-scheduling:
          list-mode: lax
          files: ["**/internal/reconciler/shims/**", "!$test"]
          deny:
            - pkg: github.com/crossplane-contrib/provider-apiplatform/internal
              desc: a shim is about crossplane-runtime, and knows no gateway and no scheduling
          allow:
            - github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
