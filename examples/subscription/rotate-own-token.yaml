# Rotate a token that is yours (by-reference.yaml): edit its Secret. Within seconds
# the gateway accepts the new token and refuses the old one; until then it is the
# other way round, and there is no moment at which both are accepted. A legacy
# gateway cannot change a token: there the old one stays valid.
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: mobile-app-token
stringData:
  token: another-one-that-is-long-and-random
