Subscription/v1alpha1/status/atProvider/seenToken: {"type":"object"}
Subscription/v1alpha1/status/atProvider/seenToken/check: {"type":"string"}
Subscription/v1alpha1/status/atProvider/seenToken/key: {"type":"string"}
Subscription/v1alpha1/status/atProvider/seenToken/resourceVersion: {"type":"string"}
Subscription/v1alpha1/status/atProvider/seenToken/uid: {"type":"string"}
