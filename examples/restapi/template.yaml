# Template expressions keep values out of the manifest. The gateway fills them in from its
# own secrets and environment variables. A changed gateway secret takes effect only when
# the API is next updated; credential.yaml takes the value from a Secret, and follows it.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: weather
spec:
  forProvider:
    displayName: Weather
    version: v1.0
    context: /weather
    upstream:
      main:
        url: '{{ env "WEATHER_URL" | default "http://weather.example.org" }}'
    policies:
    - name: set-headers
      version: v1
      params:
        request:
          headers:
          - name: x-api-key
            value: '{{ secret "weather-key" }}'
    operations:
    - method: GET
      path: /forecast
