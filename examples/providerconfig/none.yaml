# No credentials. Use this if the gateway has authentication turned off, or if its proxy
# authenticates the provider by client certificate (tls-client-certificate.yaml).
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: none
spec:
  endpoint: http://gateway.example.org:9090
  credentials:
    source: None
