# Template expressions keep values out of the manifest. The gateway fills them in from its
# own secrets and environment variables. A changed gateway secret takes effect only when
# the API is next updated; credential.yaml takes the value from a Secret, and follows it.
#
# This example needs ../managedsecret/weather-key.yaml.
#
# Use expressions only in policies. In a backend's URL, a path, a host or a timeout, they
# break the API's routes at each restart of the gateway's controller.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: radar
spec:
  forProvider:
    displayName: Radar
    version: v1.0
    context: /radar
    upstream:
      main:
        url: http://weather.example.org
    policies:
    - name: set-headers
      version: v1
      params:
        request:
          headers:
          - name: x-api-key
            value: '{{ secret "weather-key" }}'
          - name: x-region
            value: '{{ env "WEATHER_REGION" | default "eu" }}'
    operations:
    - method: GET
      path: /images
