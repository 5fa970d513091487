apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusterbind9providers.zonekeeper.dev
spec:
  group: zonekeeper.dev
  names:
    kind: ClusterBind9Provider
    categories:
    - zonekeeper
    plural: clusterbind9providers
    shortNames:
    - cb9p
    singular: clusterbind9provider
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - name: Namespace
      type: string
      jsonPath: .spec.namespace
      priority: 0
    - name: Cluster
      type: string
      jsonPath: .spec.clusterRef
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
                description: The cluster's name there.
                pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"
                type: string
              namespace:
                description: The namespace that the cluster is in.
                pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"
                type: string
              tenants:
                description: "Who may have zones on it. Not set, or empty: nobody but the cluster's own namespace."
                items:
                  properties:
                    namespaces:
                      description: Names of namespaces; * is all of them.
                      items:
                        maxLength: 63
                        type: string
                      maxItems: 1000
                      minItems: 1
                      type: array
                    zones:
                      description: "The zones that they may have: these, and all below them. Not set: whichever nobody else has or is given."
                      items:
                        maxLength: 253
                        pattern: "^[A-Za-z0-9_]([A-Za-z0-9_./-]*[A-Za-z0-9_])?$"
                        type: string
                      maxItems: 1000
                      type: array
                  required:
                  - namespaces
                  type: object
                maxItems: 1000
                type: array
            required:
            - clusterRef
            - namespace
            type: object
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
              observedGeneration:
                description: The generation of the spec that this is about.
                type: integer
              zonesCount:
                description: "How many DNSZones ask for it, and may."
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
