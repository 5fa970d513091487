# All that can be set, with what holds when nothing is.

image:
  # Where your registry has the image, such as registry.example.com/dns/zonekeeper. Required. Clusters run it, too, if
  # they do not say another one.
  repository: ""
  # Empty: the chart's version.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets of the namespace.
  pullSecrets: []

# A first Bind9Cluster. It stays when the release is uninstalled, and when it is no longer named here.
# Its annotation helm.sh/resource-policy sees to that, also at `helm rollback`; the operator puts it back within 30 s when kubectl has taken it off.
cluster:
  # Empty: none.
  name: ""
  # One that is there. Empty: that of the release.
  namespace: ""
  # As in docs/operator/clusters.md.
  spec: {}

# One acts, the others wait to take its place. DNS works while none runs.
replicas: 2

# The namespaces whose resources it looks after. Empty: all, for which it needs rights in all.
watchNamespaces: []

# Which replica acts, in seconds.
election:
  leaseDurationSeconds: 15
  renewDeadlineSeconds: 10
  retryPeriodSeconds: 2

resources:
  requests:
    cpu: 50m
    memory: 256Mi
  limits:
    memory: 768Mi

# More options for java, with spaces between them.
javaOptions: ""
nodeSelector: {}
tolerations: []
priorityClassName: ""
