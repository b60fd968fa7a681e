apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: staging
components:
- ../base
resources:
- gateway.yaml
- load-test.yaml
# Keep real values out of Git: encrypt them, or get these Secrets from a secret store.
secretGenerator:
- name: gateway-login
  literals: [password=replace-me]
- name: load-test-token
  literals: [token=the-first-token]
patches:
- target: {kind: RestApi, name: orders}
  patch: |-
    - {op: replace, path: /spec/forProvider/upstream/main/url, value: "http://orders.staging.example.org:8080"}
