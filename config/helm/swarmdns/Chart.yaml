apiVersion: v2
name: swarmdns
description: A clustered authoritative DNS server
type: application
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">=1.27.0-0"
keywords: [dns, dnssec, authoritative]
