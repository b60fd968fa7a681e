apiVersion: apiextensions.crossplane.io/v1alpha1
kind: ManagedResourceActivationPolicy
metadata:
  name: apiplatform
spec:
  activate:
  - restapis.gateway.apiplatform.crossplane.io
  - subscriptionplans.gateway.apiplatform.crossplane.io
  - subscriptions.gateway.apiplatform.crossplane.io
  # The other kinds:
  # - agents.gateway.apiplatform.crossplane.io
  # - apikeys.gateway.apiplatform.crossplane.io
  # - certificates.gateway.apiplatform.crossplane.io
  # - graphqlapis.gateway.apiplatform.crossplane.io
  # - llmproviders.gateway.apiplatform.crossplane.io
  # - llmprovidertemplates.gateway.apiplatform.crossplane.io
  # - llmproxies.gateway.apiplatform.crossplane.io
  # - managedsecrets.gateway.apiplatform.crossplane.io
  # - mcps.gateway.apiplatform.crossplane.io
