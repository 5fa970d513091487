# A cluster, two zones that name it, and records by their labels.
apiVersion: bindy.firestoned.io/v1beta1
kind: Bind9Cluster
metadata: {name: dns}
spec: {primary: {replicas: 2}, secondary: {replicas: 1}, global: {recursion: false}}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: DNSZone
metadata: {name: one}
spec:
  zoneName: one.example
  clusterRef: dns
  soaRecord: {primaryNs: ns.example.net., adminEmail: dns.example.net., serial: 1, refresh: 3600, retry: 600, expire: 604800, negativeTtl: 60}
  recordsFrom: [{selector: {matchLabels: {zone: one}}}]
---
apiVersion: bindy.firestoned.io/v1beta1
kind: DNSZone
metadata: {name: two}
spec:
  zoneName: two.example
  clusterRef: dns
  soaRecord: {primaryNs: ns.example.net., adminEmail: dns.example.net., serial: 1, refresh: 3600, retry: 600, expire: 604800, negativeTtl: 60}
  recordsFrom: [{selector: {matchLabels: {zone: two}}}]
---
apiVersion: bindy.firestoned.io/v1beta1
kind: ARecord
metadata: {name: one, labels: {zone: one}}
spec: {name: www, ipv4Addresses: [192.0.2.1]}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: ARecord
metadata: {name: two, labels: {zone: two}}
spec: {name: www, ipv4Addresses: [192.0.2.2]}
