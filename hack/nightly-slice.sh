#!/usr/bin/env bash
# Runs one line of test/framework/nightly/slices.txt: the line SLICE, or else the line of the day.
# Without a command, it prints that line's number.
#
# usage: [SLICE=number] hack/nightly-slice.sh [go test [FLAG...]]
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

slices=$(grep -vE '^(#|$)' test/framework/nightly/slices.txt)
total=$(grep -c '' <<<"$slices")
# A fix changes neither the date nor the releases, so the next run repeats the slice that has failed.
day=$(($(date +%s) / 86400)) releases=$(grep -c '^v' hack/releases.txt)
slice=${SLICE:-$(((day + releases) % total + 1))}
if [[ ! $slice =~ ^[1-9][0-9]{0,3}$ ]] || ((slice > total)); then
  echo "SLICE=$slice is not a slice of the nightly tier; use a number from 1 to $total" >&2
  exit 2
fi
if ((!$#)); then echo "$slice"; exit; fi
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
