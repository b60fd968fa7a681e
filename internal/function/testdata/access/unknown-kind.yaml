reason: A kind that this function does not know is an error, after which nothing is
  changed.
args:
  change:
    kind: Bucket
  xr: access
want:
  meta:
    tag: a-tag
    ttl: 3600s
  results:
  - message: function-apiplatform does not know access.apiplatform.crossplane.io/v1alpha1
      Bucket; it composes APIProduct and APIAccess of access.apiplatform.crossplane.io/v1alpha1,
      and XAPIAccess of legacy.apiplatform.crossplane.io/v1alpha1; name another function
      in the Composition's pipeline, or the right type in its compositeTypeRef
    severity: SEVERITY_FATAL
    target: TARGET_COMPOSITE
