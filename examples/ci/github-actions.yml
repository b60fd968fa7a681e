# A GitHub workflow that comments on a pull request with what it would do at the gateway, and fails
# if that is harmful. See docs/plugin.md#check-a-pull-request.
#
# The runner must reach the cluster and the gateway, and have kubectl-apiplatform and gh on its PATH.
# It must be version 2.327.1 or later, because the checkout action runs on Node 24.
# The secret KUBECONFIG_READER is for a user who may read the managed resources, products, accesses,
# provider configs, namespaces, and the Secrets that those name. Whoever can push a branch can use it.
name: API gateway

on:
  pull_request:
    paths: ["apis/**"]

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
      shell: bash
      run: |
        base=$(mktemp -d -p "$RUNNER_TEMP")
        git archive HEAD^1 | tar -x -C "$base"
        mkdir -p apis "$base/apis"
        export KUBECONFIG="$RUNNER_TEMP/kubeconfig"
        (umask 077 && printenv KUBECONFIG_READER >"$KUBECONFIG")
        kubectl-apiplatform diff -f apis --base "$base/apis" \
          --fail-on refused,conflict,delete,suspend,open -o markdown >"$RUNNER_TEMP/comment.md"
    - name: Comment
      if: ${{ !cancelled() }}
      env:
        GH_TOKEN: ${{ github.token }}
        NUMBER: ${{ github.event.number }}
      run: |
        [ -s "$RUNNER_TEMP/comment.md" ] || echo "The comparison with the API gateway failed; see the job's log." >"$RUNNER_TEMP/comment.md"
        gh pr comment "$NUMBER" --body-file "$RUNNER_TEMP/comment.md" --edit-last --create-if-none
