# k3s with its built-in ServiceLB. Checked against the k3s documentation, but not run on k3s.
#
# ServiceLB redirects port 53 on all addresses of each Node, including 127.0.0.53. If /etc/resolv.conf names a local
# address, the Node can then resolve no names and pull no images. Before you install the chart, point that file to
# a resolver on another host. With systemd-resolved, run this command on each Node:
#
#   ln -sf /run/systemd/resolve/resolv.conf /etc/resolv.conf
#
# Behind NAT, do not set node-external-ip in k3s, because it breaks externalTrafficPolicy: Local.
persistence:
  storageClass: local-path
service:
  # Only one Service can use port 53 of a Node. Use the addresses of the pods' Nodes for the NS records.
  perPod: {enabled: false}
