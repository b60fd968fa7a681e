# Argo CD health checks for the provider's kinds. This file is a patch, so that the ConfigMap
# argocd-cm keeps its other keys:
#
#   kubectl -n argocd patch configmap argocd-cm --patch-file examples/gitops/argocd.yaml
#
# If argocd-cm already has the key resource.customizations, copy its entries into this file first.
# The Applications are in argocd-applications.yaml. See docs/gitops-reference.md#argo-cd.
#
# Argo CD's built-in check for *.crossplane.io reads only Ready and Synced. These checks follow
# kstatus, as Helm and Flux do: they read status.observedGeneration, Stalled, Reconciling and Ready.
# A comment marks each exception.
#
# Each kind has its own key. Argo CD prefers an exact key, and otherwise takes any pattern that fits,
# so a pattern here could lose to your *.crossplane.io/*, which ignores a pending revocation.
data:
  resource.customizations: |
    access.apiplatform.crossplane.io/APIProduct:
      health.lua: &kstatus |
        local status, conditions = obj.status or {}, {}
        for _, c in ipairs(status.conditions or {}) do
          conditions[c.type] = c
        end
        local ready, synced, applied = conditions.Ready or {}, conditions.Synced or {}, conditions.Applied or {}
        local stalled, reconciling = conditions.Stalled or {}, conditions.Reconciling or {}
        local isComposite = obj.spec.forProvider == nil
        local function isOutdated(part)
          return part.observedGeneration ~= nil and part.observedGeneration ~= obj.metadata.generation
        end

        if obj.metadata.deletionTimestamp ~= nil then
          return {status = "Progressing", message = synced.status == "False" and synced.message or "is being deleted"}
        end
        -- While Crossplane cannot compose a resource, the other conditions are out of date.
        if isComposite and synced.status == "False" then
          return {status = "Degraded", message = synced.message}
        end
        -- A new composite resource has no status, and a claim has no status.observedGeneration.
        if status.conditions == nil or isOutdated(status) or (isComposite and (ready.status == nil or isOutdated(ready))) then
          return {status = "Progressing", message = "not reconciled yet"}
        end
        if stalled.status == "True" then
          return {status = "Degraded", message = stalled.message}
        end
        -- A claim gets the conditions of its composite resource, which may not have the suspension yet.
        if isComposite and obj.spec.suspended and status.state == "ACTIVE" then
          return {status = "Progressing", message = "spec.suspended is true, but the gateway has ACTIVE"}
        end
        if reconciling.status == "True" then
          -- These reasons never make a resource Stalled, and Argo CD has no timeout that would draw attention to them.
          local degrades = {
            CredentialLeaked = true, RouteConflict = true, KeyExpired = true, ApiUnknown = true, PlanUnknown = true, RestartNeeded = true,
            GatewayUnavailable = ready.status == "True", ReconcileError = ready.status == "True",
          }
          return {status = degrades[reconciling.reason] and "Degraded" or "Progressing", message = reconciling.message}
        end
        if ready.status ~= nil and ready.status ~= "True" then
          return {status = "Progressing", message = status.summary or ready.message}
        end
        if synced.reason == "ReconcilePaused" then
          return {status = "Healthy", message = "is paused"}
        end

        local ended = {Expired = "has expired", Suspended = "is suspended", Withdrawn = "is suspended by its APIProduct"}

        -- An annotation does not change the generation, so the conditions do not show an open rotation.
        local rotates = false
        if obj.kind == "Subscription" then
          rotates = obj.spec.writeConnectionSecretToRef ~= nil and obj.spec.forProvider.subscriptionTokenSecretRef == nil
        elseif obj.kind == "ApiKey" and obj.spec.forProvider.apiKeySecretRef == nil and ended[applied.reason] == nil then
          for _, policy in ipairs(obj.spec.managementPolicies or {"*"}) do
            rotates = rotates or policy == "*" or policy == "Update"
          end
        end
        local requested = (obj.metadata.annotations or {})["gateway.apiplatform.crossplane.io/rotate-token"] or ""
        if rotates and requested ~= "" and requested ~= (status.atProvider or {}).handledRotation then
          return {status = "Progressing", message = "the annotation rotate-token requests a new value, which is not published yet"}
        end

        return {status = "Healthy", message = status.summary or ended[applied.reason] or "is in force at the gateway"}
    access.apiplatform.crossplane.io/APIAccess: {health.lua: *kstatus}
    legacy.apiplatform.crossplane.io/APIAccess: {health.lua: *kstatus}
    legacy.apiplatform.crossplane.io/XAPIAccess: {health.lua: *kstatus}
    # The managed resources:
    gateway.apiplatform.crossplane.io/Agent: {health.lua: *kstatus}
    gateway.apiplatform.crossplane.io/ApiKey: {health.lua: *kstatus}
    gateway.apiplatform.crossplane.io/Certificate: {health.lua: *kstatus}
    gateway.apiplatform.crossplane.io/GraphQLApi: {health.lua: *kstatus}
    gateway.apiplatform.crossplane.io/LlmProvider: {health.lua: *kstatus}
    gateway.apiplatform.crossplane.io/LlmProviderTemplate: {health.lua: *kstatus}
    gateway.apiplatform.crossplane.io/LlmProxy: {health.lua: *kstatus}
    gateway.apiplatform.crossplane.io/ManagedSecret: {health.lua: *kstatus}
    gateway.apiplatform.crossplane.io/Mcp: {health.lua: *kstatus}
    gateway.apiplatform.crossplane.io/RestApi: {health.lua: *kstatus}
    gateway.apiplatform.crossplane.io/Subscription: {health.lua: *kstatus}
    gateway.apiplatform.crossplane.io/SubscriptionPlan: {health.lua: *kstatus}
    apiplatform.crossplane.io/ProviderConfig:
      health.lua: &config |
        local health = {status = "Progressing", message = "not reconciled yet"}
        if obj.status ~= nil and obj.status.conditions ~= nil and obj.status.observedGeneration == obj.metadata.generation then
          for _, c in ipairs(obj.status.conditions) do
            if c.type == "Ready" and c.status == "True" then
              health.status, health.message = "Healthy", "the gateway answers"
            elseif c.type == "Ready" and c.status == "False" then
              -- A provider config is never Stalled, so kstatus would wait for ever.
              health.status, health.message = "Degraded", c.message
            end
          end
        end
        return health
    apiplatform.crossplane.io/ClusterProviderConfig: {health.lua: *config}
