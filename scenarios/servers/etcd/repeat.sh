#!/usr/bin/env bash
# Repeats a bug on real etcd, without Schism. It needs curl, strace for the last four, and the ports PORT to PORT + 5.
# Usage: bash repeat.sh refused-write|equal-hashes|watch-starts|watch-resumable|watch-bookmarkable|no-crash|revisions-grow|lease-lasts-single|lease-lasts|lease-is-found [ETCD]
set -u
PORT=${PORT:-23790}
for port in $(seq "$PORT" $((PORT + 5))); do
  if (: <>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; then echo "port $port is in use: set PORT" && exit 2; fi
done
etcd=${2:-etcd} url=http://127.0.0.1:$PORT data=$(mktemp -d)
trap 'stop; rm -r "$data"' EXIT

post() { curl -sN -m 2 "$url/v3/$1" -d "$2" | sed -E 's/"(cluster|member)_id":"[0-9]+",//g' | grep .; }
stop() { kill -9 "${pid[@]}" && wait "${pid[@]}"; } 2>/dev/null
start() {
  "$etcd" --data-dir "$data/etcd" --listen-client-urls "$url" --advertise-client-urls "$url" \
    --listen-peer-urls "http://127.0.0.1:$((PORT + 1))" "$@" 2> >(cat >"$data/log") &
  pid=$!
  for _ in {1..50}; do post kv/range "{$a}" >/dev/null && return || sleep 0.2; done
  echo "$etcd does not start" && exit 1
}
puts() { for _ in $(seq "$1"); do post kv/put "{$a}" >/dev/null; done; }
a='"key":"YQ=="' b='"key":"Yg=="'

case ${1:-} in
refused-write)
  start --backend-batch-interval 10s && puts 2 && post kv/compaction '{"revision":3,"physical":true}'
  post kv/txn '{"success":[{"request_range":{'"$a"',"revision":2}},{"request_put":{'"$b"'}}]}'
  echo 'The transaction has failed, so b should not exist after a kill:'
  stop
  start && post kv/range "{$b}"
  ;;
equal-hashes)
  start --experimental-compaction-batch-limit 1 && puts 30 && post kv/deleterange "{$a}"
  post maintenance/hashkv '{}' | grep -q hash || { echo 'This build has no HashKV over HTTP; 3.5.30 has.' && exit 2; }
  puts 1 && post kv/deleterange "{$a}" && post kv/compaction '{"revision":33}'
  echo 'The hashes during and after the compaction should be equal:'
  for _ in 1 2; do post maintenance/hashkv '{"revision":34}' && sleep 1; done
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
      grep . && break
  done
  ;;
watch-resumable)
  start && puts 1 && post kv/deleterange "{$a}" && puts 1
  post kv/compaction '{"revision":3,"physical":true}'
  echo 'The first event should be the DELETE of revision 3:'
  post watch '{"create_request":{'"$a"',"start_revision":3}}'
  ;;
watch-bookmarkable)
  start && puts 1
  echo 'No progress notice (watch_id -1) should come before the event:'
  post watch '{"create_request":{'"$a"',"start_revision":2}} {"progress_request":{}}'
  ;;
no-crash)
  start && puts 1 && sleep 1
  # A limit on the size of files stands in for the full disk.
  prlimit --pid "$pid" --fsize=8192: && post maintenance/defragment '{}'
  prlimit --pid "$pid" --fsize=unlimited: && puts 1
  echo 'The defragmentation has failed, and etcd should still answer:'
  post kv/range "{$a}" || grep -a -A9 '^panic' "$data/log"
  ;;
revisions-grow)
  start --backend-batch-interval 10s
  # strace delays the write to the log, so that the kill comes first.
  strace -qq -f -o /dev/null -p "$pid" -P "$data"/etcd/member/wal/*.wal -e inject=write:delay_enter=4s 2>&1 |
    grep -v "delayed wait" &
  sleep 1 && post kv/put "{$a}" || echo 'no reply'
  echo 'If the put was confirmed, the key should exist after a kill:'
  stop
  start && post kv/range "{$a}"
  ;;
lease-lasts-single)
  start && post lease/grant '{"ID":1,"TTL":2}'
  # The log hangs until the lease has expired, so its revocation has to wait.
  timeout 3.5 strace -qq -f -o /dev/null -p "$pid" -P "$data"/etcd/member/wal/*.wal -e inject=fdatasync:delay_enter=8s &
  sleep 0.3 && puts 1 &
  sleep 1
  # Raft turns the second change into an empty entry. etcd takes that for an election, and renews all leases.
  for i in 2 3; do post cluster/member/add '{"peerURLs":["http://127.0.0.1:'$((PORT + i))'"],"isLearner":true}' >/dev/null & done
  echo 'If the renewal gets a TTL, the lease should not have expired (TTL -1) a moment later (a race, so try again):'
  sleep 0.8 && post lease/keepalive '{"ID":1}' && sleep 0.05 && post lease/timetolive '{"ID":1}'
  ;;
lease-lasts | lease-is-found)
  at() { echo "http://127.0.0.1:$((PORT + $1))"; }
  for i in 0 1 2; do
    "$etcd" --name $i --data-dir "$data/$i" --listen-client-urls "$(at $i)" --advertise-client-urls "$(at $i)" \
      --listen-peer-urls "$(at $i+3)" --initial-advertise-peer-urls "$(at $i+3)" \
      --initial-cluster "0=$(at 3),1=$(at 4),2=$(at 5)" 2>/dev/null &
    pid[i]=$!
  done
  sleep 4
  for old in 0 1 2; do curl -s "$(at $old)/metrics" | grep -q '^etcd_server_is_leader 1' && break; done
  url=$(at "(old + 1) % 3") && post lease/grant '{"ID":1,"TTL":5}'
  # The leader's next sync of its log takes 8 s, and the others elect a new one.
  timeout 9 strace -qq -f -o /dev/null -p "${pid[old]}" -P "$data"/$old/member/wal/*.wal -e inject=fdatasync:delay_enter=8s &
  sleep 1 && puts 1 && sleep 3
  if [ "$1" = lease-is-found ]; then
    post lease/grant '{"ID":2,"TTL":60}'
    echo 'The old leader should not say that this lease has expired (TTL -1):'
    url=$(at $old) post lease/timetolive '{"ID":2}'
  else
    echo 'Each renewal should get TTL 5:'
    for _ in {1..8}; do post lease/keepalive '{"ID":1}' && sleep 1; done
  fi
  wait $!
  ;;
*) trap - EXIT && rmdir "$data" && sed -n 3p "$0" && exit 2 ;;
esac
