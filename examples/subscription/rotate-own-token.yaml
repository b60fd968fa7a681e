# Rotate your own token (by-reference.yaml) by editing its Secret. Within seconds, the
# gateway switches from the old token to the new one. To give consumers more time, set
# spec.rotation.overlap on the Subscription first, as in rotation.yaml.
# See docs/subscriptions.md#rotate-a-token.
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: mobile-app-token
stringData:
  token: another-one-that-is-long-and-random
