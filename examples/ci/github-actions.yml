# A GitHub workflow that comments on a pull request with what it would do at the gateway, and fails
# if that is harmful. It checks both folders that ../gitops deploys.
# See docs/gitops.md#check-pull-requests.
#
# If the result is intended, add the label accept-diff. After a further push, remove it and add it again.
#
# The runner must reach the cluster and the gateway, and have kubectl-apiplatform and gh on its PATH.
# It must be version 2.327.1 or later, because the checkout action runs on Node 24.
# The secret KUBECONFIG_READER is for a user who may read the managed resources, products, accesses,
# provider configs, namespaces, and the Secrets that those name. Whoever can push a branch can use it.
name: API gateway

on:
  pull_request:
    types: [opened, reopened, synchronize, labeled]
    paths: ["production/**"]

permissions:
  contents: read
  pull-requests: write

jobs:
  diff:
    # A pull request from a fork gets no secrets, and must not run beside the cluster.
    if: github.event.pull_request.head.repo.full_name == github.repository
    runs-on: self-hosted
    steps:
    # This is the pull request merged into its base, which is the first parent.
    - uses: actions/checkout@v7
      with:
        fetch-depth: 2
        persist-credentials: false
    - name: Compare
      env:
        KUBECONFIG_READER: ${{ secrets.KUBECONFIG_READER }}
        ACCEPTED: ${{ github.event.label.name == 'accept-diff' }}
      shell: bash
      run: |
        base=$(mktemp -d -p "$RUNNER_TEMP")
        git archive HEAD^1 | tar -x -C "$base"
        mkdir -p production "$base/production"
        export KUBECONFIG="$RUNNER_TEMP/kubeconfig"
        (umask 077 && printenv KUBECONFIG_READER >"$KUBECONFIG")
        fail_on=refused,conflict,delete,replace,suspend,open
        if [ "$ACCEPTED" = true ]; then fail_on=refused; fi
        kubectl-apiplatform diff -f production --base "$base/production" \
          --fail-on "$fail_on" -o markdown >"$RUNNER_TEMP/comment.md"
    - name: Comment
      if: ${{ !cancelled() }}
      env:
        GH_TOKEN: ${{ github.token }}
        NUMBER: ${{ github.event.number }}
      run: |
        [ -s "$RUNNER_TEMP/comment.md" ] || echo "The comparison with the API gateway failed; see the job's log." >"$RUNNER_TEMP/comment.md"
        gh pr comment "$NUMBER" --body-file "$RUNNER_TEMP/comment.md" --edit-last --create-if-none
