# A zone with a record of each kind, and so many more zones that members take their end for an accident.
apiVersion: bindy.firestoned.io/v1beta1
kind: Bind9Cluster
metadata: {name: alone}
spec: {primary: {replicas: 1}}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: DNSZone
metadata: {name: all}
spec:
  zoneName: all.example
  clusterRef: alone
  soaRecord: {primaryNs: ns.example.net., adminEmail: dns.example.net., serial: 1, refresh: 3600, retry: 600, expire: 604800, negativeTtl: 60}
  recordsFrom: [{selector: {matchLabels: {zone: all}}}]
  records: [{name: inline, type: A, values: [192.0.2.9]}]
---
apiVersion: bindy.firestoned.io/v1beta1
kind: DNSZone
metadata: {name: second}
spec: {zoneName: second.example, clusterRef: alone}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: DNSZone
metadata: {name: third}
spec: {zoneName: third.example, clusterRef: alone}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: ARecord
metadata: {name: a, labels: {zone: all, bindy.firestoned.io/managed-by: scout}}
spec: {name: www, ipv4Addresses: [192.0.2.1]}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: AAAARecord
metadata: {name: aaaa, labels: {zone: all}}
spec: {name: www, ipv6Addresses: ["2001:db8::1"]}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: CNAMERecord
metadata: {name: cname, labels: {zone: all}}
spec: {name: alias, target: www.all.example.}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: MXRecord
metadata: {name: mx, labels: {zone: all}}
spec: {name: "@", priority: 10, mailServer: mail.example.net.}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: TXTRecord
metadata: {name: txt, labels: {zone: all}}
spec: {name: "@", text: [hello]}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: NSRecord
metadata: {name: ns, labels: {zone: all}}
spec: {name: "@", nameserver: ns2.example.net.}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: SRVRecord
metadata: {name: srv, labels: {zone: all}}
spec: {name: _ldap._tcp, priority: 1, weight: 2, port: 389, target: www.all.example.}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: CAARecord
metadata: {name: caa, labels: {zone: all}}
spec: {name: "@", flags: 0, tag: issue, value: ca.example}
---
apiVersion: bindy.firestoned.io/v1beta1
kind: PTRRecord
metadata: {name: ptr, labels: {zone: all}}
spec: {name: back, target: www.all.example.}
