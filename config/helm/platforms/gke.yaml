# Google Kubernetes Engine 1.33.1-gke.1779000 or newer. Checked against the GKE documentation, but not run on GKE.
service:
  loadBalancerClass: networking.gke.io/l4-regional-external
  # Only clusters that were created with 1.34.1-gke.2190000 or newer support UDP and TCP in one Service.
  separateProtocols: true
  # Replace this example with a static external address in the cluster's region. Both Services share it.
  loadBalancerIP: 192.0.2.53
