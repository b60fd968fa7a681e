apiVersion: v2
name: provider-apiplatform
description: Declares APIs, plans and subscriptions on WSO2 API Platform gateways as Kubernetes objects, without Crossplane's package manager.
type: application
# make release sets both versions in the chart that it publishes.
version: 0.1.0-dev
appVersion: 0.1.0-dev
kubeVersion: ">=1.29.0-0"
home: https://github.com/crossplane-contrib/provider-apiplatform
sources:
- https://github.com/crossplane-contrib/provider-apiplatform
keywords:
- crossplane
- wso2
- api-platform
- gateway
maintainers:
- name: The Crossplane Authors
  url: https://github.com/crossplane-contrib/provider-apiplatform
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/category: integration-delivery
