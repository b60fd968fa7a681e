# shellcheck shell=bash
# Signs a release and writes its provenance. hack/release.sh sources this file, and
# describes SIGN_WITH and TRANSPARENCY_LOG.

# prepare_signing sets cosign's flags. It refuses an unusable key before anything is pushed.
prepare_signing() {
  if [[ $SIGN_WITH == keyless ]]; then
    [[ ${TRANSPARENCY_LOG:=true} == true ]] ||
      fail "SIGN_WITH=keyless needs the transparency log. Unset TRANSPARENCY_LOG, or sign with a key"
  fi
  # An entry in the log is public and permanent, so a release with a key has to ask for it.
  [[ ${TRANSPARENCY_LOG:=false} =~ ^(true|false)$ ]] ||
    fail "TRANSPARENCY_LOG must be true or false, but is '$TRANSPARENCY_LOG'"
  command -v jq >/dev/null || fail "cannot write the provenance: install jq"

  cosign=$(hack/tools/build.sh cosign)
  # Sigstore's signing config works only with the new bundle format, and always names a log.
  sign_flags=(--yes --use-signing-config=false)
  [[ $TRANSPARENCY_LOG == true ]] || sign_flags+=(--tlog-upload=false)
  if [[ $SIGN_WITH != keyless ]]; then
    sign_flags+=(--key "$SIGN_WITH")
    "$cosign" public-key --key "$SIGN_WITH" >/dev/null ||
      fail "cannot load the key that SIGN_WITH names. Give a file from 'cosign generate-key-pair' with its password in COSIGN_PASSWORD, a KMS URI, or keyless"
  fi
}

# provenance IMAGE... prints an in-toto statement with the SLSA provenance of the images
# and of the files in checksums.txt: https://slsa.dev/spec/v1.0/provenance
provenance() {
  local server=${GITHUB_SERVER_URL:-https://github.com} builder run="" modified=false
  local home=$server/${GITHUB_REPOSITORY:-crossplane-contrib/provider-apiplatform}
  builder=urn:provider-apiplatform:local-build
  if [[ -n ${GITHUB_WORKFLOW_REF:-} ]]; then
    builder=$server/$GITHUB_WORKFLOW_REF
    run=$home/actions/runs/$GITHUB_RUN_ID/attempts/$GITHUB_RUN_ATTEMPT
  fi
  [[ -z $(git status --porcelain 2>/dev/null) ]] || modified=true

  jq --null-input --rawfile checksums "$out/checksums.txt" --arg images "$*" \
    --arg home "$home" --arg revision "$REVISION" --argjson modified "$modified" \
    --arg version "$VERSION" --arg registry "$registry" --arg platforms "$PLATFORMS" \
    --arg architectures "${ARCHITECTURES//$'\n'/ }" --arg epoch "$SOURCE_DATE_EPOCH" \
    --arg go "$(go env GOVERSION)" --arg builder "$builder" --arg run "$run" '{
      _type: "https://in-toto.io/Statement/v1",
      subject: [
        ($images | split(" ")[] | split("@sha256:") | {name: .[0], digest: {sha256: .[1]}}),
        ($checksums | rtrimstr("\n") | split("\n")[] | split("  ") | {name: .[1], digest: {sha256: .[0]}})
      ],
      predicateType: "https://slsa.dev/provenance/v1",
      predicate: {
        buildDefinition: {
          buildType: "\($home)/blob/\($revision)/hack/release.sh",
          externalParameters: {VERSION: $version, REGISTRY: $registry, PLATFORMS: $platforms, ARCHITECTURES: $architectures, SOURCE_DATE_EPOCH: $epoch},
          internalParameters: {goVersion: $go, uncommittedChanges: $modified},
          resolvedDependencies: [{uri: "git+\($home)", digest: {gitCommit: $revision}}]
        },
        runDetails: ({builder: {id: $builder}} + if $run == "" then {} else {metadata: {invocationId: $run}} end)
      }
    }'
}

# sign_release IMAGE... signs the images, each given as REPOSITORY@DIGEST, and attaches
# their provenance. One signature of checksums.txt covers all assets.
sign_release() {
  local image
  provenance "$@" >"$out/provenance.intoto.json"
  jq .predicate "$out/provenance.intoto.json" >"$tmp/predicate.json"
  for image; do
    # Crossplane reads the tags sha256-DIGEST.sig and .att, and not the bundles of cosign 3:
    # https://github.com/crossplane/crossplane-runtime/blob/v2.4.0/pkg/xpkg/signature/validate.go
    "$cosign" sign "${sign_flags[@]}" --new-bundle-format=false --recursive "$image"
    "$cosign" attest "${sign_flags[@]}" --new-bundle-format=false --type slsaprovenance1 --predicate "$tmp/predicate.json" "$image"
  done
  write_checksums
  "$cosign" sign-blob "${sign_flags[@]}" --bundle "$out/checksums.txt.sigstore.json" "$out/checksums.txt" >/dev/null
  [[ $TRANSPARENCY_LOG == true ]] ||
    echo "The signatures are not in Sigstore's public transparency log. To verify them, pass --insecure-ignore-tlog to cosign." \
      "Crossplane accepts only the signatures of a release with TRANSPARENCY_LOG=true."
}
