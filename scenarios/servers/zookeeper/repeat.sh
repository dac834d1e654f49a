#!/usr/bin/env bash
# Shows without Schism that ZooKeeper confirms a write while its only snapshot is not synced, and does not start
# without that snapshot's content. It cuts no power: it empties the file, as a power cut may.
# It needs strace, python3-kazoo, and the ports 21311 to 21332 on 127.0.0.1.
# Exit code: 1 if the bug showed, 0 if not, 2 if it could not be tried.
set -u
data=$(mktemp -d)
trap 'wait; rm -r "$data"' EXIT
jars=$(printf '/usr/share/java/%s.jar:' zookeeper zookeeper-jute slf4j-{api,simple} metrics-core snappy-java \
  commons-io netty-{handler,transport,common,buffer})
server=(timeout --foreground -s KILL 15 java -XX:TieredStopAtLevel=1 -cp "$jars"
  org.apache.zookeeper.server.quorum.QuorumPeerMain)

for id in 1 2; do
  mkdir "$data/$id"
  echo "$id" >"$data/$id/myid"
  printf '%s\n' "dataDir=$data/$id" "clientPort=2131$id" clientPortAddress=127.0.0.1 admin.enableServer=false \
    initLimit=10 syncLimit=5 server.1=127.0.0.1:21321:21331 server.2=127.0.0.1:21322:21332 >"$data/$id.cfg"
  strace -f --seccomp-bpf -y -o "$data/$id.calls" -e trace=fsync,fdatasync,sync,syncfs \
    "${server[@]}" "$data/$id.cfg" >/dev/null 2>&1 &
done
/usr/bin/python3 2>/dev/null <<'PYTHON' || exit 2
from kazoo.client import KazooClient
client = KazooClient("127.0.0.1:21311")
client.start(14)
print("Confirmed:", client.create("/key"))
PYTHON
wait

for id in 1 2; do
  echo "Server $id has synced: $(grep -o "$data[^>]*" "$data/$id.calls" | xargs -n 1 basename | sort -u | xargs)"
  grep -qE 'snapshot|\bsync(fs)?\(' "$data/$id.calls" && continue
  truncate -s 0 "$data/$id"/version-2/snapshot.*
  "${server[@]}" "$data/$id.cfg" 2>&1 | grep -m 1 'No snapshot found' && exit 1
done
exit 0
