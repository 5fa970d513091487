# shellcheck shell=bash
# Addresses, packet filter and kernel settings: ours are added, and taken back to the last one.
# Sourced by ../cluster.

# On lo, the control plane and the nodes. Pods have a /24 and a /64 per node. The first Service is the API server's,
# the tenth the cluster's name server.
readonly node_network=10.200.0.0/24 node_network6=fd5a:6b00::/64
readonly control_address=10.200.0.10
readonly pod_network=10.201.0.0/16 pod_network6=fd5a:6b01::/48
readonly service_network=10.202.0.0/16 service_network6=fd5a:6b02::/112
readonly service_address=10.202.0.1 names_address=10.202.0.10

# What kubelet, kube-proxy and we change; the first two never change it back.
readonly kernel_settings="net.ipv4.ip_forward net.ipv4.conf.all.route_localnet net.ipv6.conf.all.forwarding
  net.bridge.bridge-nf-call-iptables vm.overcommit_memory vm.panic_on_oom kernel.panic
  kernel.panic_on_oops kernel.keys.root_maxkeys kernel.keys.root_maxbytes
  net.core.devconf_inherit_init_net net.ipv6.conf.default.accept_dad"

number_of() { case $1 in a) echo 1 ;; b) echo 2 ;; esac }

node_address() { echo "10.200.0.$(number_of "$1")"; }
node_address6() { echo "fd5a:6b00::$(number_of "$1")"; }
pod_subnet() { echo "10.201.$(number_of "$1").0/24"; }
pod_subnet6() { echo "fd5a:6b01:0:$(number_of "$1")::/64"; }

all_addresses() {
  local node
  echo "$control_address/32"
  for node in $nodes; do echo "$(node_address "$node")/32" "$(node_address6 "$node")/128"; done
}

make_network() {
  local address
  # shellcheck disable=SC2086 # one word per setting
  sysctl --ignore $kernel_settings >"$state/sysctl.conf" 2>/dev/null
  nft list tables >"$state/tables"
  for address in $(all_addresses); do ip address add "$address" dev lo; done
  sysctl -q -w net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1
  # Nobody else has a pod's IPv6 address: no pod waits a second or two for somebody to say so (RFC 4862 5.4).
  sysctl -q --ignore -w net.core.devconf_inherit_init_net=1 net.ipv6.conf.default.accept_dad=0
  # Where the packet filter drops by default, pods still reach each other and the API server.
  accept iptables "$pod_network"
  accept ip6tables "$pod_network6"
  keep_in iptables "$service_network"
  keep_in ip6tables "$service_network6"
}

# keep_in COMMAND NETWORK. While kube-proxy gives a Service its first endpoint, packets are neither refused nor led to a
# pod. They would leave the machine by its default route, and somebody out there may answer.
keep_in() { "$1" --wait --table mangle --append POSTROUTING -d "$2" -m comment --comment zonekeeper -j DROP; }

# accept COMMAND NETWORK
accept() {
  local rule
  for rule in "INPUT -s" "FORWARD -s" "FORWARD -d"; do
    # shellcheck disable=SC2086 # two words
    "$1" --wait --insert $rule "$2" -m comment --comment zonekeeper -j ACCEPT
  done
}

remove_network() {
  local address command
  remove_links
  for address in $(all_addresses); do
    ip address delete "$address" dev lo 2>/dev/null || true
  done
  for command in iptables ip6tables; do remove_rules "$command"; done
  [ ! -r "$state/tables" ] || remove_empty_tables
  ! command -v conntrack >/dev/null || {
    conntrack -D -r "$pod_network" || true
    conntrack -D -f ipv6 -r "$pod_network6" || true
  } >/dev/null 2>&1
  [ ! -r "$state/sysctl.conf" ] || sysctl -q -p "$state/sysctl.conf"
}

# The pods' links, and with them the routes. The kernel would remove them with their namespaces, at some time after the
# last process.
remove_links() {
  local link
  ip route show root "$pod_network" | sed -n 's/.* dev \([^ ]*\).*/\1/p' | sort -u | while read -r link; do
    ip link delete "$link" 2>/dev/null || true
  done
}

# Takes away Kubernetes' chains, the rules that lead to them, and our own; nobody else's.
remove_rules() {
  command -v "$1-save" >/dev/null || return 0
  "$1-save" 2>/dev/null | awk '
    /^\*/ { print }
    /^:KUBE-/ { chains[++n] = substr($1, 2) }
    /^-A KUBE-/ { next }
    /^-A .*(-j KUBE-|--comment zonekeeper )/ { sub(/^-A/, "-D"); rules[++m] = $0 }
    /^COMMIT/ {
      for (i = 1; i <= m; i++) print rules[i]
      for (i = 1; i <= n; i++) print "-F " chains[i]
      for (i = 1; i <= n; i++) print "-X " chains[i]
      print
      n = m = 0
    }' | "$1-restore" --wait --noflush || say "$1: rules of Kubernetes are left"
}

# Tables that were not there before, when nobody put a rule in them meanwhile. Though empty, they would
# keep connection tracking on.
remove_empty_tables() {
  local family table
  { nft list tables | grep -vxFf "$state/tables" || true; } | while read -r _ family table; do
    case $table in
      filter | nat | mangle)
        nft list table "$family" "$table" |
          grep -qvE '^[[:space:]]*(table .*|chain .*|type .* policy accept;|\}|)$' ||
          nft delete table "$family" "$table"
        ;;
    esac
  done
}
