# Two regions, and a zone that both have.
apiVersion: bindy.firestoned.io/v1beta1
kind: Bind9Instance
metadata: {name: east-primary, labels: {region: east, dns-role: primary}}
spec: {replicas: 1}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: Bind9Instance
metadata: {name: east-secondary, labels: {region: east, dns-role: secondary}}
spec: {replicas: 2}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: Bind9Instance
metadata: {name: west-primary, labels: {region: west, dns-role: primary}}
spec: {replicas: 1}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: Bind9Instance
metadata: {name: west-secondary, labels: {region: west, dns-role: secondary}}
spec: {replicas: 2}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: DNSZone
metadata: {name: both}
spec: {zoneName: both.example, instanceSelector: {matchLabels: {dns-role: primary}}}
