#!/usr/bin/env bash
# Repeats a bug of ZooKeeper without Schism: repeat.sh [first-snapshot | empty-epoch]
# It needs strace, python3-kazoo, and the ports 21311 to 21333 on 127.0.0.1.
# Exit code: 1 if the bug showed, 0 if not, 2 if it could not be tried.
set -u
data=$(mktemp -d) || exit 2
trap 'wait; rm -r "$data"' EXIT
jars=$(printf '/usr/share/java/%s.jar:' zookeeper zookeeper-jute slf4j-{api,simple} metrics-core snappy-java \
  commons-io netty-{handler,transport,common,buffer})
server=(timeout --foreground -s KILL 20 java -XX:TieredStopAtLevel=1 -cp "$jars"
  org.apache.zookeeper.server.quorum.QuorumPeerMain)

for id in 1 2 3; do
  mkdir "$data/$id"
  echo "$id" >"$data/$id/myid"
  printf '%s\n' "dataDir=$data/$id" "clientPort=2131$id" clientPortAddress=127.0.0.1 admin.enableServer=false \
    initLimit=10 syncLimit=5 server.1=127.0.0.1:21321:21331 server.2=127.0.0.1:21322:21332 \
    server.3=127.0.0.1:21323:21333 >"$data/$id.cfg"
done

confirm_a_write() {
  /usr/bin/python3 2>/dev/null <<'PYTHON' || exit 2
from kazoo.client import KazooClient
client = KazooClient("127.0.0.1:21311")
client.start(14)
print("Confirmed:", client.create("/key"))
PYTHON
}

# Starts a server again, and looks for the bug's error: restart ID ERROR
restart() {
  "${server[@]}" "$data/$1.cfg" >"$data/log" 2>&1
  grep -m 1 "$2" "$data/log" && exit 1
  # A server that has loaded its data joins an election. Any other failure says nothing of the bug.
  grep -q LOOKING "$data/log" || exit 2
}

# ZooKeeper confirms a write while its only snapshot is not synced, and does not start without that
# snapshot's content. The script cuts no power: it empties the file, as a power cut may.
first_snapshot() {
  for id in 1 2; do
    strace -f --seccomp-bpf -y -o "$data/$id.calls" -e trace=fsync,fdatasync,sync,syncfs \
      "${server[@]}" "$data/$id.cfg" >/dev/null 2>&1 &
  done
  confirm_a_write
  wait
  for id in 1 2; do
    echo "Server $id has synced: $(grep -o "$data[^>]*" "$data/$id.calls" | xargs -n 1 basename | sort -u | xargs)"
    grep -qE 'snapshot|\bsync(fs)?\(' "$data/$id.calls" && continue
    truncate -s 0 "$data/$id"/version-2/snapshot.*
    restart "$id" 'No snapshot found'
  done
}

# Server 3 misses an epoch. strace kills it when it has caught up, just before it writes the new epoch.
empty_epoch() {
  local epoch="$data/3/version-2/currentEpoch.tmp"
  "${server[@]}" "$data/3.cfg" >/dev/null 2>&1
  for id in 1 2; do
    "${server[@]}" "$data/$id.cfg" >/dev/null 2>&1 &
  done
  confirm_a_write
  strace -f -o /dev/null -P "$epoch" -e trace=write -e inject=write:signal=KILL \
    "${server[@]}" "$data/3.cfg" >/dev/null 2>&1
  [ -e "$epoch" ] || exit 2
  restart 3 'Found null'
}

case ${1:-first-snapshot} in
  first-snapshot) first_snapshot ;;
  empty-epoch) empty_epoch ;;
  *)
    echo 'Name a bug: first-snapshot or empty-epoch' >&2
    exit 2
    ;;
esac
exit 0
