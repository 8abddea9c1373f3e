# OpenShift with the security context constraint restricted-v2. Checked against the OpenShift documentation, but not
# run on OpenShift. The Service needs a load balancer that supports UDP, such as MetalLB.

# OpenShift assigns IDs from the project's range, and rejects other IDs.
podSecurityContext: {runAsUser: "", runAsGroup: "", fsGroup: ""}
# The lookup needs a ClusterRole. Enable it if you are a cluster administrator.
zoneLookup: {enabled: false}
