version: 2
updates:
- package-ecosystem: gomod
  directory: /
  schedule:
    interval: weekly
  groups:
    # These modules compile only in matching versions.
    kubernetes:
      patterns: ["k8s.io/*", "sigs.k8s.io/*", "github.com/crossplane/*"]
    others:
      patterns: ["*"]
- package-ecosystem: gomod
  directories: ["/hack/tools/*"]
  schedule:
    interval: monthly
  # The tools' modules list what they build as indirect.
  allow:
  - dependency-type: all
  groups:
    tools:
      patterns: ["*"]
- package-ecosystem: github-actions
  directories: [/, /.github/actions/setup]
  schedule:
    interval: monthly
  groups:
    actions:
      patterns: ["*"]
