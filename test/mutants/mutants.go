/*
Copyright 2026 The Crossplane Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package main

const (
	connection   = "internal/connection"
	contract     = "test/contract"
	secrets      = "internal/reconciler/gatewaysecrets"
	gateway      = "internal/gateway"
	scheduling   = "internal/reconciler/scheduling"
	life         = "test/life"
	lifecycle    = "internal/reconciler/lifecycle"
	apiKey       = "internal/controller/apikey"
	certificate  = "internal/controller/certificate"
	llmProvider  = "internal/controller/llmprovider"
	ownerindex   = "internal/domain/ownerindex"
	plan         = "internal/controller/subscriptionplan"
	record       = "internal/domain/record"
	restAPI      = "internal/controller/restapi"
	routeguard   = "internal/reconciler/routeguard"
	routing      = "internal/domain/routing"
	secret       = "internal/controller/managedsecret"
	subscription = "internal/controller/subscription"
	template     = "internal/controller/llmprovidertemplate"
	identity     = "internal/reconciler/gatewayidentity"
	grant        = "internal/domain/grant"
	progress     = "internal/domain/progress"
	withdrawal   = "internal/domain/withdrawal"
)

// mutants disable the guards whose loss would cost a user access or ownership. Each is named for
// the fault that it causes. Prefer a test without an API server: a failing contract test waits a
// minute.
var mutants = []mutant{
	// A restart hides no edit of a token.
	{
		name: "edit-is-not-checked", promise: "S28",
		pkg: subscription, fn: "external.checkEdit", edit: returns("nil"),
		test: "TestEditedTokenIsReported",
	},

	// A status ends with the line that has set it, and a found status stays.
	{
		name: "import-ignores-a-revert", promise: "S19",
		pkg: subscription, fn: "external.mayManageStatus", edit: returns("false"),
		test: "TestAStatusOfAnImportEndsWithItsLine",
	},
	{
		name: "import-revives-a-token", promise: "S30",
		pkg: subscription + "/spec", fn: "Found.ToKeep", edit: returns(`""`),
		test: "TestAnImportKeepsTheStatusThatItFinds", testPkg: subscription,
	},
	{
		name: "upgrade-keeps-no-status", promise: "S30",
		pkg: subscription, fn: "external.manageStatusLate", edit: returns("$2"),
		test: "TestAnImportKeepsTheStatusThatItFinds",
	},
	{
		name: "rename-keeps-an-expiry", promise: "S30",
		pkg: subscription, fn: "statusToPassOn", edit: returns("cr.Status.AtProvider.Status"),
		test: "TestARenameRenewsOnlyAnExpiry",
	},
	{
		name: "revert-of-a-prune-is-silent", promise: "S27",
		pkg: subscription, fn: "external.idWithCallers", edit: returns(`""`),
		test: "TestTheRevertOfAPruneSaysThatTheTokenIsLost",
	},

	// Proof identifies a subscription whose ID a gateway has chosen, and nothing else does.
	{
		name: "assigned-id-is-proof", promise: "S52",
		pkg: subscription + "/owner", fn: "Decide", edit: forces("describes", true),
		test: "TestExternalRefSparesAHandMadeSubscription", testPkg: subscription,
	},
	{
		name: "assigned-id-has-no-rival", promise: "S52",
		pkg: subscription + "/owner", fn: "Judge.hasRival", edit: forces("MayBeAssigned", false),
		test: "TestAssignedIDMayBeThatOfASubscriptionWithExternalRef", testPkg: subscription,
	},
	{
		name: "conflict-outlasts-proof", promise: "S52",
		pkg: subscription, fn: "external.conflictFingerprint", edit: forces("NeedsProof", false),
		test: "TestGatewayUpgradeEndsAConflictByProof",
	},

	// The router gets every change, before a token is published.
	{
		name: "writes-overtake", promise: "A4",
		pkg: connection, fn: "canLoseEvent", edit: returns("false"),
		test: "TestOrderOfWrites",
	},
	{
		name: "backlog-is-ignored", promise: "S37",
		pkg: subscription + "/replacement", fn: "Replacer.routerBacklog", edit: returns("nil"),
		test: "TestReplacementWaitsForBacklog", testPkg: subscription,
	},

	// A withdrawal is pending until the gateway has shown that it has arrived.
	{
		name: "stale-key-counts-as-ended", promise: "A17",
		pkg: withdrawal, fn: "routerHasFollowed", edit: returns("true"),
		test: "TestJudge",
	},
	{
		name: "waiting-deletion-is-not-maintained", promise: "A17",
		pkg: scheduling, fn: "Connector.maintain", edit: returns("nil"),
		test: "TestWaitingDeletionFollowsItsInputs", testPkg: scheduling,
	},
	{
		name: "edit-drops-status", promise: "A19",
		pkg: "internal/reconciler/shims", fn: "OutlastEdits", edit: returns("c"),
		test: "TestEditDuringReconcile", testPkg: "test/life",
	},
	{
		name: "waiting-deletion-opens-access", promise: "A17",
		pkg: scheduling, fn: "opensAccess", edit: returns("false"),
		test: "TestWaitingDeletionCreatesAndOpensNothing", testPkg: scheduling,
	},
	{
		name: "named-object-counts-as-absent", promise: "A17",
		pkg: withdrawal, fn: "nameOf", edit: returns(`""`),
		test: "TestJudge",
	},
	{
		name: "restored-api-counts-as-gone", promise: "A17",
		pkg: withdrawal, fn: "mayOwn", edit: forces("MayOwn", false),
		test: "TestJudge",
	},
	{
		name: "restored-deletion-counts-as-done", promise: "A17",
		pkg: withdrawal, fn: "isGone", edit: forces("WasDeleted", true),
		test: "TestJudge",
	},
	{
		name: "undeploy-is-never-pending", promise: "A17",
		pkg: withdrawal, fn: "ofArtifact", edit: forces("UndeployPending", false),
		test: "TestJudge",
	},
	{
		name: "veto-is-no-withdrawal", promise: "A17",
		pkg: withdrawal, fn: "vetoed", edit: returns("End{}"),
		test: "TestJudge",
	},
	{
		name: "token-without-the-role-is-kept", promise: "C8",
		pkg: connection, fn: "tokenSource.Refused", edit: forces("LacksRole", false),
		test: "TestSuspensionArrivesAfterTheRoleIsGranted", testPkg: subscription,
	},

	// A product grants only what its owner allows.
	{
		name: "approval-beats-denial", promise: "R7",
		pkg: grant, fn: "Rules.Denial", edit: returns("Denial{}", "false"),
		test: "TestPermit",
	},
	{
		name: "approval-never-expires", promise: "R7",
		pkg: grant, fn: "Rules.answer", edit: forces("HasPassed", false),
		test: "TestPermit",
	},
	{
		name: "sunset-ends-nothing", promise: "R7",
		pkg: grant, fn: "Rules.Permit", edit: forces("HasPassed", false),
		test: "TestPermit",
	},
	{
		name: "closed-namespace-keeps-access", promise: "R10",
		pkg: grant, fn: "Rules.Permit", edit: forces("Excluded", false),
		test: "TestPermit",
	},
	{
		name: "removed-plan-needs-no-approval", promise: "R10",
		pkg: grant, fn: "Rules.Permit", edit: forces("Contains", false),
		test: "TestPermit",
	},

	// kstatus reports neither a success nor a failure too early.
	{
		name: "former-spec-counts-as-applied", promise: "A17",
		pkg: progress, fn: "current", edit: returns("$1.GetCondition($2)"),
		test: "TestConclude",
	},
	{
		name: "pause-hides-withdrawal", promise: "A17",
		pkg: progress, fn: "decidePaused", edit: returns("nil"),
		test: "TestConclude",
	},
	{
		name: "pause-hides-rotation", promise: "A17",
		pkg: progress, fn: "awaitsRotation", edit: returns("false"),
		test: "TestConclude",
	},
	{
		name: "problem-fails-at-once", promise: "A17",
		pkg: progress, fn: "Conclude", edit: forces("Before", false),
		test: "TestConclude",
	},
	{
		name: "problem-never-fails", promise: "A17",
		pkg: progress, fn: "IsWait", edit: returns("true"),
		test: "TestConclude",
	},

	// An identity serves only the namespace that has its key.
	{
		name: "identity-is-borrowed", promise: "M3",
		pkg: "internal/reconciler/mutualtls", fn: "isBorrowed", edit: returns("false"),
		test: "TestIdentityOfAnotherNamespace",
	},
	{
		name: "identity-follows-url", promise: "M3",
		pkg: "internal/reconciler/mutualtls", fn: "sameURLs", edit: returns("true"),
		test: "TestLostCertificates",
	},

	// A removed client CA ends while its API is stuck, and no other CA does.
	{
		name: "stuck-api-keeps-ca", promise: "M7",
		pkg: "internal/reconciler/mutualtls", fn: "AdmitsByCertificate", edit: returns("false"),
		test: "TestCALeavesTheSourceOfAStuckAPI",
	},
	{
		name: "withdrawal-ends-renamed-ca", promise: "M7",
		pkg: "internal/reconciler/mutualtls", fn: "chainOf", edit: returns("name"),
		test: "TestSuccessorWithTheSameCARefusesNoCall",
	},

	// A rebuilt cluster leaves no token valid without an owner, and publishes no token that fails.
	{
		name: "rebuild-creates-again", promise: "S45",
		pkg: subscription + "/owner", fn: "predecessor.weigh", edit: returns("Verdict{}"),
		test: "TestExclusiveReplacesALostGeneratedTokenWithTheOverlap", testPkg: subscription,
	},
	{
		name: "takeover-ignores-rivals", promise: "S45",
		pkg: subscription + "/owner", fn: "Judge.hasRival", edit: returns("false", "nil"),
		test: "TestExclusiveTakesAndCreatesNothingWithoutCertainty", testPkg: subscription,
	},
	{
		name: "publication-is-decided-again", promise: "S47",
		pkg: subscription + "/replacement", fn: "Replacer.publishedToken", edit: returns("token.Token{}", "false", "nil"),
		test: "TestNoChangeUndoesAPublishedTokenThatStatusMissed", testPkg: subscription,
	},
	{
		name: "token-is-not-checked", promise: "S45",
		pkg: subscription + "/secrets", fn: "Keeper.Unproven", edit: returns("nil", "nil"),
		test: "TestABackupFromBeforeARotationDoesNotReviveTheOldToken", testPkg: subscription,
	},
	{
		name: "any-policy-reattaches", promise: "S46",
		pkg: subscription + "/owner", fn: "Judge.MayReattach", edit: returns("true"),
		test: "TestARestoredSecretThatThePolicyRefusesNamesARemedyThatKeepsTheToken", testPkg: subscription,
	},

	// A newer gateway loses no field unseen and shows no secret, and an older one drops no guard.
	{
		name: "update-erases-unannounced", promise: "U10",
		pkg: lifecycle, fn: "external.unknownFields", edit: returns("nil"),
		test: "TestOptInField", testPkg: template,
	},
	{
		name: "dropped-field-is-ready", promise: "U11",
		pkg: lifecycle, fn: "CheckOptIns", edit: returns("nil"),
		test: "TestOptInField", testPkg: template,
	},
	{
		name: "takeover-erases-unknown-fields", promise: "U2",
		pkg: lifecycle, fn: "external.checkErasure", edit: returns("nil"),
		test: "TestUnknownFields", testPkg: template,
	},
	{
		name: "auth-shows-secret", promise: "U7",
		pkg: "internal/domain/translate", fn: "ClearAuthSecret", edit: returns(`""`),
		test: "TestOAuth2", testPkg: llmProvider,
	},
	{
		name: "credential-precedes-trial", promise: "L4",
		pkg: "internal/domain/translate", fn: "NeedsTrial", edit: returns("false"),
		test: "TestAuthPolicyOnOlderGateway", testPkg: llmProvider,
	},

	// A call gets its own artifact's policies, and a key its own URL.
	{
		name: "route-is-shared", promise: "O2",
		pkg: routing, fn: "Conflicts", edit: returns("nil"),
		test: "TestSharedRouteIsNotSent", testPkg: restAPI,
	},
	{
		name: "router-refuses-the-spec", promise: "O9",
		pkg: routeguard, fn: "newRefusals", edit: returns("nil"),
		test: "TestPortOutOfRange", testPkg: restAPI,
	},
	{
		name: "host-has-two-spellings", promise: "O10",
		pkg: routing, fn: "SpellingConflicts", edit: returns("nil"),
		test: "TestSecondSpellingIsNotSent", testPkg: restAPI,
	},
	{
		name: "graphql-has-no-route", promise: "Q1",
		pkg: gateway, fn: "GraphQLAPISpec.routes", edit: returns("nil"),
		test: "TestSharedRoute", testPkg: "internal/controller/graphqlapi",
	},
	{
		name: "undeployed-keeps-routes", promise: "O1",
		pkg: routeguard, fn: "HideUndeployed", edit: returns("$2"),
		test: "TestUndeployedTwinKeepsNoRoute", testPkg: restAPI,
	},
	{
		name: "key-precedes-url", promise: "K8",
		pkg: secrets, fn: "stage", edit: returns("nil"),
		test: "TestKeyAndURLChangeTogether", testPkg: llmProvider,
	},

	// Revocation comes first.
	{
		name: "revocation-waits-for-list", promise: "S23",
		pkg: subscription + "/update", fn: "Updater.Revoking", edit: returns("false"),
		test: "TestRevocationWhileListsFail", testPkg: subscription,
	},
	{
		name: "revocation-waits-for-check", promise: "S23",
		pkg: subscription, fn: "external.listUnlessRevoking", edit: forces("NeedsRevoking", false),
		test: "TestRevocationThroughAlias",
	},
	{
		name: "revocation-waits-for-backoff", promise: "S23",
		pkg: connection, fn: "ForRevocation", edit: returns("$1"),
		test: "TestListTimeoutAllowsOneRevocation",
	},
	{
		name: "revocation-fails-with-plan", promise: "S23",
		pkg: subscription + "/update", fn: "retryStatusAlone", edit: returns("false"),
		test: "TestStatusAloneAfterRefusal", testPkg: subscription,
	},
	{
		name: "revocation-trusts-old-status", promise: "S23",
		pkg: subscription + "/update", fn: "revocationPending", edit: forces("ObservedSinceEdit", true),
		test: "TestRevocationDespiteStaleStatus", testPkg: subscription,
	},
	{
		name: "chosen-id-is-not-read", promise: "S17",
		pkg: subscription + "/update", fn: "decideAssume", edit: forces("GatewayChoseID", true),
		test: "TestChosenIDIsReadFirst", testPkg: subscription,
	},
	{
		name: "revocation-is-undone", promise: "S23",
		pkg: subscription + "/update", fn: "Updater.Put", edit: forces("MayHaveBeenApplied", false),
		test: "TestRevocationIsUndoneLate", testPkg: subscription,
	},
	{
		name: "revocation-spares-copy", promise: "S23",
		pkg: subscription, fn: "external.observeCopy", edit: forces("NeedsRevoking", false),
		test: "TestCopyIsRevoked",
	},

	// One create makes one subscription.
	{
		name: "lost-create-not-recovered", promise: "S11",
		pkg: subscription, fn: "external.recoverPending", edit: returns("nil", "nil"),
		test: "TestLostResponse",
	},
	{
		name: "lost-create-counts-as-refused", promise: "S11",
		pkg: subscription, fn: "external.post", edit: forces("MayHaveBeenApplied", false),
		test: "TestLateCommit",
	},
	{
		name: "pending-create-not-restored", promise: "S11",
		pkg: record, fn: "RestoreAttempt", edit: returns(),
		test: "TestPendingCreateRemoved", testPkg: subscription,
	},
	{
		name: "stale-cache-is-reconciled", promise: "S11",
		pkg: scheduling, fn: "Writes.Lag", edit: returns("0"),
		test: "TestWaitsForCache",
	},

	// Adoption and import need proof.
	{
		name: "adoption-without-token", promise: "S8",
		pkg: subscription, fn: "external.prove", edit: returns("true", "nil"),
		test: "TestAdopt",
	},
	{
		name: "adoption-from-owner", promise: "S7",
		pkg: subscription + "/owner", fn: "unownedCandidates", edit: forces("taken", false),
		test: "TestDecideAdoption",
	},
	{
		name: "import-of-mismatch", promise: "S18",
		pkg: subscription + "/owner", fn: "describes", edit: returns("true"),
		test: "TestImportCheck", testPkg: subscription,
	},
	{
		name: "plan-ignores-adoption-policy", promise: "P1",
		pkg: lifecycle, fn: "nameFacts.decide", edit: forces("mayAdopt", true),
		test: "TestLifecycleByName/NameTaken", testPkg: plan,
	},
	{
		name: "api-ignores-owner-annotation", promise: "R2",
		pkg: lifecycle, fn: "classify", edit: returns("self"),
		test: "TestLifecycleByHandle/HandleTaken", testPkg: restAPI,
	},

	// An external resource has one owner, and tenants are isolated.
	{
		name: "rivals-are-ignored", promise: "S12",
		pkg: subscription + "/owner", fn: "Judge.rivals", edit: returns("nil", "nil"),
		test: "TestTie", testPkg: subscription,
	},
	{
		name: "lost-create-is-taken", promise: "S11",
		pkg: subscription + "/owner", fn: "Judge.createdForOther", edit: returns("false", "nil"),
		test: "TestLostCreateIsNotTaken", testPkg: subscription,
	},
	{
		name: "annotation-equals-status", promise: "S12",
		pkg: ownerindex, fn: "Loses", edit: forces("InStatus", false),
		test: "TestLoses",
	},
	{
		name: "reservation-is-shared", promise: "S12",
		pkg: ownerindex, fn: "Reservations.ReserveUntil", edit: returns("true"),
		test: "TestOneOfManyReserves",
	},
	{
		name: "takeover-within-cluster", promise: "A5",
		pkg: lifecycle, fn: "handleScheme.hasRival", edit: returns("false", "nil"),
		test: "TestLifecycleByHandle/TakeoverSparesThisCluster", testPkg: restAPI,
	},
	{
		name: "any-namespace-is-allowed", promise: "C5",
		pkg: connection, fn: "Pool.allowed", edit: returns("nil"),
		test: "TestTenancy",
	},
	{
		name: "id-addresses-another-path", promise: "S5",
		pkg: gateway, fn: "checkPathID", edit: returns("nil"),
		test: "TestUnsafeIDMakesNoCall",
	},

	// Absence needs proof.
	{
		name: "any-404-is-absence", promise: "S31",
		pkg: gateway, fn: "classifyNotFound", edit: returns("ReasonNotFound", `""`),
		test: "TestLifecycle/UnreadableIsNotAbsent", testPkg: restAPI,
	},
	{
		name: "api-404-needs-no-list", promise: "S31",
		pkg: connection, fn: "ReadRestAPI", edit: forces("IsNotFound", false),
		test: "TestFalse404ForAnAPI", testPkg: contract,
	},

	// Another gateway is not used until a user accepts it.
	{
		name: "subscription-follows-gateway", promise: "S36",
		pkg: identity, fn: "Target.Changed", edit: returns("false"),
		test: "TestGatewayChanged", testPkg: subscription,
	},
	{
		name: "copy-is-owned", promise: "S36",
		pkg: subscription + "/owner", fn: "Judge.IsCopy", edit: returns("false"),
		test: "TestCopyIsOwnedOnlyIfAccepted", testPkg: subscription,
	},
	{
		name: "api-follows-gateway", promise: "S36",
		pkg: lifecycle, fn: "gatewayFacts.elsewhere", edit: returns("false"),
		test: "TestLifecycle/EndpointChanged", testPkg: restAPI,
	},

	// Tokens stay secret and valid.
	{
		name: "echoed-secret-is-shown", promise: "A2",
		pkg: gateway, fn: "redactor.redact", edit: returns("$1"),
		test: "TestErrorText",
	},
	{
		name: "foreign-secret-is-used", promise: "S27",
		pkg: subscription + "/kubestore", fn: "IsConnectionSecretOf", edit: returns("true"),
		test: "TestConnectionSecretOfAnother", testPkg: subscription,
	},
	{
		name: "replaced-token-goes-unnoticed", promise: "S22",
		pkg: subscription + "/verdict", fn: "History.Changed", edit: returns("false"),
		test: "TestExternalWrites", testPkg: subscription,
	},
	{
		name: "rotation-loses-only-token", promise: "S27",
		pkg: subscription, fn: "external.checkRecreate", edit: forces("MayHaveChanged", false),
		test: "TestRotationDuringRecreate",
	},

	// Deletion removes the owned external resource, and no other.
	{
		name: "deletes-mismatch", promise: "S32",
		pkg: subscription + "/owner", fn: "Judge.FitsBaseline", edit: returns("true", "nil"),
		test: "TestDeleteOwnsNothing", testPkg: subscription,
	},
	{
		name: "deletes-foreign-api", promise: "R2",
		pkg: lifecycle, fn: "handleFacts.decideDeleting", edit: returns("decision{action: manage}"),
		test: "TestLifecycleByHandle/ForeignOwner$", testPkg: restAPI,
	},
	{
		name: "deletion-leaves-subscription", promise: "S33",
		pkg: subscription, fn: "external.findPendingToDelete", edit: returns("nil", "nil"),
		test: "TestDeleteWhileCreatePending",
	},
	{
		name: "deletion-takes-template-in-use", promise: "T1",
		pkg: template, fn: "adapter.CheckDelete", edit: returns("nil", "nil"),
		test: "TestTemplateInUse", testPkg: contract,
	},
	{
		name: "takes-foreign-key", promise: "Y2",
		pkg: apiKey, fn: "decide", edit: returns("create"),
		test: "TestOtherTeam",
	},
	{
		name: "deletion-leaves-key", promise: "Y1",
		pkg: apiKey, fn: "external.awaitCreate", edit: returns("nil"),
		test: "TestDeletionWaitsForLostCreate",
	},
	{
		name: "router-keeps-new-key", promise: "Y15",
		pkg: apiKey, fn: "external.isEarly", edit: returns("false"),
		test: "TestNewKeyEndsAtTheRouter",
	},
	{
		name: "publishes-key-before-router", promise: "Y9",
		pkg: apiKey, fn: "external.awaitRouter", edit: returns("false"),
		test: "TestRotationRefusesNoCall",
	},
	{
		name: "lost-value-ends-overlap", promise: "Y9",
		pkg: apiKey, fn: "keySet.superseded", edit: returns("names(s.old[min(1, len(s.old)):])"),
		test: "TestRepeatedLossesKeepTheValuesThatCallersHave",
	},
	{
		name: "lost-value-prolongs-overlap", promise: "Y9",
		pkg: apiKey, fn: "external.nextToRetire", edit: returns("$1", "$2"),
		test: "TestALostValueShortensNoOverlap",
	},
	{
		name: "lost-token-ends-overlap", promise: "S40",
		pkg: subscription + "/replacement", fn: "replacementFacts.lostInOverlap", edit: returns("false"),
		test: "TestALostTokenShortensNoOverlap", testPkg: subscription,
	},
	{
		name: "lost-token-ends-in-use", promise: "S40",
		pkg: subscription + "/replacement", fn: "replacementFacts.replacesCurrent", edit: forces("JustPublished", true),
		test: "TestALostTokenInUseIsReplacedAfterTheOverlap", testPkg: subscription,
	},
	{
		name: "ended-key-is-not-ready", promise: "Y11",
		pkg: apiKey, fn: "external.setAppliedAndReady", edit: forces("ended", false),
		test: "TestAnEndedKeyIsCurrent",
	},
	{
		name: "resumed-key-is-ready-early", promise: "Y11",
		pkg: apiKey, fn: "external.dropOutdatedReady", edit: forces("applied", true),
		test: "TestAnEndedKeyIsCurrent",
	},
	{
		name: "rebuild-renews-expired-key", promise: "Y5",
		pkg: apiKey, fn: "external.staysExpired", edit: returns("false"),
		test: "TestLostValueRenewsNoExpiredKey",
	},
	{
		name: "old-key-keeps-later-expiry", promise: "Y9",
		pkg: apiKey, fn: "external.shortenExpiry", edit: returns("s", "false"),
		test: "TestEarlierExpiryReachesBothKeys",
	},
	{
		name: "new-expiry-refuses-calls", promise: "Y3",
		pkg: apiKey, fn: "external.putExpiry", edit: returns("false", "false", "nil"),
		test: "TestNewExpiryRefusesNoCall",
	},
	{
		name: "leaked-key-stays", promise: "Y13",
		pkg: apiKey, fn: "external.planLeaks", edit: returns("step{}", "nil"),
		test: "TestLeakOfOneValueSparesTheOther",
	},
	{
		name: "leaked-key-comes-back", promise: "Y13",
		pkg: apiKey, fn: "hasLeaked", edit: returns("false"),
		test: "TestLeakedOwnValueStaysClosed",
	},
	{
		name: "ends-key-that-proxy-sends", promise: "Y10",
		pkg: apiKey, fn: "external.awaitProxies", edit: returns("false", `""`, "nil"),
		test: "TestOldKeyStaysForProxy", testPkg: contract,
	},
	{
		name: "product-deletes-api-in-use", promise: "R16",
		pkg: restAPI, fn: "adapter.CheckUnused", edit: returns("nil"),
		test: "TestKeptAPIPassesOn",
	},
	{
		name: "deletes-llm-provider-in-use", promise: "L5",
		pkg: llmProvider, fn: "adapter.CheckDelete", edit: returns("nil", "nil"),
		test: "TestKeptWhileProxyNamesIt",
	},
	{
		name: "creates-with-live-credential", promise: "L3",
		pkg: "internal/reconciler/artifact", fn: "trialOf", edit: returns("w"),
		test: "TestUndeployedFromTheStart", testPkg: llmProvider,
	},
	{
		name: "deletes-foreign-certificate", promise: "X3",
		pkg: "internal/domain/translate", fn: "BundleOwnerHash", edit: returns(`"0123456789abcdef"`),
		test: "TestOwners", testPkg: certificate,
	},
	{
		name: "deletion-leaves-certificate", promise: "X2",
		pkg: certificate, fn: "external.awaitUpload", edit: returns("nil"),
		test: "TestDeletionAwaitsLostUpload",
	},
	{
		name: "sends-usage-to-older-gateway", promise: "X7",
		pkg: certificate, fn: "external.checkSupport", edit: returns("nil"),
		test: "TestOlderGatewayGetsNoUsage",
	},
	{
		name: "import-changes-usage", promise: "X7",
		pkg: certificate, fn: "facts.fits", edit: returns("true"),
		test: "TestImportKeepsPurpose",
	},
	{
		name: "borrows-identity", promise: "X8",
		pkg: certificate, fn: "facts.fingerprint", edit: returns("f.recorded.identity.fingerprint"),
		test: "TestIdentityIsNotBorrowed",
	},
	{
		name: "deletes-ca-before-router", promise: "X9",
		pkg: certificate, fn: "retirement.isOver", edit: returns("!r.freeAt.IsZero()"),
		test: "TestRenewalOfNamedCA",
	},
	{
		name: "older-replica-deletes-ca-in-use", promise: "X7",
		pkg: "internal/domain/translate", fn: "NamesCertificate", edit: returns("false"),
		test: "TestOlderReplicaDeletesNothingInUse", testPkg: "internal/reconciler/mutualtls",
	},
	{
		name: "deletion-leaves-plan", promise: "S33",
		pkg: lifecycle, fn: "external.confirmGone", edit: returns("nil"),
		test: "TestLifecycle/DeletedDuringPendingCreate", testPkg: plan,
	},

	// A credential reaches only its own artifact, and the gateway can start again.
	{
		name: "deletion-takes-secret-in-use", promise: "K5",
		pkg: secrets, fn: "DecideRemoval", edit: returns("Removal{handle: $1}", "nil"),
		test: "TestDeleteInUse", testPkg: secret,
	},
	{
		name: "rotation-stays-behind", promise: "K3",
		pkg: secrets, fn: "decideRevision", edit: forces("HasValue", true),
		test: "TestSecretRotation", testPkg: restAPI,
	},
	{
		name: "tenant-uses-observed-secret", promise: "K6",
		pkg: secrets, fn: "Set.checkOwned", edit: returns("nil"),
		test: "TestManagedSecretInAuth", testPkg: contract,
	},

	// A replacement refuses no call, and leaves no token working that should not.
	{
		name: "replacement-outruns-router", promise: "S37",
		pkg: subscription + "/replacement", fn: "Replacer.plannedPhaseEnd", edit: forces("Unpublished", false),
		test: "TestReplaceWithNewToken", testPkg: subscription,
	},
	{
		name: "revocation-spares-second", promise: "S40",
		pkg: subscription + "/replacement", fn: "Replacer.putStatuses", edit: returns("nil"),
		test: "TestStatusReachesBoth", testPkg: subscription,
	},
	{
		name: "deletion-leaves-second", promise: "S40",
		pkg: subscription + "/replacement", fn: "Replacer.Restore", edit: returns("nil"),
		test: "TestDeletionReachesBoth", testPkg: subscription,
	},

	// A leaked token never becomes valid again.
	{
		name: "leaked-token-is-sent", promise: "S50",
		pkg: subscription + "/secrets", fn: "ReadToken", edit: forces("ContainsFunc", false),
		test: "TestLeakedTokenIsNeverSent", testPkg: subscription,
	},
	{
		name: "leak-is-deleted-with-its-resource", promise: "A14",
		pkg: "internal/reconciler/successor", fn: "Credentials.leaksOf", edit: returns("nil"),
		test: "TestALeakedTokenNeverPassesToASuccessor", testPkg: subscription,
	},
	{
		name: "deleted-access-passes-its-token-on", promise: "A14",
		pkg: "internal/domain/succession", fn: "objection", edit: forces("OfAccess", false),
		test: "TestAnAccessHasNoSuccessor", testPkg: subscription,
	},
	{
		name: "leak-is-removed-without-proof", promise: "S50",
		pkg: subscription + "/leakguard", fn: "Guard.describeActive", edit: returns(`""`),
		test: "TestShortLives", testPkg: life,
	},
	{
		name: "former-gateway-is-forgotten", promise: "S36",
		pkg: "internal/reconciler/rules", fn: "LeakAtFormerGateway", edit: returns(`""`),
		test: "TestMoves", testPkg: life,
	},
	{
		name: "unapplied-path-is-published", promise: "S27",
		pkg: "internal/domain/translate", fn: "InvocationAt", edit: returns("ServedInvocation{Invocation: asked}"),
		test: "TestShortLives", testPkg: life,
	},
	{
		name: "old-state-is-believed", promise: "S50",
		pkg: "internal/domain/leak", fn: "Record.ReopenUnconfirmed", edit: returns(),
		test: "TestShortLives", testPkg: life,
	},
	{
		name: "leak-ends-good-token", promise: "S50",
		pkg: subscription + "/leakguard", fn: "facts.holdersOf", edit: returns("verdict.Holders{}"),
		test: "TestShortLives", testPkg: life,
	},
	{
		name: "revived-subscription-stays", promise: "S53",
		pkg: subscription + "/leakguard", fn: "Guard.FindRevived", edit: returns(),
		test: "TestShortLives", testPkg: life,
	},
	{
		name: "token-goes-without-its-plan", promise: "S37",
		pkg: subscription + "/replacement", fn: "replacementFacts.secondIsObsolete", edit: forces("PlanUnresolved", false),
		test: "TestUndeployedPlanFollowsToken", testPkg: subscription,
	},
	{
		name: "refused-creates-token-counts", promise: "S26",
		pkg: subscription + "/secrets", fn: "Ledger.NotSent", edit: returns(`"example.org/other"`),
		test: "TestImportAfterConflict", testPkg: subscription,
	},
	{
		name: "restored-token-is-sent", promise: "S53",
		pkg: subscription + "/secrets", fn: "decideDoubt", edit: returns("false"),
		test: "TestShortLives", testPkg: life,
	},
	{
		name: "rename-imports-a-former-id", promise: "A14",
		pkg: subscription, fn: "external.refuseReplacedID", edit: returns("nil"),
		test: "TestAReplacedIDBringsNoTokenBack",
	},
	{
		name: "successor-does-not-wait", promise: "A14",
		pkg: subscription, fn: "external.awaitPredecessor", edit: returns("nil"),
		test: "TestARenameOfResourceAndSecretKeepsTheToken",
	},
	{
		name: "delete-outruns-a-late-create", promise: "S33",
		pkg: subscription, fn: "external.outlastEarlierCreate", edit: returns("nil"),
		test: "TestDeleteAfterRepeatedCreate",
	},
	{
		name: "restored-token-is-created", promise: "S53",
		pkg: subscription, fn: "external.observeRestoredToken", edit: returns("nil", "nil"),
		test: "TestSnapshotFromBeforeALeak",
	},
	{
		name: "restored-gateway-costs-token", promise: "S53",
		pkg: subscription + "/secrets", fn: "doubtFacts.gatewayIsBehind", edit: returns("false"),
		test: "TestRestoredGatewayGetsTheTokenBack", testPkg: subscription,
	},
	{
		name: "restored-gateway-reopens-no-leak", promise: "S53",
		pkg: "internal/domain/leak", fn: "Record.Revive", edit: returns(),
		test: "TestRestoredGatewayGetsTheTokenBack", testPkg: subscription,
	},
	{
		name: "clock-follows-unanswered-create", promise: "S11",
		pkg: subscription, fn: "external.newAttempt", edit: forces("earlierPending", false),
		test: "TestCreateAfterUnansweredCreateLists",
	},
	{
		name: "sibling-counts-as-proof", promise: "S50",
		pkg: subscription + "/verdict", fn: "Of", edit: forces("NeedsProof", false),
		test: "TestSiblingIsNoProof", testPkg: subscription,
	},
	{
		name: "restored-key-is-posted", promise: "S53",
		pkg: apiKey, fn: "external.dropWithdrawn", edit: returns("$3", "nil"),
		test: "TestShortLives", testPkg: life,
	},

	// A resource with a problem still ends access.
	{
		name: "change-leaves-write-waiting", promise: "A3",
		pkg: scheduling, fn: "memories.noteChange", edit: returns(),
		test: "TestRepeat", testPkg: scheduling,
	},
	{
		name: "wake-up-ends-pause", promise: "A3",
		pkg: scheduling, fn: "pause.admitEarlyTry", edit: returns("true"),
		test: "TestPause", testPkg: scheduling,
	},
	{
		name: "short-waits-never-grow", promise: "A3",
		pkg: scheduling, fn: "decideShortWait", edit: returns("minPause"),
		test: "TestPause", testPkg: scheduling,
	},
	{
		name: "withdrawal-waits-for-pause", promise: "A3",
		pkg: scheduling, fn: "demandOf", edit: returns(`""`),
		test: "TestPause", testPkg: scheduling,
	},
	{
		name: "undeploy-waits-for-spec", promise: "O6",
		pkg: "internal/reconciler/artifact", fn: "Undeploy", edit: returns("nil"),
		test: "TestUndeployTravelsAlone", testPkg: restAPI,
	},
	{
		name: "read-proves-undeploy", promise: "O6",
		pkg: "internal/reconciler/lifecycle", fn: "UndeployIsUnanswered", edit: returns("false"),
		test: "TestUndeployTravelsAlone", testPkg: restAPI,
	},

	// A deletion destroys nothing that somebody still needs.
	{
		name: "deletion-destroys-credentials", promise: "R18",
		pkg: lifecycle, fn: "scope.checkCredentials", edit: returns("nil", "nil"),
		test: "TestOnlyIrreplaceableCredentialsKeepAnAPI", testPkg: restAPI,
	},
	{
		name: "soft-deleted-api-serves-calls", promise: "R18",
		pkg: lifecycle, fn: "external.sendUndeploy", edit: returns("true", "nil"),
		test: "TestOnlyIrreplaceableCredentialsKeepAnAPI", testPkg: restAPI,
	},
	{
		name: "other-namespace-takes-soft-deleted-api", promise: "R18",
		pkg: lifecycle, fn: "handleScheme.isSoftDeletedHere", edit: returns("id.SoftDeleted"),
		test: "TestUndeployTravelsAlone", testPkg: restAPI,
	},
	{
		name: "imported-token-leaves-soft-deleted-api", promise: "R18",
		pkg: subscription, fn: "external.whyTokenStays", edit: returns(`""`),
		test: "TestManagedCredentialsLeaveASoftDeletedAPI", testPkg: restAPI,
	},
	{
		name: "copy-for-another-customer-succeeds", promise: "A14",
		pkg: "internal/domain/succession", fn: "compareAPIs", edit: returns("true", "false"),
		test: "TestJudge",
	},
	{
		name: "api-with-delete-credentials-has-a-successor", promise: "A14",
		pkg: "internal/domain/succession", fn: "objection", edit: forces("DeletesCredentials", false),
		test: "TestJudge",
	},
	{
		name: "former-name-passes-a-key-to-another-caller", promise: "A14",
		pkg: "internal/domain/succession", fn: "Judge", edit: forces("DefaultID", false),
		test: "TestAFormerNameLinksOnlyWithAFormerSecret", testPkg: apiKey,
	},
	{
		name: "second-rename-strands-the-secret", promise: "A14",
		pkg: "internal/reconciler/successor", fn: "Credentials.isStranded", edit: returns("false"),
		test: "TestSecondRenameInterruptsAHandOver", testPkg: life,
	},
	{
		name: "revert-leaves-token-on-other-api", promise: "A14",
		pkg: "internal/domain/selection", fn: "Lead.IsBack", edit: returns("false"),
		test: "TestWholeCommits", testPkg: life,
	},
	{
		name: "revert-keeps-own-token-from-its-api", promise: "A14",
		pkg: "internal/reconciler/successor", fn: "reader.addressOfSuccessor", edit: returns("r.issued().Address"),
		test: "TestRevertGivesASelectorItsOwnValueBack", testPkg: life,
	},
	{
		name: "pasted-token-deletes-subscription", promise: "S38",
		pkg: subscription + "/secrets", fn: "Keeper.RefusePasted", edit: returns("nil"),
		test: "TestAPastedTokenGetsNoSubscriptionDeleted", testPkg: subscription,
	},
	{
		name: "plan-trusts-token-beside-import", promise: "S38",
		pkg: subscription + "/secrets", fn: "Keeper.refuseIfOtherTokensUnknown", edit: returns("nil"),
		test: "TestAPastedTokenGetsNoSubscriptionDeleted", testPkg: subscription,
	},
	{
		name: "diff-predicts-a-refused-plan", promise: "S38",
		pkg: subscription + "/replacement", fn: "Replacer.expectsConflict", edit: returns("false"),
		test: "TestDiffPredictsThePlanOfAnImport", testPkg: "internal/cli/diff",
	},
	{
		name: "prune-deletes-renamed-object", promise: "A14",
		pkg: lifecycle, fn: "handleScheme.passOn", edit: returns("false", "nil"),
		test: "TestLifecycle", testPkg: restAPI,
	},

	// A product's withdrawal needs only the provider.
	{
		name: "veto-spares-key", promise: "R10",
		pkg: apiKey, fn: "external.suspended", edit: returns("e.cr.Spec.Suspended"),
		test: "TestProductWithdraws",
	},
	{
		name: "veto-judges-requested-plan", promise: "R10",
		pkg: "internal/reconciler/selfservice", fn: "facts.planWithID", edit: returns("f.Plan"),
		test: "TestRefusedMove", testPkg: subscription,
	},
	{
		name: "veto-spares-old-token", promise: "R10",
		pkg: subscription + "/replacement", fn: "Replacer.statusForSecond", edit: returns("$1"),
		test: "TestOldTokenOfRefusedPlan", testPkg: subscription,
	},
	{
		name: "team-waits-for-crossplane", promise: "R17",
		pkg: "internal/domain/grant", fn: "TeamWithdrawal.Reason", edit: returns(`""`),
		test: "TestTeamWithdraws", testPkg: subscription,
	},
	{
		name: "leak-of-access-waits-for-crossplane", promise: "R17",
		pkg: withdrawal, fn: "Veto.Leaks", edit: returns("leak.Join($1.GetAnnotations()[v1alpha1.AnnotationLeaked])"),
		test: "TestTeamReportsLeak", testPkg: subscription,
	},
	{
		name: "veto-is-not-recorded", promise: "R10",
		pkg: "internal/reconciler/scheduling", fn: "Kind.recordVeto", edit: forces("Outdated", false),
		test: "TestProductOnlyCloses", testPkg: subscription,
	},

	// A composition takes nothing that it did not make.
	{
		name: "product-takes-any-name", promise: "R15",
		pkg: "internal/function", fn: "isForeign", edit: returns("false"),
		test: "TestTakenNames",
	},

	// diff fails the gate for a withdrawal that would not arrive.
	{
		name: "paused-revocation-passes", promise: "G5",
		pkg: "internal/cli/diff", fn: "findings.action", edit: forces("noEffect", false),
		test: "TestWithdrawalWithoutEffect",
	},
}
