apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: updatekeys.zonekeeper.dev
spec:
  group: zonekeeper.dev
  names:
    kind: UpdateKey
    categories:
    - zonekeeper
    plural: updatekeys
    shortNames:
    - uk
    singular: updatekey
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - name: Key
      type: string
      jsonPath: .status.keyName
      priority: 0
    - name: Secret
      type: string
      jsonPath: .status.secretName
      priority: 0
    - name: For
      type: string
      jsonPath: .spec.client
      priority: 0
    - name: Rotated
      type: string
      jsonPath: .status.rotatedAt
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
              client:
                description: "The program that it is for: then the Secret has its settings, too, and the key may do what that program does and no more, unless grants say it. A secondary changes nothing."
                enum:
                - cert-manager
                - certbot
                - external-dns
                - kea
                - secondary
                type: string
              grants:
                description: What it may change. All zones must be of one cluster.
                items:
                  properties:
                    names:
                      description: "These names alone, relative to the zone; @ is its own. Not set: all names."
                      items:
                        maxLength: 253
                        pattern: "^(@|(\\*\\.)?[A-Za-z0-9_]([A-Za-z0-9_./-]*[A-Za-z0-9_.])?|\\*)$"
                        type: string
                      maxItems: 64
                      type: array
                    subdomains:
                      description: These names and all below them.
                      items:
                        maxLength: 253
                        pattern: "^(@|(\\*\\.)?[A-Za-z0-9_]([A-Za-z0-9_./-]*[A-Za-z0-9_.])?|\\*)$"
                        type: string
                      maxItems: 64
                      type: array
                    types:
                      description: "Records of these types alone, such as TXT. Not set: all."
                      items:
                        maxLength: 20
                        pattern: "^[A-Z][A-Z0-9-]*$"
                        type: string
                      maxItems: 64
                      type: array
                    zoneRef:
                      description: A DNSZone of this namespace.
                      pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"
                      type: string
                  required:
                  - zoneRef
                  type: object
                maxItems: 256
                minItems: 1
                type: array
              overlap:
                description: "For how long the key before is taken, too. Not set: 24h."
                pattern: "^[1-9][0-9]{0,5}[hd]$"
                type: string
              rotateAfter:
                description: "How old a key gets, such as 30d or 720h: then the Secret has a new one. Not set: no limit."
                pattern: "^[1-9][0-9]{0,5}[hd]$"
                type: string
              secretName:
                description: "The Secret that the operator makes. Not set: named as this."
                pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"
                type: string
              transfer:
                description: "Whether it may transfer these zones, as secondaries must. Not set: external-dns and a secondary may."
                type: boolean
            required:
            - grants
            type: object
            x-kubernetes-validations:
            - message: "rotateAfter: an Issuer of cert-manager names its key, and would not take the next"
              rule: '!has(self.rotateAfter) || !has(self.client) || self.client != ''cert-manager'''
          status:
            properties:
              cluster:
                description: "The cluster that takes it: namespace/name."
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
              keyName:
                description: The TSIG key's name.
                type: string
              observedGeneration:
                description: The generation of the spec that this is about.
                type: integer
              previousKeyName:
                description: "The key before, while it is still taken."
                type: string
              rotatedAt:
                description: When this key was made.
                type: string
              secretName:
                description: The Secret that has it.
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
