# The manual as a site. Build it with `make docs`.
site_name: provider-apiplatform
site_description: A Crossplane provider for WSO2 API Platform gateways
site_url: !ENV [SITE_URL, "https://crossplane-contrib.github.io/provider-apiplatform/"]
repo_url: !ENV [REPO_URL, "https://github.com/crossplane-contrib/provider-apiplatform"]
site_dir: _output/site
watch: [README.md, test/contract/SPECIFICATION.md, hack/site]

nav:
- Home: index.md
- Main path:
  - getting-started.md
  - concepts.md
  - install.md
  - subscriptions.md
  - commits.md
  - gitops.md
  - production.md
- contents.md
- Tasks:
  - Install:
    - install-options.md
    - connect.md
    - legacy-gateways.md
  - Take over:
    - adopt.md
    - from-gateway-operator.md
    - import.md
  - Publish:
    - resources.md
    - backends.md
    - graphql.md
    - ai-gateway.md
    - agents.md
    - retire.md
  - Protect:
    - rotation.md
    - api-keys.md
    - jwt.md
    - mutual-tls.md
    - certificates.md
    - credentials.md
  - Serve teams:
    - self-service.md
    - product-owners.md
    - teams.md
    - models.md
    - compositions.md
  - Deploy:
    - gitops-reference.md
    - environments.md
    - health.md
    - programs.md
- Runbooks:
  - leaks.md
  - refused.md
  - troubleshooting.md
  - backup.md
  - move.md
  - Upgrade:
    - upgrade.md
    - upgrade/v0.16.0.md
    - upgrade/v0.15.0.md
    - upgrade/v0.14.0.md
    - upgrade/v0.13.0.md
    - upgrade/v0.12.0.md
    - upgrade/v0.11.0.md
    - upgrade/v0.10.0.md
    - upgrade/v0.9.0.md
    - upgrade/v0.8.0.md
    - upgrade/v0.7.0.md
    - upgrade/v0.6.0.md
    - upgrade/v0.5.0.md
    - upgrade/v0.4.0.md
    - upgrade/v0.3.0.md
    - upgrade/v0.2.0.md
  - upgrade-gateway.md
  - uninstall.md
- Background:
  - guarantees.md
  - security.md
  - performance.md
  - benchmarks/README.md
  - testing.md
- Reference:
  - glossary.md
  - annotations.md
  - conditions.md
  - self-service-reference.md
  - plugin.md
  - operations.md
  # hack/site/github_markdown.py makes this page of test/contract/SPECIFICATION.md.
  - specification.md
  # hack/site/reference.py adds the page of each kind.
  - Kinds:
    - All kinds: reference.md
- Development:
  - architecture.md
  - development/controllers.md
  - development/add-a-field.md
  - development/add-a-kind.md
  - development/tests.md
  - development/tools.md
  - development/docs.md
  - development/release.md

# With --strict, each warning fails the build.
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  custom_dir: hack/site/theme
  # System fonts, so that the site loads nothing from other hosts.
  font: false
  palette:
  - media: "(prefers-color-scheme: light)"
    scheme: default
    toggle: {icon: material/weather-night, name: Switch to dark mode}
  - media: "(prefers-color-scheme: dark)"
    scheme: slate
    toggle: {icon: material/weather-sunny, name: Switch to light mode}
  features:
  - content.code.copy
  - navigation.expand
  - navigation.footer
  - navigation.sections
  - search.highlight
extra_css: [assets/manual.css]

markdown_extensions:
- toc:
    permalink: true
- pymdownx.highlight
- pymdownx.tasklist
- pymdownx.superfences:
    custom_fences:
    - name: mermaid
      class: mermaid
      format: !!python/name:pymdownx.superfences.fence_code_format

plugins:
- search:
    # Dots and slashes separate words too, so that "overlap" finds spec.rotation.overlap.
    separator: '[\s\-,:!=\[\]()"`/]+|\.(?!\d)|&[lg]t;'

hooks:
- hack/site/github_markdown.py
- hack/site/diagrams.py
- hack/site/reference.py
- hack/site/tables.py
