apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: production
components:
- ../base
resources:
- gateway.yaml
# Keep real values out of Git: encrypt them, or get these Secrets from a secret store.
secretGenerator:
- name: gateway-login
  literals: [password=replace-me]
patches:
- target: {kind: RestApi, name: orders}
  patch: |-
    - {op: replace, path: /spec/forProvider/upstream/main/url, value: "http://orders.production.example.org:8080"}
