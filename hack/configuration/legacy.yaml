apiVersion: apiextensions.crossplane.io/v1
kind: CompositeResourceDefinition
metadata:
  name: xapiaccesses.legacy.apiplatform.crossplane.io
spec:
  group: legacy.apiplatform.crossplane.io
  names:
    kind: XAPIAccess
    plural: xapiaccesses
    singular: xapiaccess
    categories: [apiplatform]
  # Crossplane refuses any change of names or claimNames, even a new short name or category, and the
  # upgrade of the Configuration then fails. Crossplane itself adds the category claim. The rule is in
  # https://github.com/crossplane/crossplane/blob/main/apis/apiextensions/v1/xrd_types.go
  claimNames:
    kind: APIAccess
    plural: apiaccesses
    singular: apiaccess
    categories: [apiplatform]
  defaultCompositionRef:
    name: xapiaccesses.legacy.apiplatform.crossplane.io
  versions:
  - $file: access-version.yaml
