# The zones of bind.yaml. In a file of its own: who deletes or replaces this claim deletes them.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: cold}
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 1Gi}}
