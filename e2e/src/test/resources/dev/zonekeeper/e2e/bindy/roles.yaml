# A label says which is which.
apiVersion: bindy.firestoned.io/v1beta1
kind: Bind9Instance
metadata: {name: dns, labels: {dns-role: primary}}
spec: {replicas: 2}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: Bind9Instance
metadata: {name: copies, labels: {dns-role: secondary}}
spec: {replicas: 2}
