apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bind9instances.zonekeeper.dev
spec:
  group: zonekeeper.dev
  names:
    kind: Bind9Instance
    categories:
    - zonekeeper
    plural: bind9instances
    shortNames:
    - b9
    singular: bind9instance
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - name: Cluster
      type: string
      jsonPath: .spec.clusterRef
      priority: 0
    - name: Replicas
      type: string
      jsonPath: .status.readyReplicas
      priority: 0
    - name: Zones
      type: string
      jsonPath: .status.zonesCount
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
              clusterRef:
                description: "The cluster of this namespace whose zones it has: a Bind9Cluster, or the release of the chart."
                pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"
                type: string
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
              keySecret:
                description: "A TSIG key in BIND's syntax, in a Secret of this namespace, that may transfer the zones. A cluster of this operator's makes one by itself."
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
              labels:
                additionalProperties:
                  type: string
                description: More labels for pods.
                type: object
              options:
                additionalProperties:
                  maxLength: 1024
                  type: string
                description: "Options of BIND for its answers, in its syntax: rate-limit: '{ responses-per-second 15; }'."
                maxProperties: 32
                type: object
              placement:
                description: Where the pods run.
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
              primaryServers:
                description: "Servers elsewhere that give the zones out: addresses or names, each with a port if it is not 53."
                items:
                  maxLength: 260
                  minLength: 1
                  type: string
                maxItems: 16
                minItems: 1
                type: array
              replicas:
                description: "How many pods. Not set: 2."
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
                description: "Where queries go: a Service of the instance's name."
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
              zones:
                description: The zones that these servers have.
                items:
                  maxLength: 253
                  pattern: "^[A-Za-z0-9_]([A-Za-z0-9_./-]*[A-Za-z0-9_])?[.]?$"
                  type: string
                maxItems: 10000
                minItems: 1
                type: array
              zonesFrom:
                description: "Which DNSZones of the cluster: each that one of these selectors is for. Not set: all."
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
            type: object
            x-kubernetes-validations:
            - message: expected either clusterRef or primaryServers
              rule: has(self.clusterRef) != has(self.primaryServers)
            - message: "zones: expected with primaryServers; with clusterRef it is zonesFrom"
              rule: has(self.zones) == has(self.primaryServers)
            - message: "zonesFrom: expected with clusterRef; with primaryServers it is zones"
              rule: '!has(self.zonesFrom) || has(self.clusterRef)'
            - message: "clusterRef: cannot be changed; make another resource"
              rule: has(self.clusterRef) == has(oldSelf.clusterRef) && (!has(self.clusterRef) || self.clusterRef == oldSelf.clusterRef)
          status:
            properties:
              address:
                description: Where queries go.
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
              observedGeneration:
                description: The generation of the spec that this is about.
                type: integer
              pods:
                description: "Where the pods are, whom the cluster tells of each change."
                items:
                  type: string
                type: array
              readyReplicas:
                description: Pods that are ready.
                type: integer
              zonesCount:
                description: How many zones they have.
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
