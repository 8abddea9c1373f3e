# Amazon EKS with the AWS Load Balancer Controller 2.13 or newer. Checked against their documentation, but not run
# on EKS. The volumes need a default StorageClass, or persistence.storageClass.
#
# Make rolling upgrades wait until the load balancer uses each new pod:
#
#   kubectl label namespace dns elbv2.k8s.aws/pod-readiness-gate-inject=enabled
#
# Do not enable the PROXY protocol; see docs/proxies.md.
service:
  loadBalancerClass: service.k8s.aws/nlb
  annotations:
    # Without this annotation, the controller creates only the UDP listener.
    service.beta.kubernetes.io/aws-load-balancer-enable-tcp-udp-listener: "true"
    service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
    service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
    # The address of an availability zone must keep answering while the pod in that zone restarts.
    service.beta.kubernetes.io/aws-load-balancer-attributes: load_balancing.cross_zone.enabled=true
    # For fixed addresses, list one Elastic IP per subnet instead of setting loadBalancerIP.
    # service.beta.kubernetes.io/aws-load-balancer-eip-allocations: eipalloc-A,eipalloc-B,eipalloc-C
