# Lists what the provider would change at the gateway after a restore, one resource on each line.
# Leaves out what diff cannot compare: after a restore, that is the token of nearly every Subscription.
# See docs/backup.md#3-repeat-later-withdrawals.
#
#   kubectl apiplatform diff -f - -o json | jq -rf examples/backup/undone.jq
.resources[]
| select(.resumes or (.action != "unchanged" and .action != "unknown"))
# A leaked value that stays ended undoes nothing.
| select(.resumes or .reason != "CredentialLeaked")
| ["\(.kind) \(.namespace)/\(.name): \(.action)", (.changes[]? | "\(.path) \(.from) -> \(.to)")]
| join(", ")
