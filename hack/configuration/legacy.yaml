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
    # Crossplane copies a claim by server-side apply, which fails on these characters before the function
    # can repair them. No later edit of the claim would arrive, not even a suspension. See grant.BreaksApply.
    specRules:
    - rule: >-
        !has(self.purpose) || !self.purpose.matches(r'[\x7f-\x84\x86-\x9f\x{fffe}\x{ffff}]')
      fieldPath: .purpose
      message: &retype the text has an invisible character that Crossplane cannot apply, such as U+0092 for an apostrophe from Windows; type the text again
    - rule: >-
        !has(self.application) || !self.application.matches(r'[\x7f-\x84\x86-\x9f\x{fffe}\x{ffff}]')
      fieldPath: .application
      message: *retype
    - rule: >-
        !has(self.api) || !self.api.matches(r'[\x7f-\x84\x86-\x9f\x{fffe}\x{ffff}]')
      fieldPath: .api
      message: *retype
    - rule: >-
        !has(self.plan) || !self.plan.matches(r'[\x7f-\x84\x86-\x9f\x{fffe}\x{ffff}]')
      fieldPath: .plan
      message: *retype
    - rule: >-
        !has(self.billingCustomerId) || !self.billingCustomerId.matches(r'[\x7f-\x84\x86-\x9f\x{fffe}\x{ffff}]')
      fieldPath: .billingCustomerId
      message: *retype
    - rule: >-
        !has(self.billingSubscriptionId) || !self.billingSubscriptionId.matches(r'[\x7f-\x84\x86-\x9f\x{fffe}\x{ffff}]')
      fieldPath: .billingSubscriptionId
      message: *retype
    - rule: >-
        !has(self.secretMetadata) || !has(self.secretMetadata.annotations) ||
        self.secretMetadata.annotations.all(k, !self.secretMetadata.annotations[k].matches(r'[\x7f-\x84\x86-\x9f\x{fffe}\x{ffff}]'))
      fieldPath: .secretMetadata.annotations
      message: *retype
