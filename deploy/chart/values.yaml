# All that can be set, with what holds when nothing is. values.schema.json refuses what is not here.

# The cluster's name, and the first part of the name of everything that is made. Empty: the release's name.
clusterName: ""

image:
  # Where your registry has the image, such as registry.example.com/dns/zonekeeper. Required.
  repository: ""
  # Empty: the chart's version. An older image does not know all that the chart says.
  tag: ""
  # sha256:..., instead of the tag.
  digest: ""
  pullPolicy: IfNotPresent
  # Names of Secrets of the namespace.
  pullSecrets: []

# The members that may take writes. Their number is the size of the primary set: 3 survive the loss of one.
primaries:
  replicas: 3
  # How many may be evicted at once. Empty: 1 where minInSync members are left then, else 0, which stops a
  # drain until somebody decides that writes may stop.
  maxUnavailable:
  # true: never two of them on one node. One that finds no node of its own waits for it. false: only if there are enough.
  onePerNode: false
  # For agent and named together. No limit of CPU: a throttled leader misses its heartbeats.
  # Memory: heap (below) + 150Mi for the agent, 100Mi + 20Mi for each 1,000 zones for named.
  resources:
    requests:
      cpu: 200m
      memory: 384Mi
    limits:
      memory: 768Mi

# The members that only answer queries.
secondaries:
  replicas: 2
  maxUnavailable: 1
  # Options of BIND for their answers, in its syntax, such as rate-limit: "{ responses-per-second 15; }". What a
  # member's named refuses it does without, and says so in its log. Clients transfer zones at the write endpoint; with
  # allow-transfer: "{ any; }" their keys may here, too, where one of them can hold up the answers for all.
  options: {}
  resources:
    requests:
      cpu: 200m
      memory: 384Mi
    limits:
      memory: 768Mi

# How many primaries, the leader counted, must hold an update before it is acknowledged. 1 to primaries.replicas.
minInSync: 2

# An agent's heap, in MiB: 96, and 1 for each 64 zones. While clients go to several limits at once it may take 128
# more. A change restarts the pods.
heapMiB: 128

# More options for the agents' java, with spaces between them, such as -XX:MaxMetaspaceSize=96m; none for another
# garbage collector. A change restarts the pods.
javaOptions: ""

# The zones. Followed while the cluster runs: a change holds a second or two after the upgrade, and restarts nothing.
zones: []
#  - name: example.com
#    # A zone file that the first leader starts the zone from; not read again. Without it the zone starts with an
#    # SOA record and the name servers below. Updates may change both later, all but the SOA record's serial.
#    # All seeds together must fit into a ConfigMap: 1 MiB.
#    seed: |
#      $TTL 300
#      @ IN SOA ns1.example.com. hostmaster.example.com. 1 3600 600 1209600 300
#      @ IN NS ns1.example.com.
#      ns1 IN A 192.0.2.53
#    # Foreign secondaries that are told of each commit, as address:port.
#    notify: []

# What zones without a seed say of their name servers: where resolvers and a parent zone send queries. The first
# stands in the SOA, too. Empty: the Services <c>-ro and, in the SOA, <c>-rw, by names that only this cluster's pods
# find (below svc.cluster.local).
nameServers: []
#  - name: ns1.example.com
#    # For the zone that the name is in.
#    addresses: [203.0.113.11, "2001:db8::11"]

# TSIG keys of clients. Followed in the same way.
keys:
  # Your own Secret of keys in BIND's syntax, one in <name>.key for each client below. While one is missing,
  # members stay with the values before. Empty: the chart makes the Secret, with a new hmac-sha256 secret for each
  # key that is not in it yet.
  existingSecret: ""
  clients: []
  #  - name: demo-update
  #    # What it may change: an update-policy rule without "grant <key>".
  #    grants:
  #      - zone: example.com
  #        rule: zonesub ANY
  #    # Whether it may transfer the zones of its grants; all zones if it has none.
  #    transfer: false
  #    # Its secret in base64, hmac-sha256. Empty: kept, or made when there is none yet.
  #    secret: ""

# The key that members sign with among themselves. To change it: docs/operations/changing-the-cluster-key.md.
clusterKey:
  # Your own Secret with the key in BIND's syntax in cluster.key. Empty: the chart makes one, once.
  existingSecret: ""
  # What the keys in the chart's Secret are called: members sign with the first, and take all. One that is not there
  # yet is made. Empty: they stay as they are. An upgrade that would keep members from understanding each other is
  # refused.
  names: []

# Milliseconds, and a number of heartbeats; see docs/reference.md. Not set: what the program has. A change restarts the pods.
timing: {}
#  leaseMillis: 5000
#  renewMillis: 1000
#  heartbeatMillis: 250
#  heartbeatsMissed: 3
#  syncTimeoutMillis: 2000
#  writeHoldMillis: 2000

# Cannot be changed by an upgrade alone: docs/kubernetes-storage.md.
storage:
  # pvc: a volume for each member, kept when a pod, or the release, goes. emptyDir: gone with the pod.
  type: pvc
  # The size of a volume; on an emptyDir zones may take half of the pod's limit of ephemeral-storage, or of the node's.
  size: 1Gi
  # Not set: the cluster's default class. "": no class, for volumes made by hand.
  storageClassName:

# The kinds of address of all Services: SingleStack, PreferDualStack (both where the cluster has both) or
# RequireDualStack.
ipFamilyPolicy: PreferDualStack
# IPv4, IPv6 or both, the first one first. Empty: as the cluster has them. The first cannot be changed later.
ipFamilies: []

# Where updates go: Service <c>-rw.
rw:
  # any: all ready primaries; each passes updates on to the leader. leader: the leader alone, by its pod's label,
  # also while its node's kubelet is silent and the pod passes for not ready. So a copy of that pod with its labels, as
  # "kubectl debug --copy-to" may make, gets half of all updates and answers none: debug without --copy-to.
  endpoint: any
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  # NodePort: this port on each node, UDP and TCP. Not set: chosen by Kubernetes, one for each. To change it
  # later, delete the Service and upgrade: a change reaches UDP alone, because Kubernetes tells ports of a
  # Service apart by their number when it merges them.
  nodePort:
  # Cluster: each node passes traffic on to a ready member at once. Local: only nodes with a member take it, so
  # that members see the client's address; the load balancer must notice when a member moves.
  externalTrafficPolicy: Cluster
  # LoadBalancer: a fixed address, IPv4 or IPv6; on OpenStack a floating IP that you have.
  loadBalancerIP: ""
  # LoadBalancer: who may come, as CIDRs. Empty: everybody. When all are of one kind, IPv4 or IPv6, the Service has
  # addresses of that kind alone.
  loadBalancerSourceRanges: []
  # LoadBalancer: UDP and TCP in one Service (single), or in <c>-rw-udp and <c>-rw-tcp (split) that share an
  # address, for load balancers that take one protocol each. auto: single, but split where those two are there
  # already: their address would change.
  protocols: auto
  # More annotations of the Service.
  annotations: {}
  # Annotations for the OpenStack cloud controller. Empty ones are left out.
  openstack:
    # Whether this is OpenStack; false: none of these is set.
    enabled: false
    # Keep the floating IP when the Service goes.
    keepFloatingIP: true
    # No floating IP.
    internal: false
    # Of those that the cloud controller's configuration has.
    class: ""
    floatingNetworkId: ""
    floatingSubnetId: ""
    networkId: ""
    subnetId: ""
    portId: ""
    # A load balancer that is there. Then the settings above are its own and ignored here.
    loadBalancerId: ""
    flavorId: ""
    availabilityZone: ""
    # Milliseconds of silence after which a TCP connection is closed. Members close theirs after 30 s.
    timeoutClientData: 60000
    timeoutMemberData: 60000
    healthMonitor:
      enabled: true
      # Seconds between checks; seconds one may take, fewer than that; how many turn a member on or off.
      delay: 5
      timeout: 3
      maxRetries: 2

# Where queries go: Service <c>-ro. Fields as in rw.
ro:
  type: ClusterIP
  nodePort:
  externalTrafficPolicy: Cluster
  loadBalancerIP: ""
  loadBalancerSourceRanges: []
  protocols: auto
  annotations: {}
  openstack:
    enabled: false
    keepFloatingIP: true
    internal: false
    class: ""
    floatingNetworkId: ""
    floatingSubnetId: ""
    networkId: ""
    subnetId: ""
    portId: ""
    loadBalancerId: ""
    flavorId: ""
    availabilityZone: ""
    timeoutClientData: 60000
    timeoutMemberData: 60000
    healthMonitor:
      enabled: true
      delay: 5
      timeout: 3
      maxRetries: 2

# Who may reach the pods. The peer port is for members of the cluster alone, whatever is set here.
networkPolicy:
  enabled: true
  # Lists of NetworkPolicyPeer. Primaries' and secondaries' DNS port; empty: from anywhere.
  # If resources of the operator name this release, its pods, and those of each Bind9Instance, must be in rw.
  rw: []
  ro: []
  # Who may reach the HTTP port beside members and the node's kubelet. Prometheus must be let in here.
  http: []

# How long a pod may take to end. At least stopDelaySeconds + 17.
terminationGracePeriodSeconds: 30
# How long a pod that shall end still answers queries, and passes updates on to the next leader, so that Services and
# load balancers have forgotten it when it stops.
stopDelaySeconds: 5
# How long a restarted secondary must be ready before a rolling update goes on with the next. From Kubernetes 1.37 on an
# update replaces all at once that have not been ready for so long, and nobody answers queries. Not for primaries.
minReadySeconds: 0

# Of the pods. A change restarts them.
podLabels: {}
podAnnotations:
  prometheus.io/scrape: "true"
  prometheus.io/port: "8053"
  prometheus.io/path: /metrics
nodeSelector: {}
tolerations: []
priorityClassName: ""

serviceAccount:
  # An account of yours, with the Role's rights (templates/rbac.yaml). Without those to the ConfigMap and to the Secret of
  # keys a change takes a minute or so. Empty: the chart makes account, Role and RoleBinding. They stay when this is set
  # later: pods have the old account until they are replaced.
  existing: ""
