#!/usr/bin/env bash
# Repeats a bug on real etcd, without Schism. It needs curl, the ports PORT to PORT + 5, and for some bugs strace.
# Usage: [PORT=23790] bash repeat.sh NAME [ETCD]. Without a name, it lists the names.
# Exit code: 1 if the bug showed, 0 if not, 2 if it could not be tried.
set -u
showed() { echo 'The bug showed.' && exit 1; }
give_up() { echo "Could not try: $1" >&2 && exit 2; }

PORT=${PORT:-23790}
for port in $(seq "$PORT" $((PORT + 5))); do
  if (: <>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; then give_up "port $port is in use; set PORT"; fi
done
etcd=${2:-etcd} url=http://127.0.0.1:$PORT pid=()
data=$(mktemp -d) || give_up 'no temporary folder'
trap 'stop; rm -r "$data"' EXIT

post() { curl -sN -m "${patience:-2}" "$url/v3/$1" -d "$2" | sed -E 's/"(cluster|member)_id":"[0-9]+",//g' | grep .; }
# Prints the reply, and keeps it for `has`.
ask() {
  reply=$(post "$@") || give_up "no reply to $1"
  echo "$reply"
}
has() { [[ $reply =~ $1 ]]; }
must() {
  ask "$@"
  has '"header"' || give_up "$1 has failed"
}
# Delays a system call on the write-ahead log: delay_log PID FOLDER CALL SECONDS
delay_log() {
  timeout --foreground -s KILL "$4" strace -qq -f -o /dev/null -p "$1" -P "$2"/member/wal/*.wal -e "inject=$3:delay_enter=8s" 2>/dev/null &
  await_strace "$1"
}
await_strace() {
  sleep 0.3
  grep -q '^TracerPid:.[1-9]' "/proc/$1/status" || give_up 'strace is missing, or may not attach'
}
stop() { kill -9 "${pid[@]}" && wait "${pid[@]}"; } 2>/dev/null
server=("$etcd" --data-dir "$data/etcd" --listen-client-urls "$url" --advertise-client-urls "$url"
  --listen-peer-urls "http://127.0.0.1:$((PORT + 1))")
starts() {
  "${server[@]}" "$@" 2> >(cat >"$data/log") &
  pid=$!
  local deadline=$((SECONDS + 20))
  until post kv/range "{$a}" >/dev/null; do
    ((SECONDS < deadline)) && sleep 0.2 || return 1
  done
}
start() { starts "$@" || give_up "$etcd does not start, or curl is missing"; }
at() { echo "http://127.0.0.1:$((PORT + $1))"; }
start_member() {
  local i=$1
  "$etcd" --name $i --data-dir "$data/$i" --listen-client-urls "$(at $i)" --advertise-client-urls "$(at $i)" \
    --listen-peer-urls "$(at $i+3)" --initial-advertise-peer-urls "$(at $i+3)" \
    --initial-cluster "0=$(at 3),1=$(at 4),2=$(at 5)" 2>/dev/null &
  pid[i]=$!
}
start_cluster() {
  for i in 0 1 2; do start_member $i; done
  sleep 4
}
# Sets `old` to the leader, and sends later requests to another member.
find_leader() {
  for old in 0 1 2; do curl -s "$(at $old)/metrics" | grep -q '^etcd_server_is_leader 1' && break; done
  url=$(at "(old + 1) % 3")
}
puts() { for _ in $(seq "$1"); do must kv/put "{$a}" >/dev/null; done; }
a='"key":"YQ=="' b='"key":"Yg=="'

case ${1:-} in
refused-write)
  start --backend-batch-interval 10s && puts 2 && must kv/compaction '{"revision":3,"physical":true}'
  ask kv/txn '{"success":[{"request_range":{'"$a"',"revision":2}},{"request_put":{'"$b"'}}]}'
  has compacted || give_up 'the transaction was not refused'
  echo 'The transaction has failed, so b should not exist after a kill:'
  stop
  start && must kv/range "{$b}"
  has '"kvs"' && showed
  ;;
negative-revision)
  start && puts 2 && must kv/compaction '{"revision":2}'
  echo 'Revision -1 means the newest one, so both reads should succeed:'
  must kv/range '{'"$a"',"revision":-1}'
  ask kv/txn '{"success":[{"request_range":{'"$a"',"revision":-1}}]}'
  has compacted && showed
  ;;
negative-lease)
  start --snapshot-count 5 && must lease/grant '{"ID":-1,"TTL":600}' && puts 10 && sleep 1
  echo 'The lease should not have expired (TTL -1) after a restart:'
  stop
  start && must lease/timetolive '{"ID":-1}'
  has '"TTL":"-1"' && showed
  ;;
first-start)
  log=$data/etcd/member/wal/0000000000000000-0000000000000000.wal
  strace -f -o /dev/null -P "$log" -e inject=write:signal=KILL timeout --foreground 10 "${server[@]}" 2>/dev/null
  [ $? = 137 ] || give_up 'strace did not kill etcd'
  echo 'etcd was killed before it wrote its first entry, and should start again:'
  if ! starts; then
    grep -ao -m 1 'newRaft.*peers: \[\].*lastindex: 0' "$data/log" && showed
    give_up 'it fails for another reason'
  fi
  ;;
member-update)
  start
  peer='"peerURLs":["http://127.0.0.1:'$((PORT + 2))'"]'
  must cluster/member/add "{$peer,\"isLearner\":true}"
  has '"ID":"[0-9]+"' && id=${BASH_REMATCH[0]}
  echo 'The member should still be a learner after an update of its URL:'
  must cluster/member/update "{$id,$peer}"
  has isLearner || showed
  ;;
equal-hashes)
  start --experimental-compaction-batch-limit 1 && puts 30 && must kv/deleterange "{$a}"
  post maintenance/hashkv '{}' | grep -q hash || give_up 'this build has no HashKV over HTTP; 3.5.30 has'
  puts 1 && must kv/deleterange "{$a}" && must kv/compaction '{"revision":33}'
  echo 'The hashes during and after the compaction should be equal:'
  must maintenance/hashkv '{"revision":34}'
  during=$reply
  sleep 1 && must maintenance/hashkv '{"revision":34}'
  [ "$reply" = "$during" ] || showed
  ;;
watch-starts)
  start
  for _ in {1..4}; do curl -s --fail-early "$url/v3/kv/put?[1-99999]" -d "{$a}" >/dev/null & done
  echo 'No watch should get the revision at which it was created (a race, so try again):'
  for _ in {1..100}; do
    curl -sN -m 0.1 "$url/v3/watch" -d "$(printf "{\"create_request\":{$a}}%.0s" {1..50})" | awk -F'"' '
      { split("", f); for (i = NF - 1; i > 0; i--) f[$i] = $(i + 2); id = f["watch_id"] }
      /"created"/ { at[id] = f["revision"] }
      /"version"/ && f["mod_revision"] + 0 <= at[id] + 0 { print "created at", at[id], "gets", f["mod_revision"] }' |
      grep . && showed
  done
  ;;
watch-resumable)
  start && puts 1 && must kv/deleterange "{$a}" && puts 1
  must kv/compaction '{"revision":3,"physical":true}'
  echo 'The first event should be the DELETE of revision 3:'
  must watch '{"create_request":{'"$a"',"start_revision":3}}'
  has '"events"' || give_up 'the watch got no event'
  has DELETE || showed
  ;;
watch-bookmarkable)
  start && puts 1
  echo 'No progress notice (watch_id -1) should come before the event:'
  must watch '{"create_request":{'"$a"',"start_revision":2}} {"progress_request":{}}'
  has '"events"' || give_up 'the watch got no event'
  has '"watch_id":"-1".*"events"' && showed
  ;;
no-crash)
  start && puts 1 && sleep 1
  # A limit on the size of files stands in for the full disk.
  prlimit --pid "$pid" --fsize=8192: || give_up 'prlimit does not work'
  post maintenance/defragment '{}' | grep -x '{}' && give_up 'the defragmentation has succeeded'
  prlimit --pid "$pid" --fsize=unlimited: && post kv/put "{$a}"
  echo 'The defragmentation has failed, and etcd should still answer:'
  sleep 1 && grep -a -A9 '^panic' "$data/log" && showed
  must kv/range "{$a}"
  ;;
snapshot-ends)
  start && puts 1
  # Only a snapshot calls read on the database. All else uses a memory map.
  timeout --foreground -s KILL 3 strace -qq -f -o /dev/null -p "$pid" -P "$data/etcd/member/snap/db" -e inject=read,pread64:error=EIO &
  await_strace "$pid"
  echo 'The database cannot be read, so the snapshot should end with an error:'
  post maintenance/snapshot '{}' >"$data/chunks" || give_up 'no reply to the snapshot'
  empty=$(grep -vc blob "$data/chunks")
  echo "$empty replies without data in 2 s, such as $(grep -vm 1 blob "$data/chunks")"
  ((empty > 100)) && showed
  ;;
revisions-grow)
  start --backend-batch-interval 10s
  # strace delays the write to the log, so that the kill comes first.
  delay_log "$pid" "$data/etcd" write 4
  confirmation=$(post kv/put "{$a}" | grep header)
  echo "${confirmation:-no confirmation}"
  echo 'If the put was confirmed, the key should exist after a kill:'
  stop
  start && must kv/range "{$a}"
  [ -n "$confirmation" ] && ! has '"kvs"' && showed
  ;;
lease-lasts-single)
  start && must lease/grant '{"ID":1,"TTL":2}'
  # The log hangs until the lease has expired, so its revocation has to wait.
  delay_log "$pid" "$data/etcd" fdatasync 3.5
  post kv/put "{$a}" >/dev/null &
  sleep 0.7
  # Raft turns the second change into an empty entry. etcd takes that for an election, and renews all leases.
  for i in 2 3; do post cluster/member/add '{"peerURLs":["http://127.0.0.1:'$((PORT + i))'"],"isLearner":true}' >/dev/null & done
  echo 'If the renewal gets a TTL, the lease should not have expired (TTL -1) a moment later (a race, so try again):'
  sleep 0.8 && ask lease/keepalive '{"ID":1}'
  has '"TTL":"2"' && sleep 0.05 && must lease/timetolive '{"ID":1}' && has '"TTL":"-1"' && showed
  ;;
lease-lasts | lease-is-found)
  start_cluster && find_leader
  must lease/grant '{"ID":1,"TTL":5}'
  # The leader's next sync of its log takes 8 s, and the others elect a new one.
  delay_log "${pid[old]}" "$data/$old" fdatasync 9
  sleep 0.7 && post kv/put "{$a}" >/dev/null
  sleep 3
  if [ "$1" = lease-is-found ]; then
    must lease/grant '{"ID":2,"TTL":60}'
    echo 'The old leader should not say that this lease has expired (TTL -1):'
    url=$(at $old) post lease/timetolive '{"ID":2}' | grep '"TTL":"-1"' && showed
  else
    echo 'Each renewal should get TTL 5:'
    must lease/keepalive '{"ID":1}'
    has '"TTL"' || give_up 'the lease has expired before its first renewal'
    for _ in {1..7}; do
      sleep 1 && must lease/keepalive '{"ID":1}'
      has '"TTL"' || showed
    done
  fi
  ;;
restarted-leader)
  export ETCD_BACKEND_BATCH_INTERVAL=60s ETCD_ELECTION_TIMEOUT=3000
  start_cluster && sleep 5 && find_leader
  must lease/grant '{"ID":1,"TTL":60}'
  # The leader has not yet stored that the grant is committed.
  { kill -9 "${pid[old]}" && wait "${pid[old]}"; } 2>/dev/null
  start_member "$old" && sleep 1
  echo 'A follower asks the restarted leader, and should not say that the lease has expired (TTL -1):'
  patience=15 must lease/timetolive '{"ID":1}'
  has '"TTL":"-1"' && showed
  ;;
lease-is-renewed)
  start_cluster
  echo 'No renewal should lack a TTL, which means that the lease has expired (a race, so try again):'
  for id in {1..8}; do
    find_leader
    # One stream of renewals waits for the paused leader, while the others elect a new one.
    { sleep 5 && printf "{\"ID\":$id}%.0s" {1..20}; } |
      curl -sN -m 8 -X POST -T - "$(at $old)/v3/lease/keepalive" >"$data/renewals" &
    sleep 0.3 && kill -STOP "${pid[old]}"
    sleep 4 && patience=0.5 must lease/grant '{"ID":'"$id"',"TTL":60}'
    sleep 1 && kill -CONT "${pid[old]}"
    wait $!
    grep -m 1 "\"ID\":\"$id\"}" "$data/renewals" && showed
  done
  ;;
*) give_up "name one of $(grep -E '^[a-z |-]+\)$' "$0" | tr -d '|)' | xargs)" ;;
esac
echo 'The bug did not show.'
