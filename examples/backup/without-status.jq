# Turns the output of kubectl get -o json into manifests that you can create again.
# Removes status and the metadata that the cluster sets. Keeps annotations, because they
# record which gateway objects each resource owns.
#
#   kubectl get gwsub -o json | jq -f examples/backup/without-status.jq > backup.json
def bare:
  del(.status)
  # With this annotation, the first apply after the restore would drop the decisions of a product's owner.
  | if .kind == "APIProduct" then del(.metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]) else . end
  | del(.metadata["uid", "resourceVersion", "generation", "creationTimestamp", "managedFields", "ownerReferences", "finalizers", "selfLink"]);

if .kind == "List" then {apiVersion, kind, items: [.items[] | bare]} else bare end
