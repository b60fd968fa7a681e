# Makes the gateway trust a CA when it calls upstreams. The provider config must set
# spec.certificates to Allow. Replace the example CA, whose private key was discarded.
apiVersion: v1
kind: ConfigMap
metadata:
  namespace: default
  name: internal-ca
data:
  ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBpTCCAUugAwIBAgIUTH7e+ELm/bCXRAm2FbhagdL5/lgwCgYIKoZIzj0EAwIw
    JzEQMA4GA1UECgwHRXhhbXBsZTETMBEGA1UEAwwKRXhhbXBsZSBDQTAgFw0yNjEy
    MjYxMzAwMTBaGA8yMTAwMTEyODEzMDAxMFowJzEQMA4GA1UECgwHRXhhbXBsZTET
    MBEGA1UEAwwKRXhhbXBsZSBDQTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABJVl
    8LfILXTmTiSnMTl1gMEJvNnF2GyvB4yXMz7r3f6XcU/5XqcDd52wzfQ0XiL0STIL
    h5dfI0KZIiSF8kewEEijUzBRMB0GA1UdDgQWBBTHBcfZqum1w4ONl38nWEXK/oXS
    5TAfBgNVHSMEGDAWgBTHBcfZqum1w4ONl38nWEXK/oXS5TAPBgNVHRMBAf8EBTAD
    AQH/MAoGCCqGSM49BAMCA0gAMEUCIQDqCKaaSW1XDXzIYa1ovcw+HLGx6t8GyQn3
    4fsC/ba56AIgXDlTa5UNN7vFy/ybQha1cu6B38tQFnnvd4LJSLT+IZQ=
    -----END CERTIFICATE-----
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  namespace: default
  name: internal-ca
spec:
  forProvider:
    # For a Bundle from trust-manager, give its name and its target key.
    certificateConfigMapRef:
      name: internal-ca
      key: ca.crt
