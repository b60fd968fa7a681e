# Parts of manifests, for TestKustomizeFollowsReferences. Each name that begins with "ref-" must get the
# prefix, and no name that begins with "fixed-". The Secret ref-secret and the ConfigMap ref-map are generated.
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata: {name: ref-config}
spec:
  credentials: {basic: {passwordSecretRef: {name: ref-secret}}}
  tls: {caConfigMapRef: {name: ref-map}, clientCertSecretRef: {name: ref-secret}}
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata: {name: ref-cluster-config}
spec:
  credentials: {oauth2: {clientSecretRef: {namespace: team, name: ref-secret}}}
  tls: {caSecretRef: {namespace: elsewhere, name: fixed-secret}}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata: {name: ref-plan}
spec:
  providerConfigRef: {kind: ClusterProviderConfig, name: ref-cluster-config}
  forProvider: {planName: fixed-plan}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata: {name: ref-ca}
spec:
  forProvider: {certificateConfigMapRef: {name: ref-map}, tlsSecretRef: {name: ref-secret}}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata: {name: ref-api}
spec:
  providerConfigRef: {kind: ProviderConfig, name: ref-config}
  forProvider:
    subscriptionPlanRefs: [{name: ref-plan}, {name: fixed-plan}]
    upstreamDefinitions: [{name: fixed-backend, tls: {identity: ref-ca, trustedCAs: [ref-ca, fixed-ca]}}]
    policies:
    - {name: mtls-auth, params: {accept: [{ca: ref-ca}]}}
    - name: set-headers
      params: {request: {headers: [{value: fixed-text}, {value: {valueFrom: {secretKeyRef: {name: fixed-secret}}}}]}}
    operations: [{policies: [{name: mtls-auth, params: {accept: [{ca: ref-ca}]}}]}]
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata: {name: ref-subscription}
spec:
  forProvider: {apiIdRef: {name: ref-api}, subscriptionPlanIdRef: {name: ref-plan}, subscriptionTokenSecretRef: {name: ref-secret}}
  writeConnectionSecretToRef: {name: fixed-secret}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ManagedSecret
metadata: {name: ref-managed}
spec:
  forProvider: {valueSecretRef: {name: ref-secret}}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProviderTemplate
metadata: {name: ref-template}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata: {name: ref-vendor}
spec:
  forProvider: {templateRef: {name: ref-template}, upstream: {auth: {valueManagedSecretRef: {name: ref-managed}}}}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata: {name: ref-key}
spec:
  forProvider: {parent: {kind: LlmProvider, idRef: {name: ref-vendor}}, apiKeySecretRef: {name: ref-secret}}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProxy
metadata: {name: ref-proxy}
spec:
  forProvider:
    provider: {idRef: {name: ref-vendor}, auth: {apiKeyRef: {name: ref-key}}}
    additionalProviders: [{idRef: {name: ref-vendor}, auth: {valueSecretRef: {name: ref-secret}}}]
---
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata: {name: ref-product}
spec:
  providerConfigRef: {kind: ClusterProviderConfig, name: ref-cluster-config}
  llm: {providerRef: {name: ref-vendor}}
  apis: [{name: fixed-v1, forProvider: {policies: [{name: mtls-auth, params: {accept: [{ca: ref-ca}]}}]}}]
  plans: [{name: fixed-plan, subscriptionPlanRef: {name: ref-plan}}]
  approvals: [{namespace: team, name: ref-access}, {namespace: elsewhere, name: fixed-access}]
  denials: [{namespace: team, name: ref-claim}]
---
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata: {name: ref-access}
spec: {productRef: {name: ref-product}, tokenSecretRef: {name: ref-secret}, secretName: fixed-secret}
---
apiVersion: legacy.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata: {name: ref-claim}
spec: {productRef: {namespace: team, name: ref-product}}
