# Argo CD health checks for the provider's kinds. This file is a patch, so that the ConfigMap
# argocd-cm keeps its other keys:
#
#   kubectl -n argocd patch configmap argocd-cm --patch-file examples/gitops/argocd.yaml
#
# If argocd-cm already has the key resource.customizations, copy its entries into this file first.
# The Applications are in argocd-applications.yaml. See docs/gitops.md.
#
# Argo CD's built-in check for *.crossplane.io reads only Ready and Synced. These checks
# also wait until an edit is reconciled, a revocation reaches the gateway, and a requested
# token is published. They distinguish errors that need your action from temporary errors.
data:
  resource.customizations: |
    gateway.apiplatform.crossplane.io/*:
      health.lua: |
        local health = {status = "Progressing", message = "not reconciled yet"}
        local conditions = {}
        if obj.status ~= nil and obj.status.conditions ~= nil then
          for _, c in ipairs(obj.status.conditions) do
            conditions[c.type] = c
          end
        end
        local ready, synced, applied = conditions["Ready"], conditions["Synced"], conditions["Applied"]

        if obj.metadata.deletionTimestamp ~= nil then
          health.message = "is being deleted"
          if synced ~= nil and synced.status == "False" then
            health.message = synced.message
          end
          return health
        end

        local function current(c)
          return c ~= nil and (c.observedGeneration == nil or c.observedGeneration == obj.metadata.generation)
        end

        local stalled, reconciling = conditions["Stalled"], conditions["Reconciling"]
        if current(stalled) then
          return {status = "Degraded", message = stalled.message}
        end
        -- A pause that holds back a withdrawal or a rotation is Stalled.
        if synced ~= nil and synced.reason == "ReconcilePaused" then
          if reconciling == nil and obj.status.observedGeneration == obj.metadata.generation then
            health.status = "Healthy"
          end
          health.message = "is paused"
          return health
        end

        if current(applied) and applied.status == "False" then
          health.message = applied.message
          -- An ApiKey's access has ended once the gateway lacks the key, or has expired it.
          if applied.reason == "Expired" or applied.reason == "Suspended" or applied.reason == "Withdrawn" then
            local at, stale = obj.status.atProvider or {}, conditions["StaleAtRouter"]
            if synced ~= nil and synced.status == "False" then
              return {status = "Degraded", message = synced.message}
            elseif stale ~= nil and stale.status == "True" then
              -- The router may still accept the key.
              health.message = stale.message
              if stale.reason == "RestartNeeded" then
                health.status = "Degraded"
              end
            elseif at.creationStamp == nil or (at.expiresAt ~= nil and at.expiresAt <= applied.lastTransitionTime) then
              health.status = "Healthy"
            end
            return health
          end
          -- These reasons pass without an edit of this resource.
          local passes = {
            PlanPending = true, Replacing = true, CertificateNotYetValid = true,
            -- A missing object may still come.
            AgentMissing = true,
            ApiMissing = true,
            CertificateMissing = true,
            CertificateSourceMissing = true,
            KeyMissing = true,
            McpMissing = true,
            ParentMissing = true,
            PlanMissing = true,
            ProviderMissing = true,
            ProxyMissing = true,
            SecretMissing = true,
            TemplateMissing = true,
            TokenSecretMissing = true,
            ValueSecretMissing = true,
          }
          -- The rest of a commit may end any other problem, so the provider waits before it reports Stalled.
          local neverStalls = {CredentialLeaked = true, RouteConflict = true, KeyExpired = true}
          local waits = current(reconciling) and not neverStalls[applied.reason]
          if not passes[applied.reason] and not waits then
            health.status = "Degraded"
          end
          return health
        end
        if synced ~= nil and synced.status == "False" then
          health.message = synced.message
          -- It was applied, and cannot be read now.
          if ready ~= nil and ready.status == "True" then
            health.status = "Degraded"
          end
          return health
        end
        -- Ready stays True where managementPolicies forbid the update.
        if obj.kind == "Subscription" and ready ~= nil and obj.status.atProvider ~= nil and obj.status.atProvider.status == "ACTIVE" then
          local desired, drifted = obj.spec.forProvider.status, conditions["Drifted"]
          if desired ~= nil and desired ~= "ACTIVE" then
            health.message = "spec.forProvider.status is " .. desired .. ", but the gateway has ACTIVE"
            if current(drifted) and drifted.status == "True" then
              health.status = "Degraded"
            end
            return health
          end
        end
        -- An annotation does not change the generation, so the conditions do not show an open rotation.
        local rotates = false
        if obj.kind == "Subscription" then
          rotates = obj.spec.writeConnectionSecretToRef ~= nil and obj.spec.forProvider.subscriptionTokenSecretRef == nil
        elseif obj.kind == "ApiKey" and obj.spec.forProvider.apiKeySecretRef == nil then
          for _, policy in ipairs(obj.spec.managementPolicies or {"*"}) do
            rotates = rotates or policy == "*" or policy == "Update"
          end
        end
        local requested = (obj.metadata.annotations or {})["gateway.apiplatform.crossplane.io/rotate-token"] or ""
        if rotates and ready ~= nil and requested ~= "" and requested ~= (obj.status.atProvider or {}).handledRotation then
          health.message = "the annotation rotate-token requests a new value, which is not published yet"
          local drifted = conditions["Drifted"]
          if current(drifted) and drifted.status == "True" then
            health.status, health.message = "Degraded", "the annotation rotate-token requests a new value; add Update to spec.managementPolicies"
          end
          return health
        end
        if current(ready) and ready.status == "True" then
          health.status, health.message = "Healthy", "is in force at the gateway"
          if applied ~= nil and applied.reason == "Expired" then
            health.message = "has expired"
          elseif applied ~= nil and applied.reason == "Withdrawn" then
            health.message = "is suspended by its APIProduct"
          end
        end
        return health
    "*.apiplatform.crossplane.io/*APIAccess":
      health.lua: &composite |
        local health = {status = "Progressing", message = "not reconciled yet"}
        if obj.status == nil or obj.status.conditions == nil then
          return health
        end
        health.message = obj.status.summary or health.message
        local conditions = {}
        for _, c in ipairs(obj.status.conditions) do
          conditions[c.type] = c
        end
        local ready, synced = conditions["Ready"], conditions["Synced"]
        if synced ~= nil and synced.status == "False" then
          return {status = "Degraded", message = synced.message}
        elseif ready == nil or (ready.observedGeneration ~= nil and ready.observedGeneration ~= obj.metadata.generation) then
          return health
        elseif obj.spec.suspended and obj.status.state == "ACTIVE" then
          return {status = "Progressing", message = "spec.suspended is true, but the gateway has ACTIVE"}
        end
        -- These reasons pass without an edit of this resource.
        local passes = {
          LookingUp = true, Creating = true, Deleting = true, Pending = true, Replacing = true, NotAccepted = true,
          ApprovalPending = true, PlanPending = true, NotReady = true, ProductNotReady = true,
          ProductMissing = true, ProviderMissing = true, ClaimMissing = true, ApiMissing = true, PlanMissing = true, TokenSecretMissing = true,
        }
        -- These reasons never make a resource Stalled. Any other does if the rest of the commit does not end it.
        local lasts = {ApiUnknown = true, PlanUnknown = true, CredentialLeaked = true, GatewayUnavailable = true}
        -- Ready stays True while an edit is refused, or the gateway cannot be reached.
        for _, name in ipairs({"Accepted", "Applied", "ApisReady", "PlansReady", "ModelReady"}) do
          local c = conditions[name]
          if c ~= nil and c.status ~= "True" then
            health.message = c.message
            local waits = c.status == "False" and (conditions["Reconciling"] or {}).status == "True" and not lasts[c.reason]
            if not passes[c.reason] and not waits and (c.status == "False" or ready.status == "True") then
              health.status = "Degraded"
            end
            return health
          end
        end
        if ready.status == "True" then
          health.status = "Healthy"
        end
        return health
    access.apiplatform.crossplane.io/APIProduct:
      health.lua: *composite
    apiplatform.crossplane.io/*ProviderConfig:
      health.lua: |
        local health = {status = "Progressing", message = "not reconciled yet"}
        if obj.status ~= nil and obj.status.conditions ~= nil then
          for _, c in ipairs(obj.status.conditions) do
            if c.type == "Ready" and c.status == "True" then
              health.status, health.message = "Healthy", "the gateway answers"
            elseif c.type == "Ready" and c.status == "False" then
              health.status, health.message = "Degraded", c.message
            end
          end
        end
        return health
