# An instance of three, without a cluster and without a role.
apiVersion: bindy.firestoned.io/v1beta1
kind: Bind9Instance
metadata: {name: dns}
spec: {replicas: 3}
