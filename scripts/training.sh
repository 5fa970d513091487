# shellcheck shell=bash disable=SC2154,SC2015
# How java is called, and its training: the JVM notes what a cluster at work does, for faster starts.
# Sourced by ./zonekeeper, and for the image by deploy/image/steps/train. Set before: JAVA_HOME; dist,
# the folder that has the class path in lib/; agent_options, an array of more options for agents.

# A file name for an argument file of java.
quoted() {
  local text=${1//\\/\\\\}
  printf '"%s"' "${text//\"/\\\"}"
}

# Writes an argument file: its path, the main class, the AOT cache's option, more options. What the JVM itself has
# to say goes to stderr: stdout is for results, and for an agent's log in JSON.
arguments() {
  local file=$1 main=$2 aot=$3 jar classpath=""
  shift 3
  [ -v jars ] || local jars=("$dist"/lib/*.jar)
  for jar in "${jars[@]}"; do classpath="$classpath${classpath:+:}$jar"; done
  printf '%s\n' -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -XX:-UsePerfData \
    -XX:+DisplayVMOutputToStderr -Xlog:disable -Xlog:all=warning,aot=off,cds=off:stderr \
    -Dsun.net.httpserver.{maxReqTime=5,maxRspTime=10,maxReqHeaderSize=8192} -Djdk.httpserver.maxConnections=500 \
    --enable-native-access=ALL-UNNAMED "$@" \
    ${aot:+"$(quoted "$aot")"} -cp "$(quoted "$classpath")" "dev.zonekeeper.$main" >"$file.new"
  mv "$file.new" "$file"
}

# An agent has to be fast in the second in which it begins to lead, with code that it has not run before. The better
# compiler would take a minute of a processor for that, with slower code meanwhile, and gain a third at last.
# Sockets are polled by a thread of the system: a virtual one has to be woken first, for each message.
agent_arguments() {
  arguments "$1" cli.Main "$2" -XX:TieredStopAtLevel=1 -Xms48m -Xss512k -XX:+ExitOnOutOfMemoryError -Djdk.pollerMode=1 \
    ${agent_options[@]+"${agent_options[@]}"} "${@:3}"
}

cli_arguments() {
  arguments "$1" cli.Main "$2" -Xmx512m -XX:TieredStopAtLevel=1 "$(quoted "-Dzonekeeper.agentArguments=$3")" "${@:4}"
}

# Beside a small program each MiB counts, and nothing is in a hurry: a small heap, little compiled, a cache that is
# mapped as it is, no jar that is not needed, and what the start has left is given back to the system.
elect_arguments() {
  local jars=("$dist"/lib/zonekeeper-{elect,cluster,core}-*.jar "$dist"/lib/jackson-core-*.jar)
  arguments "$1" elect.Main "$2" -Xms5m -Xmx32m -Xmn1m -XX:MinHeapFreeRatio=5 -XX:MaxHeapFreeRatio=10 -Xss256k -XX:+ExitOnOutOfMemoryError \
    -XX:TieredStopAtLevel=1 -XX:CICompilerCount=1 -XX:CompileThresholdScaling=20 -XX:ReservedCodeCacheSize=8m -XX:TrimNativeHeapInterval=10000 \
    -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:-AOTRecordTraining -XX:-AOTReplayTraining -XX:-AOTAdapterCaching \
    -XX:StringTableSize=1024 "${@:3}"
}

can_train() { [ -z "$(missing_programs named named-checkconf rndc nsupdate)" ]; }

# The JVM notes what a real cluster at work loads and how often it runs what, so that later starts are
# faster and begin with fast code. Does without when that cannot be done.
train() {
  local folder=$1 noted
  agent_arguments "$dist/agent.args" ""
  cli_arguments "$dist/cli.args" "" "$dist/agent.args"
  elect_arguments "$dist/elect.args" ""
  if ! can_train; then return; fi
  cli_arguments "$folder/cli.args" "-XX:AOTConfiguration=$folder/cli.noted" "$dist/agent.args" -XX:AOTMode=record
  noted="-XX:AOTConfiguration=$folder/agent.noted"
  # What is compiled here is compiled ahead of its use later: also what a short training does but a few times.
  agent_arguments "$folder/agent.args" "$noted" -XX:AOTMode=record -XX:CompileThresholdScaling=0.1
  cli_arguments "$folder/noting.args" "" "$folder/agent.args"
  for _ in 1 2 3; do
    if in_training "$folder/cli.args" local up --primaries 2 --secondaries 1 \
      --base-port $((10000 + RANDOM % 10000)); then
      break
    fi
  done
  # One agent is watched: as a standby, as the leader, as a standby again.
  in_training "$dist/cli.args" local kill primary-0 --signal TERM &&
    patiently in_training "$folder/noting.args" local start primary-0 &&
    write_in_training && patiently in_training "$dist/cli.args" switchover --to primary-0 &&
    write_in_training && patiently in_training "$dist/cli.args" switchover --to primary-1 &&
    write_in_training || true
  in_training "$dist/cli.args" local down --purge || true
  if cached agent "$folder"; then agent_arguments "$dist/agent.args" "-XX:AOTCache=$dist/agent.aot"; fi
  if cached cli "$folder"; then cli_arguments "$dist/cli.args" "-XX:AOTCache=$dist/cli.aot" "$dist/agent.args"; fi
}

# The same for a replica of an election, with a server that plays Kubernetes' API. Set before: elect, the script.
train_elect() {
  local folder=$1 server
  "$JAVA_HOME/bin/keytool" -genkeypair -alias it -keyalg EC -dname CN=it -ext san=ip:127.0.0.1 \
    -storetype PKCS12 -keystore "$folder/keys" -storepass rehearsal
  "$JAVA_HOME/bin/keytool" -exportcert -rfc -alias it -keystore "$folder/keys" -storepass rehearsal \
    -file "$folder/ca.crt"
  echo it >"$folder/token"
  "$JAVA_HOME/bin/java" -cp "$dist/lib/*" dev.zonekeeper.elect.kubernetes.Rehearsal \
    "$folder/keys" rehearsal "$folder/port" &
  server=$!
  until [ -s "$folder/port" ]; do
    kill -0 "$server" || return
    sleep 0.1
  done
  elect_arguments "$folder/elect.args" "-XX:AOTConfiguration=$folder/elect.noted" -XX:AOTMode=record
  KUBERNETES_SERVICE_HOST=127.0.0.1 KUBERNETES_SERVICE_PORT=$(cat "$folder/port") POD_NAME=it POD_NAMESPACE=it \
    timeout --foreground -k 60 300 "$elect" "$JAVA_HOME/bin/java" "$folder/elect.args" --service-account "$folder" --lease it \
    --http 127.0.0.1:0 --retry-period 0.2 -- sleep 3 || true
  kill "$server"
  if cached elect "$folder"; then elect_arguments "$dist/elect.args" "-XX:AOTCache=$dist/elect.aot"; fi
}

# Its members would outlive whoever is interrupted here; the next command trains anew.
stop_training() {
  local folder=$1
  in_training "$dist/cli.args" local down --purge >/dev/null 2>&1 || true
  rm -rf "$folder"
}

in_training() { "$JAVA_HOME/bin/java" "@$1" "${@:2}" --dir "$folder/cluster"; }

# A member that was told to end has ended, and one that has come back is in sync, a moment later.
patiently() {
  local try
  for try in 1 2 3 4 5; do
    if "$@"; then return; fi
    sleep "$try"
  done
  return 1
}

# Clients that write for a while, at both members.
write_in_training() {
  local ports client i
  mapfile -t ports < <(sed -n 's/.*"dns" *: *"127.0.0.1:\([0-9]*\)".*/\1/p' \
    "$folder"/cluster/members/primary-*/agent.json)
  for client in $(seq 32); do
    {
      printf 'server 127.0.0.1 %d\nzone example.com\n' "${ports[client % ${#ports[@]}]}"
      for i in $(seq 100); do
        printf 'update delete c%d.example.com TXT\nupdate add c%d.example.com 60 TXT %d\nsend\n' "$client" "$client" "$i"
      done
    } >"$folder/updates.$client"
    nsupdate -t 5 -k "$folder"/cluster/keys/*-update.key "$folder/updates.$client" &
  done
  wait
}

# Makes a cache of what was noted.
cached() {
  sed -e '/^-XX:AOTMode=/d' -e '/^"-XX:AOTConfiguration=/d' "$2/$1.args" >"$2/$1.create"
  [ -s "$2/$1.noted" ] &&
    "$JAVA_HOME/bin/java" -XX:AOTMode=create "-XX:AOTConfiguration=$2/$1.noted" "-XX:AOTCache=$2/$1.aot" @"$2/$1.create" &&
    mv "$2/$1.aot" "$dist/$1.aot"
}
