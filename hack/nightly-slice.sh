#!/usr/bin/env bash
# Runs one line of test/framework/nightly/slices.txt: the line SLICE, or else the line that the commit chooses.
#
# usage: [SLICE=number] hack/nightly-slice.sh go test [FLAG...]
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

slices=$(grep -vE '^(#|$)' test/framework/nightly/slices.txt)
total=$(grep -c '' <<<"$slices")
slice=${SLICE:-$((16#$(git rev-parse HEAD | cut -c1-7) % total + 1))}
if [[ ! $slice =~ ^[1-9][0-9]{0,3}$ ]] || ((slice > total)); then
  echo "SLICE=$slice is not a slice of the nightly tier; use a number from 1 to $total" >&2
  exit 2
fi
read -r run packages < <(sed -n "${slice}p" <<<"$slices")

skip=
if [[ $run == . ]]; then
  while read -r other of; do
    if [[ $of == "$packages" && $other != . ]]; then skip+=${skip:+|}$other; fi
  done <<<"$slices"
fi

echo "nightly slice $slice of $total; repeat it with: make test-slice SLICE=$slice"
set -x
# $packages is a list.
NIGHTLY=1 "$@" -run "$run" ${skip:+-skip "$skip"} $packages
