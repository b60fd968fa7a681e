#!/usr/bin/env bash
# Runs go build, and says how far it is at every hundredth package that it compiles.
#
# usage: hack/gobuild.sh [ARGUMENT of go build...]
set -euo pipefail

compiled=0
# With -v, go build prints each package's import path on a line of its own. Other lines are downloads and errors.
go build -v "$@" 2>&1 | while IFS= read -r line; do
  if [[ ! $line =~ ^[[:alnum:]_./~-]+$ ]]; then
    printf '%s\n' "$line"
  elif ((++compiled % 100 == 0)); then
    echo "  compiled $compiled packages in $SECONDS s"
  fi
done >&2
