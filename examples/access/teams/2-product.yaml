# A product for teams in other namespaces. See docs/self-service.md#offer-a-product.
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata:
  namespace: platform
  name: music
spec:
  description: Albums and artists
  documentationURL: https://docs.example.org/music
  contact: music@example.org
  # The namespaces that may request access, besides the product's own.
  allowedNamespaces:
    matchLabels:
      api-consumer: "true"
  # After a rotation, the old token works for this long, so that Pods can pick up the new one.
  rotation:
    overlap: 24h
  apis:
  - name: v1
    forProvider:
      displayName: Music
      version: v1.0
      context: /music/$version
      upstream:
        main:
          url: http://music.example.org:8080
      # Without this policy, anyone can call the API without a token.
      policies:
      - name: subscription-validation
        version: v1
      operations:
      - method: GET
        path: /albums
  plans:
  - name: bronze
    forProvider:
      throttleLimitCount: 100
      throttleLimitUnit: Hour
  # Only the accesses in spec.approvals get this plan.
  - name: gold
    approval: Manual
    forProvider:
      throttleLimitCount: 10000
      throttleLimitUnit: Hour
