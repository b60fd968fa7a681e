# Composes an App from an APIAccess and a Deployment that mounts its Secret. It needs self-service and
# ../bundle/function.yaml. It leaves spec.suspended and the annotations of the APIAccess to the team.
#
# Apply ../bundle/policy.yaml too, or an App takes over a team's Deployment or APIAccess of the same name.
apiVersion: apiextensions.crossplane.io/v1
kind: Composition
metadata:
  name: apps.example.org
spec:
  compositeTypeRef:
    apiVersion: example.org/v1alpha1
    kind: App
  mode: Pipeline
  pipeline:
  - step: patch-and-transform
    functionRef:
      name: crossplane-contrib-function-patch-and-transform
    input:
      apiVersion: pt.fn.crossplane.io/v1beta1
      kind: Resources
      resources:
      # Renaming this entry deletes the APIAccess, and ends its token at once. See docs/compositions.md#pitfalls.
      - name: access
        base:
          apiVersion: access.apiplatform.crossplane.io/v1alpha1
          kind: APIAccess
          spec:
            productRef:
              namespace: platform
        patches:
        # Approvals, denials and the Secret go by this name. A generated name would change in a rebuild.
        - fromFieldPath: metadata.name
          toFieldPath: metadata.name
          transforms: [{type: string, string: {type: Format, fmt: "%s-api"}}]
        - {fromFieldPath: metadata.name, toFieldPath: spec.application}
        - {fromFieldPath: spec.access.product, toFieldPath: spec.productRef.name}
        - {fromFieldPath: spec.access.api, toFieldPath: spec.api}
        - {fromFieldPath: spec.access.plan, toFieldPath: spec.plan}
        - {fromFieldPath: spec.access.purpose, toFieldPath: spec.purpose}
        - {type: ToCompositeFieldPath, fromFieldPath: status.summary, toFieldPath: status.access}
      - name: deployment
        base:
          apiVersion: apps/v1
          kind: Deployment
          spec:
            template:
              spec:
                containers:
                - name: app
                  volumeMounts:
                  - {name: access, mountPath: /access, readOnly: true}
                volumes:
                - name: access
        patches:
        - {fromFieldPath: metadata.name, toFieldPath: metadata.name}
        - {fromFieldPath: metadata.name, toFieldPath: spec.selector.matchLabels.app}
        - {fromFieldPath: metadata.name, toFieldPath: spec.template.metadata.labels.app}
        - fromFieldPath: spec.image
          toFieldPath: spec.template.spec.containers[0].image
        - fromFieldPath: metadata.name
          toFieldPath: spec.template.spec.volumes[0].secret.secretName
          transforms: [{type: string, string: {type: Format, fmt: "%s-api"}}]
        readinessChecks:
        - type: MatchCondition
          matchCondition: {type: Available, status: "True"}
