# The API /orders, with tokens in the Secrets orders-web and orders-mobile.
apiVersion: example.org/v1alpha1
kind: APIBundle
metadata:
  namespace: default
  name: orders
spec:
  upstreamUrl: http://orders.example.org:8080
  requestsPerHour:
    bronze: 100
    gold: 10000
  subscriptions:
    web: gold
    mobile: bronze
