# Everything a contributor runs. `make help` lists it.

# The options stand here, because the make of macOS (3.81) ignores .SHELLFLAGS.
SHELL := /usr/bin/env bash -euo pipefail
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory
# Each target uses all cores already, and some tests depend on timing.
.NOTPARALLEL:

VERSION ?= $(shell git describe --tags --always --dirty 2>/dev/null || echo devel)
LDFLAGS := -s -w -X main.version=$(VERSION)
# The compiler is faster when it collects less garbage.
# Nothing here may change how packages are compiled, so that the demo, the tests and a bare go command share Go's build cache.
GOBUILD := GOGC=400 hack/gobuild.sh -ldflags '$(LDFLAGS)'
TOOL    := hack/tools/build.sh
ARGS    ?=
CHART   := cluster/charts/provider-apiplatform

# What make generate writes, for git.
GENERATED := ':(glob)apis/**/zz_generated.*' package/crds package/configuration docs/operations.md docs/reference.md docs/reference $(CHART)/files \
  $(addprefix examples/,backup/velero.yaml cluster/rbac.yaml cluster/crossplane/activation.yaml environments/base/references.yaml)

# How long, or with a trailing x how many times, each fuzz target is fed.
FUZZTIME ?= 30s

# How many subscriptions the benchmark creates.
N ?= 1000

# Each line has a release's version and its commit, and the newest release is last.
RELEASES := hack/releases.txt

##@ Try it

.PHONY: demo
demo: bin/sandbox ## Run a subscription through its life on a local API server and an emulated gateway (ARGS='--gateway-url …' for a real one)
	@exec bin/sandbox demo --log-dir _output/sandbox $(ARGS)

.PHONY: sandbox
sandbox: bin/sandbox ## Start the same and keep it running until Ctrl-C (CORE=1 adds Crossplane and self-service)
	@$(if $(CORE),ARCHITECTURES=$$(go env GOARCH) VERSION='$(VERSION)' hack/xpkg.sh build _output/sandbox/packages)
	@exec bin/sandbox sandbox --log-dir _output/sandbox $(if $(CORE),--core) $(ARGS)

.PHONY: run
run: ## Run the provider on this machine, against the cluster of the current kubeconfig
	@command -v kubectl >/dev/null || { echo "make run installs the CRDs with kubectl, which is not here" >&2; exit 1; }
	kubectl apply --server-side --force-conflicts -f package/crds
	go run -ldflags '$(LDFLAGS)' ./cmd/provider --debug $(ARGS)

##@ Build it

.PHONY: tools tools-integration tools-e2e tools-lint
tools: tools-e2e ## Fetch or build the tools that the tests need

tools-integration:
	@for tool in etcd kube-apiserver kube-controller-manager kubectl; do $(TOOL) $$tool >/dev/null; done

tools-e2e: tools-integration
	@for tool in promql gitops openai crane xpkg helm cosign crossplane-core crossplane-cli function-patch-and-transform; do $(TOOL) $$tool >/dev/null; done

tools-lint:
	@for tool in actionlint golangci-lint; do $(TOOL) $$tool >/dev/null; done

.PHONY: build
build: ## Build the provider, the function, the kubectl plugin and the sandbox into bin/
	@mkdir -p bin
	@$(GOBUILD) -o bin/ ./cmd/...

.PHONY: bin/sandbox
bin/sandbox:
	@[[ -x $@ ]] || echo "building $@ (minutes the first time, while Go compiles the dependencies)"
	@$(GOBUILD) -o $@ ./cmd/sandbox

.PHONY: xpkg
xpkg: ## Build the Crossplane packages and their SBOMs into _output/xpkg, for amd64 and arm64
	@VERSION='$(VERSION)' hack/xpkg.sh build _output/xpkg

.PHONY: xpkg-push
xpkg-push: xpkg ## Build the packages and push them as VERSION=v… to REGISTRY=host/organisation
	@[[ -n "$(REGISTRY)" ]] || { echo "say where to push to: make xpkg-push REGISTRY=registry.example.org/platform VERSION=v0.2.0" >&2; exit 1; }
	@VERSION='$(VERSION)' hack/xpkg.sh push _output/xpkg '$(REGISTRY)'

# A release needs an explicit VERSION: the default from git describe can look like a pre-release.
.PHONY: release
release: ## Publish the packages and the chart as VERSION=vX.Y.Z to REGISTRY=host/owner, and write archives, SBOMs and checksums to _output/release (SIGN_WITH=a cosign key or keyless adds signatures and provenance)
	@VERSION='$(if $(filter file,$(origin VERSION)),,$(VERSION))' hack/release.sh publish _output/release '$(REGISTRY)'

MKDOCS = mkdocs=$$($(TOOL) mkdocs); mermaid=$$($(TOOL) mermaid); MERMAID="$$mermaid" NO_MKDOCS_2_WARNING=1 "$$mkdocs"

.PHONY: docs
docs: ## Build the manual as a site into _output/site, and fail on a broken link or anchor
	@$(MKDOCS) build --strict $(ARGS)

.PHONY: docs-serve
docs-serve: ## Serve the site on 127.0.0.1:8000, and rebuild it after each edit
	@$(MKDOCS) serve --livereload $(ARGS)

.PHONY: generate
generate: ## Generate code, CRDs, XRDs, the reference, the chart's files and the examples' lists of kinds from apis/
	@rm -rf .cache/crds && mkdir -p .cache/crds
	go tool controller-gen object:headerFile=hack/boilerplate.go.txt paths=./apis/...
	go tool controller-gen crd:crdVersions=v1 paths=./apis/... output:crd:artifacts:config=.cache/crds
	go run ./hack/unwrap .cache/crds
	go tool angryjet generate-methodsets --header-file=hack/boilerplate.go.txt ./apis/...
	@# Only now, so that a failure leaves the old ones and a kind that is gone leaves none.
	@mkdir -p package && rm -rf package/crds && mv .cache/crds package/crds
	go run ./hack/configuration
	go run ./hack/kindlists
	go run ./hack/kustomize
	go run ./hack/reference
	go run ./hack/operations
	@# What the chart has of others; Helm reads nothing outside of a chart.
	@rm -rf $(CHART)/files && mkdir -p $(CHART)/files/crds $(CHART)/files/monitoring
	@cp package/crds/*.yaml $(CHART)/files/crds/ && cp cluster/monitoring/* $(CHART)/files/monitoring/

##@ Check it

# Property tests try the same cases in each run; RAPID_SEED=0 tries random ones.
RAPID_SEED ?= 1
# Collecting less garbage makes tests cheaper, and programs link faster without debug information.
# Nothing here may change how packages are compiled, or go test and editors would compile them again.
TESTENV := GOGC=400 RAPID_SEED=$(RAPID_SEED) GOFLAGS='$(shell go env GOFLAGS) -ldflags=-w'
# The linter vets; go test would analyse all dependencies to do it again.
GOTEST  := test -vet=off
# How long one package may take.
TIMEOUT := 45m
RUN      = $(TESTENV) go $(GOTEST) -timeout $(TIMEOUT)
# Go's test cache does not see RAPID_SEED, so another seed turns the cache off.
UNCACHED = $(if $(filter-out 1,$(RAPID_SEED)),-count=1)

# API servers and tools are reached through one package, so a test binary that does not link it,
# even through a library, needs only Go. $(call needing,go|more,PATTERNS) prints the packages of one sort.
CONTROLPLANE := internal/sandbox/controlplane
needing = go list -test -f '{{if eq .Name "main"}}{{.ImportPath}} {{.Deps}}{{end}}' $(2) | \
  awk 'sub(/\.test$$/, "", $$1) && (index($$0, "$(CONTROLPLANE)") ? "more" : "go") == "$(1)" {print $$1}'

# The packages that need more than Kubernetes. The first three take long but mostly wait, so they start first.
E2E   := ./test/crossplane ./test/chart ./test/docs ./test/xpkg ./test/composition ./test/monitoring ./test/openai
# These suites use both cores, or depend on timing, and so run alone.
ALONE := ./test/commits ./test/contract ./test/crash
# The packages whose tests run goroutines side by side. A kind's scenarios reconcile one at a time.
RACED := $(patsubst %,./internal/%/...,gateway metrics domain/ownerindex emulator sandbox/process sandbox/binaries) \
         $(patsubst %,./internal/%,connection connection/gatewaycache provider/manager controller/providerconfig reconciler/scheduling reconciler/flapping)

# The race detector needs a C compiler, which a machine with only Go lacks.
RACE ?= $(if $(and $(filter 1,$(shell go env CGO_ENABLED)),$(shell command -v $$(go env CC) 2>/dev/null)),-race)

# A test that is selected by name may be in any tier.
.PHONY: test
test: $(if $(PKG),test-packages,$(if $(filter -run% --run% -test.run%,$(TESTFLAGS)),test-all,test-unit)) ## Run the tests that need only Go. PKG=./… runs any packages instead, and TESTFLAGS='-run …' searches all tiers

# test/life takes longest and uses one core, so it starts first.
.PHONY: test-unit
test-unit:
	@packages=$$($(call needing,go,./test/life ./...)); $(RUN) $(UNCACHED) $(TESTFLAGS) $$packages

# Go's test cache does not see the programs that tests build and run, hence -count=1 here and below.
# TESTFLAGS comes last, because go test reads no packages after a flag of the tests, such as -update.
.PHONY: test-packages
test-packages:
	@more=$$($(call needing,more,$(PKG))); $(RUN) $(UNCACHED) $${more:+-count=1} $(PKG) $(TESTFLAGS)

.PHONY: test-fast
test-fast: ## Run make test with a sample of the cases in large tables
	@packages=$$($(call needing,go,./...)); $(RUN) -short $(UNCACHED) $(TESTFLAGS) $$packages

.PHONY: test-race
test-race: ## Run the tests of the concurrent code with the race detector (PKG=./test/contract races that package instead)
	@if [[ -z "$(RACE)" ]]; then echo "skipping the race detector, which needs cgo and a C compiler"; exit; fi; \
	more=$$($(call needing,more,$(or $(PKG),$(RACED)))); $(RUN) -race $(UNCACHED) $${more:+-count=1} $(TESTFLAGS) $(or $(PKG),$(RACED))

.PHONY: test-integration
test-integration: tools-integration ## Run the tests that need a real API server
	@status=0; packages=$$($(call needing,more,./...) | grep -vxF "$$(go list $(E2E) $(ALONE))"); \
	$(RUN) -count=1 $(TESTFLAGS) $$packages || status=1; \
	for suite in $(ALONE); do (cd $$suite && $(RUN) -count=1 $(TESTFLAGS)) || status=1; done; \
	exit $$status

# Some tests build the packages, and wait ten minutes at most. Compiling their dependencies can take longer.
.PHONY: precompile
precompile:
	@GOGC=400 CGO_ENABLED=0 go build -trimpath ./cmd/...

.PHONY: test-e2e
test-e2e: tools-e2e precompile ## Run the tests that need Crossplane, Helm and the other tools
	@$(RUN) -p 3 -count=1 $(TESTFLAGS) $(E2E)

.PHONY: test-all
test-all: ## Run make test, test-race, test-integration and test-e2e, also after one of them has failed
	@$(MAKE) --keep-going test-unit test-race test-integration test-e2e

.PHONY: test-nightly
test-nightly: ## Run make test-all with the repeats on other gateway generations and installations, and more random cases from the day's seed
	@seed=$(if $(filter file,$(origin RAPID_SEED)),$$(date -u +%Y%m%d),$(RAPID_SEED)); echo "==> repeat these random cases with RAPID_SEED=$$seed"; \
	NIGHTLY=1 $(MAKE) test-all TIMEOUT=2h RAPID_SEED=$$seed

.PHONY: test-long
test-long: tools-integration ## Run every crash point and every field value, where make test-integration runs a sample
	$(TESTENV) CRASH_ALL=1 go $(GOTEST) -count=1 -v -timeout 4h $(TESTFLAGS) ./test/crash
	$(TESTENV) WALK_ALL=1 go $(GOTEST) -count=1 -timeout 1h -run '^TestWalk' $(TESTFLAGS) ./test/contract

# The release from which test-upgrade and test-cluster upgrade.
NEWEST       := $(shell awk 'END {print $$1}' $(RELEASES))
FROM         ?= $(NEWEST)
OLD_RELEASE  := $(shell awk '$$1 == "$(FROM)" {print $$2}' $(RELEASES))
OLD_PACKAGES := _output/$(OLD_RELEASE)/packages

# Both tests expect the old packages under the tag v0.1.0, whatever their release.
$(OLD_PACKAGES):
	@[[ -n "$(OLD_RELEASE)" ]] || { echo "FROM=$(FROM) is no release; $(RELEASES) lists them" >&2; exit 1; }
	mkdir -p $(@D) && git archive $(OLD_RELEASE) | tar -x -C $(@D)
	ARCHITECTURES=$$(go env GOARCH) VERSION=v0.1.0 REVISION=$(OLD_RELEASE) SOURCE_DATE_EPOCH=0 $(@D)/hack/xpkg.sh build built
	mv $(@D)/built $@

OLD_PROGRAMS := _output/$(OLD_RELEASE)/programs

# Without the flags of a release, so that Go does not compile the dependencies again.
$(OLD_PROGRAMS):
	@[[ -n "$(OLD_RELEASE)" ]] || { echo "FROM=$(FROM) is no release; $(RELEASES) lists them" >&2; exit 1; }
	mkdir -p $(@D) && git archive $(OLD_RELEASE) | tar -x -C $(@D)
	GOGC=400 go -C $(@D) build -buildvcs=false -ldflags=-w -o linked/ ./cmd/provider ./cmd/kubectl-apiplatform
	mv $(@D)/linked $@

.PHONY: test-upgrade-commits
test-upgrade-commits: $(OLD_PROGRAMS) tools-integration ## Compare ordinary commits with the newest release, and roll back to it with Helm
	@[[ $(FROM) == $(NEWEST) ]] || { echo "only $(NEWEST) can be compared; leave out FROM" >&2; exit 1; }
	@OLD_VERSION=$(FROM) OLD_PROGRAMS=$(abspath $(OLD_PROGRAMS)) $(RUN) -count=1 -run '^(TestCommits|TestRollback)$$' $(TESTFLAGS) ./test/commits

# Only the newest release is compared, and is a target for a rollback.
.PHONY: test-upgrade
test-upgrade: $(if $(filter $(NEWEST),$(FROM)),test-upgrade-commits) $(OLD_PACKAGES) tools ## Run test-upgrade-commits, and upgrade self-service under Crossplane from the packages of the newest release, or of FROM=v…
	@UPGRADE_FROM=$(abspath $(OLD_PACKAGES)) $(RUN) -count=1 -run '^TestUpgradeFromRelease$$' $(TESTFLAGS) ./test/crossplane

.PHONY: test-cluster
test-cluster: tools $(OLD_PACKAGES) ## Install the packages as Pods by the manual, on a new node or in CLUSTER_KUBECONFIG=… with REGISTRY=… (see test/cluster/doc.go)
	@# The node without Docker has no network.
	@go mod download
	@if [[ -n "$(CLUSTER_KUBECONFIG)" ]]; then cluster="env CLUSTER_KUBECONFIG=$(abspath $(CLUSTER_KUBECONFIG))"; \
	elif docker info >/dev/null 2>&1; then cluster=hack/cluster/kind.sh; else cluster=hack/cluster/node.sh; fi; \
	OLD_PACKAGES=$(abspath $(OLD_PACKAGES)) $(TESTENV) $$cluster go $(GOTEST) -count=1 -v -timeout 90m $(TESTFLAGS) ./test/cluster

.PHONY: bench
bench: tools-integration ## Benchmark the provider with N=1000 subscriptions (ARGS=-quick uses small numbers; BENCH_STRICT=1 fails on a regression; see docs/performance.md)
	go run ./test/bench -n $(N) $(ARGS)

.PHONY: bench-problems
bench-problems: $(OLD_PROGRAMS) tools-integration ## Fail if N=1000 resources with lasting problems cause over 10 % more requests than with the newest release, or FROM=v…
	BENCH_STRICT=1 go run ./test/bench -n $(N) -only problems -baseline $(OLD_PROGRAMS)/provider $(ARGS)

.PHONY: bench-accesses
bench-accesses: $(OLD_PACKAGES) tools ## Fail if 250 accesses get Ready, or an approval arrives, over 10 % slower than with the newest release, or FROM=v…
	@BASELINE=$(abspath $(OLD_PACKAGES)) ACCESSES=$(or $(ACCESSES),250x16) $(RUN) -count=1 -v -timeout 90m -run '^TestManyAccesses$$' $(TESTFLAGS) ./test/crossplane

.PHONY: mutants
mutants: ## Disable one guard at a time and check that a test fails (ARGS='status-first …' selects some; ARGS=--check only checks that they apply and compile)
	go run ./test/mutants $(ARGS)

.PHONY: conformance
conformance: ## Run the conformance suite against a gateway: GATEWAY_URL=… GATEWAY_USER=… GATEWAY_PASSWORD=… GATEWAY_GENERATION=legacy|in-place; GATEWAY_XDS=host:18000,host:18001 adds its router
	@echo "==> conformance of $${GATEWAY_URL:-the emulator, in both generations}"
	go $(GOTEST) -count=1 -v -timeout 45m $(TESTFLAGS) ./test/conformance/...

.PHONY: test-gateway
test-gateway: tools-integration ## Run the provider through CHANGES=100 seeded changes, against the gateway of make conformance, and judge its router (a real one needs GATEWAY_ROUTER=… GATEWAY_BACKEND=… for real calls, or GATEWAY_XDS)
	@echo "==> the provider against $${GATEWAY_URL:-the emulator}"
	@cd test/gateway && $(RUN) -count=1 -v -timeout 0 $(TESTFLAGS)
	@$(RUN) -p 1 -count=1 -v ./internal/controller/restapi ./internal/controller/subscriptionplan $(TESTFLAGS) -run '^TestAgainstGateway$$'

.PHONY: fuzz
fuzz: ## Run each fuzz target for FUZZTIME=30s; a failing input is saved in testdata/fuzz
	@grep -rE --include='*_test.go' '^func Fuzz' internal apis cmd test | sed -E 's|^(.*)/[^/]*:func ([A-Za-z0-9_]+).*|\1 \2|' | while read -r package target; do \
	  echo "==> $$target in $$package"; \
	  $(TESTENV) go $(GOTEST) -run '^$$' -fuzz "^$$target\$$" -fuzztime $(FUZZTIME) -fuzzminimizetime 10s "./$$package" </dev/null; \
	done

.PHONY: lint
lint: ## Run actionlint and golangci-lint
	@# Without the optional external linters, so that the result is the same on every machine.
	@linter=$$($(TOOL) actionlint) && set -x && "$$linter" -shellcheck= -pyflakes= .github/workflows/*.yml
	@linter=$$($(TOOL) golangci-lint) && set -x && "$$linter" run $(ARGS)

.PHONY: vulncheck
vulncheck: ## Fail if the programs call code with a known vulnerability (needs the Go vulnerability database)
	@checker=$$($(TOOL) govulncheck) && set -x && "$$checker" $(ARGS) ./cmd/...

.PHONY: check-diff
check-diff: generate ## Generate, and fail if that changes anything
	@changed=$$(git status --porcelain --untracked-files=all -- $(GENERATED)); \
	if [[ -n "$$changed" ]]; then \
	  git --no-pager diff HEAD -- $(GENERATED); \
	  printf 'generated files differ from what is committed; run make generate and commit:\n%s\n' "$$changed" >&2; \
	  exit 1; \
	fi

.PHONY: reviewable
reviewable: generate lint test-all ## Generate, lint and run all tiers of tests, before you ask for a review

##@ Other

.PHONY: freeze-release
freeze-release: tools-integration ## List HEAD as RELEASE=v…, and record what it stores and accepts beyond earlier releases, for the upgrade tests
	@[[ "$(RELEASE)" == v[0-9]* ]] || { echo "name the release: make freeze-release RELEASE=v0.16.0" >&2; exit 1; }
	@[[ ! -e test/testdata/releases/$(RELEASE) ]] || { echo "$(RELEASE) is frozen already; to repeat a failed freeze, delete test/testdata/releases/$(RELEASE)" >&2; exit 1; }
	@$(TOOL) helm >/dev/null
	@if ! awk '$$1 == "$(RELEASE)" {listed = 1} END {exit !listed}' $(RELEASES); then \
	  git diff --quiet HEAD || { echo "commit your changes first: $(RELEASES) will name HEAD as $(RELEASE)" >&2; exit 1; }; \
	  echo "$(RELEASE) $$(git rev-parse --short=7 HEAD)" >> $(RELEASES); fi
	mkdir test/testdata/releases/$(RELEASE)
	FREEZE_RELEASE='$(RELEASE)' $(RUN) -p 1 -count=1 -run '^(TestReleased|TestUpgrade$$)' $$(grep -rl --include='*_test.go' -E '^func Test(Released|Upgrade\()' cmd internal test | xargs dirname | sort -u | sed 's|^|./|')
	@# A release with nothing new needs its folder too, and git stores no empty folder.
	@[[ -n "$$(ls test/testdata/releases/$(RELEASE))" ]] || touch test/testdata/releases/$(RELEASE)/.gitkeep

.PHONY: clean
clean: ## Remove build output, but not the cached tools
	rm -rf bin _output .cache/crds
	go clean -testcache

.PHONY: help
help: ## List the targets
	@awk 'BEGIN {FS = ":.*## "} /^##@/ {printf "\n%s\n", substr($$0, 5)} /^[a-z0-9-]+:.*## / {printf "  %-17s %s\n", $$1, $$2}' Makefile
