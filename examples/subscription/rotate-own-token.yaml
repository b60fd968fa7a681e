# Rotate your own token (by-reference.yaml) by editing its Secret. Within seconds, the
# gateway switches from the old token to the new one. It never accepts both. Gateways
# 1.1.0 and 1.2.0 cannot rotate a token, so the old token stays valid there.
# See docs/resources.md#rotate-a-token.
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: mobile-app-token
stringData:
  token: another-one-that-is-long-and-random
