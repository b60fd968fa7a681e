# What all environments have. See docs/environments.md.
#
# The base is a Component, so that its patches also reach the resources that an overlay adds.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- api.yaml
- subscriptions.yaml
configurations:
- references.yaml
# Without providerConfigRef, a resource would use the ClusterProviderConfig named default, which
# may be another environment's gateway. These patches overwrite the field in every resource.
patches:
- target: {group: gateway.apiplatform.crossplane.io}
  patch: |-
    - {op: add, path: /spec/providerConfigRef, value: {kind: ProviderConfig, name: gateway}}
- target: {group: access.apiplatform.crossplane.io, kind: APIProduct}
  patch: |-
    - {op: add, path: /spec/providerConfigRef, value: {kind: ProviderConfig, name: gateway}}
