#!/usr/bin/env bash
# Repeats a bug on real NATS servers of 2.10 or later, without Schism. Some of them need strace.
# Usage: [PORT=24222] bash repeat.sh lost-stream|lost-consumer|update|encrypted|old-value|ack|restore|deletion|purge|failed-delete|keep|two-leaders|interest [NATS-SERVER]
set -u
export LC_ALL=C
PORT=${PORT:-24222}
for port in $(seq "$PORT" $((PORT + 3))); do
  if (: <>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; then echo "port $port is in use: set PORT"; exit 2; fi
done
server=${2:-nats-server} data=$(mktemp -d) settings= sync=always peers=
trap 'kill -9 $peers 2>/dev/null; stop; rm -r "$data"' EXIT

stop() { kill -9 "$(<"$data/pid")"; wait; } 2>/dev/null
member() {
  echo "server_name: n$1, cluster { name: c, listen: \"127.0.0.1:$((PORT + $1))\","
  echo "routes: [$(printf '"nats://127.0.0.1:%d",' $(seq $((PORT + 1)) $((PORT + 3))))] }"
}
start() {
  echo "jetstream { store_dir: \"$data\", sync_interval: \"$sync\" $settings }" >"$data/conf"
  [[ -z $peers ]] || member 1 >>"$data/conf"
  { "$@" "$server" -a 127.0.0.1 -p "$PORT" -c "$data/conf" -P "$data/pid"; true; } 2>/dev/null &
  for _ in {1..50}; do
    { exec 3<>"/dev/tcp/127.0.0.1/$PORT"; } 2>/dev/null &&
      printf 'CONNECT {"verbose":false,"headers":true}\r\nSUB r 1\r\n' >&3 && return
    sleep 0.1
  done
  echo "$server does not start: is it 2.10 or later${1:+, and does $1 work here}?" && exit 1
}
restart() { stop; echo '-- killed and restarted'; start; }
# The server is killed when it is about to write this file of the stream.
start_doomed() {
  local file="$data/jetstream/\$G/streams/s/$1"
  start strace -f -o /dev/null -P "$file" -P "$file.tmp" -e inject=write:signal=KILL
}
# Leaves the words of the next message's first line in `words`, and its bytes in the file `in`.
receive() {
  while IFS=$' \r' read -t 2 -ra words <&3; do
    [[ ${words[0]:-} == *MSG ]] && dd bs=1 count="${words[-1]}" status=none <&3 >"$data/in" && return
  done
  echo -n 'no reply' >"$data/in"
}
show() { receive; echo "$1: $(sed -E 's/"(type|\w*ts)":"[^"]*",//g; s/"config":.*"created"/"created"/' "$data/in" | cut -c1-110)"; }
ask() { printf 'PUB %s r %d\r\n%s\r\n' "$1" ${#2} "$2" >&3; show "$1"; }
api() { ask "\$JS.API.$1" "${2:-}"; }
stream='"name":"s","subjects":["a","b"]'
consumer='{"stream_name":"s","config":{"durable_name":"c","ack_policy":"explicit","ack_wait":500000000}}'
# The client talks to n1, and only n1 is ever killed.
start_cluster() {
  for n in 2 3; do
    { member $n; echo "jetstream { store_dir: \"$data/$n\", sync_interval: \"$sync\" }"; } >"$data/conf$n"
    "$server" -a 127.0.0.1 -p -1 -c "$data/conf$n" 2>/dev/null &
    peers+=" $!"; disown
  done
  start; sleep 15; api STREAM.CREATE.s "{$stream,\"num_replicas\":3}"
}
read_first_at() {
  sleep 10; api STREAM.LEADER.STEPDOWN.s "{\"placement\":{\"preferred\":\"$1\"}}" >/dev/null
  sleep 2; echo "-- $1 leads"; api STREAM.MSG.GET.s '{"seq":1}'
}

case ${1:-} in
lost-stream)
  start_doomed meta.sum; api STREAM.CREATE.s "{$stream}"
  restart; api STREAM.CREATE.s "{$stream}"; ask a confirmed
  restart; api STREAM.INFO.s
  ;;
lost-consumer)
  start_doomed obs/c/meta.sum; api STREAM.CREATE.s "{$stream}"; api CONSUMER.DURABLE.CREATE.s.c "$consumer"
  restart; api CONSUMER.DURABLE.CREATE.s.c "$consumer"
  restart; api CONSUMER.INFO.s.c
  ;;
update)
  start; api STREAM.CREATE.s "{$stream}"; ask a confirmed; stop
  start_doomed meta.sum; api STREAM.UPDATE.s "{$stream,\"max_msgs\":9}"
  restart; api STREAM.INFO.s
  ;;
encrypted)
  settings=', key: secret'
  start_doomed msgs/2.key; api STREAM.CREATE.s "{$stream,\"max_bytes\":100000}"
  ask a "$(printf %20000s)"; ask a "$(printf %20000s)"
  restart; api STREAM.INFO.s
  echo "blocks left on the disk: $(find "$data" -name '*.blk' | wc -l)"
  ;;
old-value)
  start; api STREAM.CREATE.s "{$stream,\"max_msgs_per_subject\":1}"
  ask a old; ask a new; ask b other; api STREAM.PURGE.s '{"filter":"a"}'
  restart; api STREAM.MSG.GET.s '{"last_by_subj":"a"}'
  ;;
ack)
  start; api STREAM.CREATE.s "{$stream}"; ask a once
  api CONSUMER.DURABLE.CREATE.s.c "$consumer"
  api CONSUMER.MSG.NEXT.s.c; ask "${words[3]}" +ACK
  restart; api CONSUMER.MSG.NEXT.s.c
  ;;
restore)
  with_id() { printf 'HPUB a r 28 28\r\nNATS/1.0\r\nNats-Msg-Id: k\r\n\r\n\r\n' >&3; show 'a with the id k'; }
  start; api STREAM.CREATE.s "{$stream}"; with_id
  api STREAM.SNAPSHOT.s '{"deliver_subject":"r"}'; about=$(sed 's/"type":"[^"]*",//' "$data/in")
  while receive; [[ ${words[0]:-} == MSG && -s $data/in ]]; do
    cat "$data/in" >>"$data/snapshot"; printf 'PUB %s 0\r\n\r\n' "${words[3]}" >&3
  done
  api STREAM.DELETE.s; api STREAM.RESTORE.s "$about"; to=$(grep -o '$JS[^"]*' "$data/in")
  { printf 'PUB %s r %d\r\n' "$to" "$(wc -c <"$data/snapshot")"; cat "$data/snapshot"; printf '\r\n'; } >&3
  receive; ask "$to" ''; with_id
  ;;
deletion)
  start strace -f -o "$data/calls" -e 'trace=/sync|rename|unlink'; api STREAM.CREATE.s "{$stream}"; ask a old
  api STREAM.DELETE.s; sleep 1
  sed -n '/unlink.*meta.inf"/,$p' "$data/calls" >"$data/after"
  echo "the deletion made $(grep -cE 'rename|unlink' "$data/after") calls that change a folder, and $(grep -c sync "$data/after") syncs"
  ;;
purge)
  put() { for _ in $(seq "$1"); do ask a old; done; }
  drop() { api STREAM.MSG.DELETE.s "{\"seq\":$1,\"no_erase\":${2:-true}}"; }
  sync=2m; start; api STREAM.CREATE.s "{$stream}"; put 4; drop 3 false; put 4; drop 7; drop 8
  api STREAM.PURGE.s '{"seq":8}'; put 2; drop 10; sleep 2; api STREAM.MSG.GET.s '{"seq":1}'
  ;;
failed-delete)
  sync=2m; start_cluster; api STREAM.MSG.DELETE.s '{"seq":1}'; ask a confirmed; sleep 2
  restart; read_first_at n2; read_first_at n1
  ;;
keep)
  start_cluster; ask a old; ask a new; api STREAM.PURGE.s '{"keep":1}'; ask a newer; sleep 2
  restart; read_first_at n2; read_first_at n1
  ;;
two-leaders)
  sync=2m; start_cluster; ask a once; api CONSUMER.DURABLE.CREATE.s.c "$consumer"; sleep 2
  stop; echo "-- killed, and restarted with I/O errors in the consumer's Raft log"
  start strace -f -o /dev/null -P "$(echo "$data"/jetstream/*/_js_/C-*/msgs)" -e inject=openat:error=EIO
  sleep 12; api CONSUMER.MSG.NEXT.s.c; echo "${words[3]:-}"
  show 'a second reply to the same pull'; echo "${words[3]:-}"
  ;;
interest)
  sync=2m stream+=',"retention":"interest"'; start_cluster; restart; read_first_at n1
  echo "-- n1 is slow to write the cluster's metadata"
  timeout 15 strace -fqq -o /dev/null -p "$(<"$data/pid")" -e inject=pwrite64:delay_enter=14s \
    $(printf -- '-P %s ' "$data"/jetstream/*/_js_/_meta_/msgs/*.blk) &
  sleep 1; api CONSUMER.DURABLE.CREATE.s.c "$consumer"
  grep -q created "$data/in" || { echo 'n1 was to lead the consumer too: try again'; exit 1; }
  ask a confirmed; sleep 20; api STREAM.MSG.GET.s '{"seq":1}'
  ;;
*) sed -n 3p "$0"; exit 2 ;;
esac
