apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: dnszones.zonekeeper.dev
spec:
  group: zonekeeper.dev
  names:
    kind: DNSZone
    categories:
    - zonekeeper
    plural: dnszones
    shortNames:
    - dz
    - zone
    - zones
    singular: dnszone
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - name: Zone
      type: string
      jsonPath: .spec.zoneName
      priority: 0
    - name: Cluster
      type: string
      jsonPath: .spec.clusterRef
      priority: 0
    - name: Provider
      type: string
      jsonPath: .spec.clusterProviderRef
      priority: 1
    - name: Records
      type: string
      jsonPath: .status.recordsCount
      priority: 0
    - name: Serial
      type: string
      jsonPath: .status.serial
      priority: 0
    - name: Ready
      type: string
      jsonPath: ".status.conditions[?(@.type=='Ready')].status"
      priority: 0
    - name: Reason
      type: string
      jsonPath: ".status.conditions[?(@.type=='Ready')].reason"
      priority: 1
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              alsoNotify:
                description: "Secondaries elsewhere that are told of each change, as address:port. They transfer the zone with an UpdateKey whose client is secondary."
                items:
                  maxLength: 60
                  type: string
                maxItems: 16
                type: array
              bind9InstancesFrom:
                description: "Which Bind9Instances of its cluster may have the zone: each that one of these selectors is for. Not set: all. Empty: none."
                items:
                  properties:
                    selector:
                      description: By their labels.
                      properties:
                        matchExpressions:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                                enum:
                                - In
                                - NotIn
                                - Exists
                                - DoesNotExist
                              values:
                                items:
                                  type: string
                                type: array
                            type: object
                            required:
                            - key
                            - operator
                            anyOf:
                            - required:
                              - values
                              properties:
                                values:
                                  minItems: 1
                            - properties:
                                operator:
                                  enum:
                                  - Exists
                                  - DoesNotExist
                          type: array
                        matchLabels:
                          additionalProperties:
                            type: string
                          type: object
                      type: object
                  required:
                  - selector
                  type: object
                maxItems: 64
                type: array
              clusterProviderRef:
                description: The ClusterBind9Provider whose cluster serves the zone.
                pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"
                type: string
              clusterRef:
                description: "The cluster of this namespace that serves the zone: a Bind9Cluster, or the release of the chart."
                pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"
                type: string
              importFrom:
                description: "What the zone begins with: the content of one that exists. Read once, when the zone is made."
                properties:
                  configMap:
                    description: A zone file in a ConfigMap of this namespace.
                    properties:
                      key:
                        description: The key in its data.
                        maxLength: 253
                        pattern: "^[-._a-zA-Z0-9]+$"
                        type: string
                      name:
                        description: The object's name.
                        pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"
                        type: string
                    required:
                    - key
                    - name
                    type: object
                  server:
                    description: A name server that gives the zone out (AXFR).
                    properties:
                      address:
                        description: "An address or a name, and a port if it is not 53."
                        maxLength: 260
                        type: string
                      keySecret:
                        description: "A TSIG key in BIND's syntax, in a Secret of this namespace. Not set: it is asked without one."
                        properties:
                          key:
                            description: The key in its data.
                            maxLength: 253
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: The object's name.
                            pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"
                            type: string
                        required:
                        - key
                        - name
                        type: object
                    required:
                    - address
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "importFrom: expected either configMap or server"
                  rule: has(self.configMap) != has(self.server)
              nameServers:
                description: "The zone's name servers: where resolvers and the parent zone send queries. Not set: those that it has stay."
                items:
                  properties:
                    hostname:
                      description: "An absolute name, with a dot at its end: ns1.example.com."
                      maxLength: 254
                      pattern: "^(\\.|[A-Za-z0-9_]([A-Za-z0-9_./-]*[A-Za-z0-9_])?\\.)$"
                      type: string
                    ipv4Address:
                      description: "Its address, if the name is in this zone."
                      maxLength: 15
                      type: string
                    ipv6Address:
                      description: "Its address, if the name is in this zone."
                      maxLength: 45
                      type: string
                  required:
                  - hostname
                  type: object
                  x-kubernetes-validations:
                  - message: "ipv4Address: expected an IPv4 address such as 192.0.2.53"
                    rule: '!has(self.ipv4Address) || (isIP(self.ipv4Address) && ip(self.ipv4Address).family() == 4)'
                  - message: "ipv6Address: expected an IPv6 address such as 2001:db8::53"
                    rule: '!has(self.ipv6Address) || (isIP(self.ipv6Address) && ip(self.ipv6Address).family() == 6)'
                maxItems: 64
                type: array
              recordsFrom:
                description: "Which records of this namespace are in the zone, besides those that name it: each that one of these selectors is for."
                items:
                  properties:
                    selector:
                      description: By their labels.
                      properties:
                        matchExpressions:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                                enum:
                                - In
                                - NotIn
                                - Exists
                                - DoesNotExist
                              values:
                                items:
                                  type: string
                                type: array
                            type: object
                            required:
                            - key
                            - operator
                            anyOf:
                            - required:
                              - values
                              properties:
                                values:
                                  minItems: 1
                            - properties:
                                operator:
                                  enum:
                                  - Exists
                                  - DoesNotExist
                          type: array
                        matchLabels:
                          additionalProperties:
                            type: string
                          type: object
                      type: object
                  required:
                  - selector
                  type: object
                maxItems: 64
                type: array
              soaRecord:
                description: The zone's SOA record. What is not set stays as it is. The serial is the cluster's own.
                properties:
                  adminEmail:
                    description: "Who is responsible: hostmaster@example.com, or hostmaster.example.com."
                    maxLength: 254
                    pattern: "^[^\\s\"();]+$"
                    type: string
                  expire:
                    description: "How long they answer without having heard of it, in seconds."
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  negativeTtl:
                    description: "How long resolvers may keep that a name does not exist, in seconds."
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  primaryNs:
                    description: "The name of the primary. Not set: the first name server."
                    maxLength: 254
                    pattern: "^(\\.|[A-Za-z0-9_]([A-Za-z0-9_./-]*[A-Za-z0-9_])?\\.)$"
                    type: string
                  refresh:
                    description: "How often secondaries ask whether there is news, in seconds."
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  retry:
                    description: "How soon they ask again without an answer, in seconds."
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                type: object
              ttl:
                description: "The TTL of declared records that say none, in seconds. Not set: 3600."
                maximum: 2147483647
                minimum: 0
                type: integer
              zoneName:
                description: "The zone's name, such as example.com."
                maxLength: 253
                pattern: "^[A-Za-z0-9_]([A-Za-z0-9_./-]*[A-Za-z0-9_])?[.]?$"
                type: string
            required:
            - zoneName
            type: object
            x-kubernetes-validations:
            - message: expected either clusterRef or clusterProviderRef
              rule: has(self.clusterRef) != has(self.clusterProviderRef)
            - message: "zoneName: cannot be changed; another zone is another resource"
              rule: self.zoneName == oldSelf.zoneName
            - message: "clusterRef, clusterProviderRef: cannot be changed; a zone of another cluster is another resource (importFrom: server brings its content)"
              rule: has(self.clusterRef) == has(oldSelf.clusterRef) && (!has(self.clusterRef) || self.clusterRef == oldSelf.clusterRef) && (!has(self.clusterProviderRef) || self.clusterProviderRef == oldSelf.clusterProviderRef)
          status:
            properties:
              cluster:
                description: "The cluster that it is on: namespace/name."
                type: string
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      type: string
                    type:
                      type: string
                  type: object
                type: array
              declared:
                description: The record sets that are kept as resources declare them.
                items:
                  type: string
                type: array
              digests:
                description: "Digests of the declared records in these sets, and of who declares them: only those go with their resources."
                type: string
              imported:
                description: Whether the content of importFrom is in the zone.
                type: boolean
              observedGeneration:
                description: The generation of the spec that this is about.
                type: integer
              recordsCount:
                description: How many resources have records in the zone.
                type: integer
              serial:
                description: The zone's serial when it was last looked at.
                type: integer
              server:
                description: "The address of the server that has them, where somebody else runs it."
                type: string
              zoneId:
                description: The id of an earlier resource's zone that this one goes on with.
                type: string
            type: object
            x-kubernetes-preserve-unknown-fields: true
        type: object
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
