APIProduct/v1alpha1/spec/apis/*/externalName: {"type":"string"}
ClusterProviderConfig/v1alpha1/spec/credentials/oauth2/audience: {"type":"string"}
ClusterProviderConfig/v1alpha1/spec/credentials/oauth2/resource: {"type":"string"}
ProviderConfig/v1alpha1/spec/credentials/oauth2/audience: {"type":"string"}
ProviderConfig/v1alpha1/spec/credentials/oauth2/resource: {"type":"string"}
