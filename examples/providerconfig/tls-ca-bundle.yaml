# Trust a private CA whose certificate is given inline. The bundle may contain several
# certificates. See docs/connect.md#tls.
apiVersion: v1
kind: Secret
metadata:
  namespace: crossplane-system
  name: tls-ca-bundle
stringData:
  password: replace-me
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: tls-ca-bundle
spec:
  endpoint: https://gateway.example.org
  tls:
    # These certificates replace the system's CAs.
    caBundle: |
      -----BEGIN CERTIFICATE-----
      MIIBoDCCAUWgAwIBAgIUSq0tH6q1sEYv72jpIjJEsAzdxnowCgYIKoZIzj0EAwIw
      JDEiMCAGA1UEAwwZRXhhbXBsZSBDQSB0byBiZSByZXBsYWNlZDAgFw0yNjExMjky
      MTQ0MTZaGA8yMTI2MTEwNTIxNDQxNlowJDEiMCAGA1UEAwwZRXhhbXBsZSBDQSB0
      byBiZSByZXBsYWNlZDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABEocseB/0lko
      UPrxjzpxoaoS92JgeZjhVncvw99omG2J73MzRgnW4NipngEYnXQiWBvshcIH4/Xd
      aSshNqrqk86jUzBRMB0GA1UdDgQWBBRvVXfX9V88faxszoM8UctnnCwLxDAfBgNV
      HSMEGDAWgBRvVXfX9V88faxszoM8UctnnCwLxDAPBgNVHRMBAf8EBTADAQH/MAoG
      CCqGSM49BAMCA0kAMEYCIQC91s9tZV8eZBGUtbfEw1+xHc98A9vCiGeH0+l13Kwi
      6wIhAMfDOvoAQAE7zJKCj36cVrWgMAG5kweEBVQvh+QpPQSW
      -----END CERTIFICATE-----
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: tls-ca-bundle
        key: password
