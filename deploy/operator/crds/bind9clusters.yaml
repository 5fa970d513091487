apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bind9clusters.zonekeeper.dev
spec:
  group: zonekeeper.dev
  names:
    kind: Bind9Cluster
    categories:
    - zonekeeper
    plural: bind9clusters
    shortNames:
    - b9c
    singular: bind9cluster
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - name: Leader
      type: string
      jsonPath: .status.leader
      priority: 0
    - name: In sync
      type: string
      jsonPath: .status.inSyncCount
      priority: 0
    - name: Primaries
      type: string
      jsonPath: .status.primaries
      priority: 0
    - name: Secondaries
      type: string
      jsonPath: .status.secondaries
      priority: 0
    - name: Zones
      type: string
      jsonPath: .status.zonesCount
      priority: 0
    - name: Writes
      type: string
      jsonPath: ".status.conditions[?(@.type=='WritesAvailable')].status"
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
              access:
                description: Who may reach the pods.
                properties:
                  http:
                    description: "Who may read status and metrics besides members and the kubelet, such as Prometheus."
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                            except:
                              items:
                                type: string
                              type: array
                          type: object
                        namespaceSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        podSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                      type: object
                    type: array
                  limited:
                    description: "Whether there are network policies. Not set: yes."
                    type: boolean
                  queries:
                    description: "Who may send queries. Not set: everybody."
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                            except:
                              items:
                                type: string
                              type: array
                          type: object
                        namespaceSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        podSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                      type: object
                    type: array
                  updates:
                    description: "Who may send updates. Not set: everybody."
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                            except:
                              items:
                                type: string
                              type: array
                          type: object
                        namespaceSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        podSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                      type: object
                    type: array
                type: object
              external:
                description: "A name server that somebody else runs and that takes updates (RFC 2136): BIND, a Zonekeeper cluster elsewhere, any other. Its zones must be there; the operator runs nothing then, and all other fields are of no use."
                properties:
                  address:
                    description: "An address or a name, and a port if it is not 53."
                    maxLength: 260
                    type: string
                  keySecret:
                    description: "A TSIG key in BIND's syntax, in a Secret of this namespace, that may change and transfer the zones."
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
                - keySecret
                type: object
              image:
                description: "Not set: the operator's own image."
                properties:
                  image:
                    description: "With its tag or digest. Not set: the operator's own."
                    maxLength: 1024
                    pattern: "^[^\\s]+$"
                    type: string
                  imagePullPolicy:
                    pattern: ^(Always|IfNotPresent|Never)$
                    type: string
                  imagePullSecrets:
                    description: Names of Secrets of the namespace.
                    items:
                      type: string
                    type: array
                type: object
              minInSync:
                description: "How many primaries, the leader counted, must hold an update before it is acknowledged. Not set: 2, or 1 of a single one."
                maximum: 99
                minimum: 1
                type: integer
              nameServers:
                description: "What zones say of their name servers that do not say it themselves. Not set: the cluster's own Services, by names that only pods find."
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
              pods:
                description: What all pods have.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    type: object
                  heapMiB:
                    description: "An agent's heap without its reserve, in MiB: 96, and 1 for each 64 zones. Not set: 128."
                    maximum: 65536
                    minimum: 96
                    type: integer
                  javaOptions:
                    description: "More options for the agents' java, with spaces between them."
                    type: string
                  labels:
                    additionalProperties:
                      type: string
                    description: "Labels beside their own, such as a policy asks for."
                    type: object
                  nodeSelector:
                    additionalProperties:
                      type: string
                    type: object
                  priorityClassName:
                    type: string
                  serviceAccountName:
                    description: "An account of yours, with the rights that members need. Not set: one is made."
                    pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"
                    type: string
                  stopDelaySeconds:
                    description: "How long a pod that shall end still answers, so that load balancers have forgotten it when it stops. Not set: 5."
                    maximum: 9999
                    minimum: 0
                    type: integer
                  terminationGracePeriodSeconds:
                    description: "How long a pod may take to end. Not set: 30."
                    maximum: 86400
                    minimum: 17
                    type: integer
                  tolerations:
                    items:
                      properties:
                        effect:
                          type: string
                        key:
                          type: string
                        operator:
                          type: string
                        tolerationSeconds:
                          type: integer
                        value:
                          type: string
                      type: object
                    type: array
                type: object
              primary:
                description: The members that may take writes.
                properties:
                  maxUnavailable:
                    description: "How many may be evicted at once. Not set: 1 where minInSync are left then, else 0."
                    maximum: 99
                    minimum: 0
                    type: integer
                  onePerNode:
                    description: "true: never two of them on one node. One that finds no node of its own waits for it."
                    type: boolean
                  placement:
                    description: "Where they run, beside what pods says of all."
                    properties:
                      nodeAffinity:
                        description: "What else their nodes must be, or should be, as pods say it."
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                preference:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                    matchFields:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                  type: object
                                weight:
                                  type: integer
                              type: object
                            type: array
                          requiredDuringSchedulingIgnoredDuringExecution:
                            properties:
                              nodeSelectorTerms:
                                items:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                    matchFields:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                  type: object
                                type: array
                            type: object
                        type: object
                      nodeSelector:
                        additionalProperties:
                          type: string
                        description: "Labels that their nodes have, such as that of a region."
                        type: object
                      spread:
                        description: "Over what they are spread. Not set: over topology.kubernetes.io/zone, as far as that can be. Empty: over nothing."
                        items:
                          properties:
                            maxSkew:
                              description: "How many pods one place may have more than another. Not set: 1."
                              maximum: 100
                              minimum: 1
                              type: integer
                            minDomains:
                              description: "With DoNotSchedule: how many places there are at least."
                              maximum: 1000
                              minimum: 1
                              type: integer
                            topologyKey:
                              description: The label of nodes that says where they are.
                              type: string
                            whenUnsatisfiable:
                              description: "DoNotSchedule: a pod waits for a node that fits. Not set: ScheduleAnyway."
                              pattern: ^(DoNotSchedule|ScheduleAnyway)$
                              type: string
                          required:
                          - topologyKey
                          type: object
                        maxItems: 8
                        type: array
                      tolerations:
                        description: What they put up with.
                        items:
                          properties:
                            effect:
                              type: string
                            key:
                              type: string
                            operator:
                              type: string
                            tolerationSeconds:
                              type: integer
                            value:
                              type: string
                          type: object
                        type: array
                    type: object
                  replicas:
                    description: "Not set: 3, which survive the loss of one."
                    maximum: 99
                    minimum: 1
                    type: integer
                  resources:
                    description: "Of a pod. No limit of CPU: a throttled leader misses its heartbeats."
                    properties:
                      claims:
                        items:
                          properties:
                            name:
                              type: string
                            request:
                              type: string
                          type: object
                        type: array
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          x-kubernetes-int-or-string: true
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          x-kubernetes-int-or-string: true
                        type: object
                    type: object
                  service:
                    description: "Where updates go: <cluster>-rw."
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: Such as those that the cloud's load balancer reads.
                        type: object
                      externalTrafficPolicy:
                        description: "Cluster: each node passes traffic on. Local: only nodes with a member take it, and members see the client's address."
                        pattern: ^(Cluster|Local)$
                        type: string
                      loadBalancerIP:
                        description: A fixed address of the load balancer.
                        maxLength: 45
                        type: string
                      loadBalancerSourceRanges:
                        description: "Who may come through the load balancer. Not set: everybody."
                        items:
                          maxLength: 50
                          type: string
                        maxItems: 256
                        type: array
                      nodePort:
                        description: "This port on each node, UDP and TCP."
                        maximum: 65535
                        minimum: 1
                        type: integer
                      type:
                        description: "Not set: ClusterIP."
                        pattern: ^(ClusterIP|NodePort|LoadBalancer)$
                        type: string
                    type: object
                type: object
              secondary:
                description: The members that only answer queries.
                properties:
                  maxUnavailable:
                    description: "How many may be evicted at once. Not set: 1."
                    maximum: 999
                    minimum: 0
                    type: integer
                  options:
                    additionalProperties:
                      maxLength: 1024
                      type: string
                    description: "Options of BIND for its answers, in its syntax: rate-limit: '{ responses-per-second 15; }'."
                    maxProperties: 32
                    type: object
                  placement:
                    description: "Where they run, beside what pods says of all."
                    properties:
                      nodeAffinity:
                        description: "What else their nodes must be, or should be, as pods say it."
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                preference:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                    matchFields:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                  type: object
                                weight:
                                  type: integer
                              type: object
                            type: array
                          requiredDuringSchedulingIgnoredDuringExecution:
                            properties:
                              nodeSelectorTerms:
                                items:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                    matchFields:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                  type: object
                                type: array
                            type: object
                        type: object
                      nodeSelector:
                        additionalProperties:
                          type: string
                        description: "Labels that their nodes have, such as that of a region."
                        type: object
                      spread:
                        description: "Over what they are spread. Not set: over topology.kubernetes.io/zone, as far as that can be. Empty: over nothing."
                        items:
                          properties:
                            maxSkew:
                              description: "How many pods one place may have more than another. Not set: 1."
                              maximum: 100
                              minimum: 1
                              type: integer
                            minDomains:
                              description: "With DoNotSchedule: how many places there are at least."
                              maximum: 1000
                              minimum: 1
                              type: integer
                            topologyKey:
                              description: The label of nodes that says where they are.
                              type: string
                            whenUnsatisfiable:
                              description: "DoNotSchedule: a pod waits for a node that fits. Not set: ScheduleAnyway."
                              pattern: ^(DoNotSchedule|ScheduleAnyway)$
                              type: string
                          required:
                          - topologyKey
                          type: object
                        maxItems: 8
                        type: array
                      tolerations:
                        description: What they put up with.
                        items:
                          properties:
                            effect:
                              type: string
                            key:
                              type: string
                            operator:
                              type: string
                            tolerationSeconds:
                              type: integer
                            value:
                              type: string
                          type: object
                        type: array
                    type: object
                  replicas:
                    description: "Not set: 2."
                    maximum: 999
                    minimum: 0
                    type: integer
                  resources:
                    description: Of a pod.
                    properties:
                      claims:
                        items:
                          properties:
                            name:
                              type: string
                            request:
                              type: string
                          type: object
                        type: array
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          x-kubernetes-int-or-string: true
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          x-kubernetes-int-or-string: true
                        type: object
                    type: object
                  service:
                    description: "Where queries go: <cluster>-ro."
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: Such as those that the cloud's load balancer reads.
                        type: object
                      externalTrafficPolicy:
                        description: "Cluster: each node passes traffic on. Local: only nodes with a member take it, and members see the client's address."
                        pattern: ^(Cluster|Local)$
                        type: string
                      loadBalancerIP:
                        description: A fixed address of the load balancer.
                        maxLength: 45
                        type: string
                      loadBalancerSourceRanges:
                        description: "Who may come through the load balancer. Not set: everybody."
                        items:
                          maxLength: 50
                          type: string
                        maxItems: 256
                        type: array
                      nodePort:
                        description: "This port on each node, UDP and TCP."
                        maximum: 65535
                        minimum: 1
                        type: integer
                      type:
                        description: "Not set: ClusterIP."
                        pattern: ^(ClusterIP|NodePort|LoadBalancer)$
                        type: string
                    type: object
                type: object
              storage:
                description: Where members keep their zones. Cannot be changed later.
                properties:
                  size:
                    description: "Of a volume. Not set: 1Gi."
                    type: string
                  storageClassName:
                    description: "Not set: the default class."
                    type: string
                  type:
                    description: "pvc: a volume that is kept when the pod, or the cluster, goes. emptyDir: gone with the pod. Not set: pvc."
                    pattern: ^(pvc|emptyDir)$
                    type: string
                type: object
              timing:
                description: "When members take each other for gone, in milliseconds. A change replaces the pods."
                properties:
                  heartbeatMillis:
                    maximum: 3600000
                    minimum: 100
                    type: integer
                  heartbeatsMissed:
                    maximum: 1000
                    minimum: 2
                    type: integer
                  leaseMillis:
                    maximum: 3600000
                    minimum: 1
                    type: integer
                  renewMillis:
                    maximum: 3600000
                    minimum: 100
                    type: integer
                  syncTimeoutMillis:
                    maximum: 3600000
                    minimum: 100
                    type: integer
                  writeHoldMillis:
                    maximum: 3600000
                    minimum: 1
                    type: integer
                type: object
            type: object
            x-kubernetes-validations:
            - message: "external: cannot be added or taken away; make another resource"
              rule: has(self.external) == (has(oldSelf.external))
            - message: "nodePort: the Services of primary and secondary cannot have the same"
              rule: self.?primary.?service.?nodePort.orValue(-1) != self.?secondary.?service.?nodePort.orValue(-2) || self.?primary.?service.?type.orValue('ClusterIP') == 'ClusterIP' || self.?secondary.?service.?type.orValue('ClusterIP') == 'ClusterIP'
          status:
            properties:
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
              epoch:
                description: A number that is higher with each term of a leader.
                type: integer
              inSync:
                description: The members that hold every acknowledged update.
                items:
                  type: string
                type: array
              inSyncCount:
                description: How many these are.
                type: integer
              leader:
                description: The member that takes writes.
                type: string
              observedGeneration:
                description: The generation of the spec that this is about.
                type: integer
              primaries:
                description: "Primaries that are ready, and those there shall be."
                type: string
              queries:
                description: Where queries go.
                type: string
              secondaries:
                description: The same of the secondaries.
                type: string
              updates:
                description: Where updates go.
                type: string
              zonesCount:
                description: How many DNSZones it serves.
                type: integer
            type: object
            x-kubernetes-preserve-unknown-fields: true
        type: object
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
