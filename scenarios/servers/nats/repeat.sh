#!/usr/bin/env bash
# Repeats a bug on real NATS servers of 2.10 or later, without Schism. Some of them need strace or curl.
# Usage: [PORT=24222] bash repeat.sh NAME [NATS-SERVER]. Without a name, it lists the names.
# Exit code: 1 if the bug showed, 0 if not, 2 if it could not be tried.
set -u
showed() { echo 'The bug showed.' && exit 1; }
give_up() { echo "Could not try: $1" >&2 && exit 2; }
trap 'give_up "the server has closed the connection"' PIPE

export LC_ALL=C
PORT=${PORT:-24222}
for port in $(seq "$PORT" $((PORT + 3))); do
  if (: <>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; then give_up "port $port is in use; set PORT"; fi
done
data=$(mktemp -d) || give_up 'no temporary folder'
server=${2:-nats-server} settings= sync=always peers=() monitor=0
trap 'kill -9 "${peers[@]}" 2>/dev/null; stop; rm -r "$data"' EXIT

stop() { kill -9 "$(cat "$data/pid")"; wait; } 2>/dev/null
member() {
  echo "server_name: n$1, cluster { name: c, listen: \"127.0.0.1:$((PORT + $1))\","
  echo "routes: [$(printf '"nats://127.0.0.1:%d",' $(seq $((PORT + 1)) $((PORT + 3))))] }"
}
start() {
  echo "jetstream { store_dir: \"$data\", sync_interval: \"$sync\" $settings }" >"$data/conf"
  ((${#peers[@]} == 0)) || member 1 >>"$data/conf"
  { "$@" "$server" -a 127.0.0.1 -p "$PORT" -m "$monitor" -c "$data/conf" -P "$data/pid"; true; } 2>/dev/null &
  for _ in {1..50}; do
    { exec 3<>"/dev/tcp/127.0.0.1/$PORT"; } 2>/dev/null &&
      printf 'CONNECT {"verbose":false,"headers":true}\r\nSUB r 1\r\n' >&3 && return
    sleep 0.1
  done
  give_up "$server does not start: is it 2.10 or later${1:+, and does $1 work here}?"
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
has() { grep -qaE "$1" "$data/in"; }
# Runs a request that has to succeed.
must() { "$@"; ! has '"error"|^no reply' || give_up "a request has failed: ${2:-$1}"; }
# Runs a request during which the server has to be killed.
fatal() { "$@"; has '^no reply' || give_up 'the server was not killed'; }
# Judges the last reply: verdict PATTERN-OF-THE-BUG PATTERN-OF-THE-RIGHT-REPLY
verdict() { has "$1" && showed; has "$2" || give_up 'the last reply says neither'; }
create() { must api STREAM.CREATE.s "{$stream${1:+,$1}}"; }
put() { for _ in $(seq "$1"); do must ask a old; done; }
drop() { must api STREAM.MSG.DELETE.s "{\"seq\":$1,\"no_erase\":${2:-true}}"; }
stream='"name":"s","subjects":["a","b"]'
consumer='{"stream_name":"s","config":{"durable_name":"c","ack_policy":"explicit","ack_wait":500000000}}'
start_peer() {
  { member "$1"; echo "jetstream { store_dir: \"$data/$1\", sync_interval: \"$sync\" }"; } >"$data/conf$1"
  "$server" -a 127.0.0.1 -p -1 -c "$data/conf$1" 2>/dev/null &
  peers[$1]=$!; disown
}
# The client talks to n1.
start_cluster() { start_peer 2; start_peer 3; start; sleep 15; create '"num_replicas":3'; }
kill_peer() { kill -9 "${peers[$1]}"; unset "peers[$1]"; echo "-- n$1 is killed"; }
# Moves a leader: lead SERVER STREAM|CONSUMER NAME
lead() {
  api "$2.LEADER.STEPDOWN.$3" "{\"placement\":{\"preferred\":\"$1\"}}" >/dev/null
  sleep 2; api "$2.INFO.$3" >/dev/null; has "\"leader\":\"$1\"" || give_up "$1 does not become the leader"
  echo "-- $1 leads $3"
}
read_at() { lead "$1" STREAM s; api STREAM.MSG.GET.s "{\"seq\":$2}"; }
read_first_at() { sleep 10; read_at "$1" 1; }
# Makes n1 hang in writing the log of one Raft group: delay_log FOLDER-PATTERN SECONDS
delay_log() {
  timeout --foreground -s KILL "$2" strace -fqq -o /dev/null -p "$(<"$data/pid")" -e inject=pwrite64:delay_enter=14s \
    $(printf -- '-P %s ' "$data"/jetstream/*/_js_/$1/msgs/*.blk) &
  await_strace
}
await_strace() {
  sleep 1; grep -q '^TracerPid:.[1-9]' "/proc/$(<"$data/pid")/status" || give_up 'strace is missing, or may not attach'
}
# Replicas compare what consumers still want every 120 to 150 s.
await_cleanup() { echo '-- waiting for 170 s'; for _ in {1..17}; do sleep 10; printf 'PONG\r\n' >&3; done; }

case ${1:-} in
lost-stream)
  start_doomed meta.sum; fatal api STREAM.CREATE.s "{$stream}"
  restart; create; must ask a confirmed
  restart; api STREAM.INFO.s; verdict 'stream not found' '"state"'
  ;;
lost-consumer)
  start_doomed obs/c/meta.sum; create; fatal api CONSUMER.DURABLE.CREATE.s.c "$consumer"
  restart; must api CONSUMER.DURABLE.CREATE.s.c "$consumer"
  restart; api CONSUMER.INFO.s.c; verdict 'consumer not found' '"ack_floor"'
  ;;
update)
  start; create; must ask a confirmed; stop
  start_doomed meta.sum; fatal api STREAM.UPDATE.s "{$stream,\"max_msgs\":9}"
  restart; api STREAM.INFO.s; verdict 'stream not found' '"state"'
  ;;
encrypted)
  settings=', key: secret'
  start_doomed msgs/2.key; create '"max_bytes":100000'
  must ask a "$(printf %20000s)"; fatal ask a "$(printf %20000s)"
  restart; api STREAM.INFO.s
  echo "blocks left on the disk: $(find "$data" -name '*.blk' | wc -l)"
  verdict 'stream not found|"messages":0' '"state"'
  ;;
old-value)
  start; create '"max_msgs_per_subject":1'
  must ask a old; must ask a new; must ask b other; must api STREAM.PURGE.s '{"filter":"a"}'
  restart; api STREAM.MSG.GET.s '{"last_by_subj":"a"}'; verdict '"message"' 'no message found'
  ;;
ack)
  start; create; must ask a once
  must api CONSUMER.DURABLE.CREATE.s.c "$consumer"
  must api CONSUMER.MSG.NEXT.s.c
  # The kill races with the server's write, so the confirmation is checked afterwards.
  printf 'PUB %s r 4\r\n+ACK\r\n' "${words[3]}" >&3; receive
  restart; has '^no reply' && give_up 'the acknowledgement was not confirmed'
  api CONSUMER.MSG.NEXT.s.c; verdict once '^no reply'
  ;;
ack-all)
  start; create '"retention":"interest"'
  must api CONSUMER.DURABLE.CREATE.s.c '{"stream_name":"s","config":{"durable_name":"c","ack_policy":"all"}}'
  must ask a first; must ask a second; must api CONSUMER.MSG.NEXT.s.c; must api CONSUMER.MSG.NEXT.s.c
  must api STREAM.MSG.DELETE.s '{"seq":2}'; sleep 1
  echo '-- nobody has acknowledged or deleted the first message'
  api STREAM.MSG.GET.s '{"seq":1}'; api CONSUMER.INFO.s.c; verdict '"num_ack_pending":0' '"num_ack_pending":1'
  ;;
test-file)
  monitor=$((PORT + 1))
  start; stop
  strace -f -o /dev/null -e inject=unlinkat:signal=KILL timeout --foreground 5 "$server" -a 127.0.0.1 -p "$PORT" -c "$data/conf" 2>/dev/null
  ls "$data"/jetstream/_test_* || give_up 'strace did not kill the server before it removed its test file'
  start; sleep 1; curl -s "http://127.0.0.1:$monitor/healthz" | tee "$data/in"; echo
  verdict 'could not be resolved' '"ok"'
  ;;
restore)
  with_id() { printf 'HPUB a r 28 28\r\nNATS/1.0\r\nNats-Msg-Id: k\r\n\r\n\r\n' >&3; show 'a with the id k'; }
  start; create; must with_id
  must api STREAM.SNAPSHOT.s '{"deliver_subject":"r"}'; about=$(sed 's/"type":"[^"]*",//' "$data/in")
  while receive; [[ ${words[0]:-} == MSG && -s $data/in ]]; do
    cat "$data/in" >>"$data/snapshot"; printf 'PUB %s 0\r\n\r\n' "${words[3]}" >&3
  done
  must api STREAM.DELETE.s; must api STREAM.RESTORE.s "$about"; to=$(grep -o '$JS[^"]*' "$data/in")
  { printf 'PUB %s r %d\r\n' "$to" "$(wc -c <"$data/snapshot")"; cat "$data/snapshot"; printf '\r\n'; } >&3
  receive; must ask "$to" ''; with_id; verdict '"seq": ?2' duplicate
  ;;
deletion)
  start strace -f -o "$data/calls" -e 'trace=/sync|rename|unlink'; create; must ask a old
  must api STREAM.DELETE.s; sleep 1
  sed -n '/unlink.*meta.inf"\|rename.*streams\/s"/,$p' "$data/calls" >"$data/after"
  echo "the deletion made $(grep -cE 'rename|unlink' "$data/after") calls that change a folder, and $(grep -c sync "$data/after") syncs"
  [[ -s $data/after ]] || give_up 'strace did not see the deletion'
  grep -q sync "$data/after" || showed
  ;;
purge)
  sync=2m; start; create; put 4; drop 3 false; put 4; drop 7; drop 8
  must api STREAM.PURGE.s '{"seq":8}'; put 2; drop 10; sleep 2; api STREAM.MSG.GET.s '{"seq":1}'
  verdict '"message"' 'no message found'
  ;;
first-sequence)
  start; create; put 2; drop 2 false; must api STREAM.PURGE.s '{"seq":2}'; put 2; drop 3 false
  api STREAM.INFO.s; grep -o '"first_seq":[0-9]*' "$data/in"; verdict '"first_seq":3' '"first_seq":4'
  ;;
last-of-subject)
  # The pauses let the server sync and compact its block after each step.
  fill() { for one; do must ask "${one%:*}" "$(printf "%${one#*:}s")"; sleep 0.1; done; }
  remove() { drop "$@"; sleep 0.1; }
  sync=10ms; start; create '"max_bytes":127000'
  fill a:1000 a:1000 a:4000 b:1000 a:4000 b:2500 b:1000 b:4000 b:1000; remove 9
  fill b:1000 b:2500 a:1000 b:4000; remove 13; remove 11 false; remove 12
  fill b:4000; remove 6; remove 5; remove 14 false
  must api STREAM.MSG.GET.s '{"seq":10}'; api STREAM.MSG.GET.s '{"last_by_subj":"b"}'
  verdict 'no message found' '"message"'
  ;;
failed-delete)
  sync=2m; start_cluster; api STREAM.MSG.DELETE.s '{"seq":1}'; must ask a confirmed; sleep 2
  restart; read_first_at n2; read_first_at n1
  verdict 'no message found' '"message"'
  ;;
keep)
  start_cluster; must ask a old; must ask a new; must api STREAM.PURGE.s '{"keep":1}'; must ask a newer; sleep 2
  restart; read_first_at n2; read_first_at n1
  verdict '"message"' 'no message found'
  ;;
two-leaders)
  sync=2m; start_cluster; must ask a once; must api CONSUMER.DURABLE.CREATE.s.c "$consumer"; sleep 2
  stop; echo "-- killed, and restarted with I/O errors in the consumer's Raft log"
  start strace -f -o /dev/null -P "$(echo "$data"/jetstream/*/_js_/C-*/msgs)" -e inject=openat:error=EIO
  sleep 12; must api CONSUMER.MSG.NEXT.s.c; echo "${words[3]:-}"
  show 'a second reply to the same pull'; echo "${words[3]:-}"
  verdict once '^no reply'
  ;;
interest)
  sync=2m stream+=',"retention":"interest"'; start_cluster; restart; read_first_at n1
  echo "-- n1 is slow to write the cluster's metadata"
  delay_log _meta_ 15
  api CONSUMER.DURABLE.CREATE.s.c "$consumer"
  has created || give_up 'n1 was to lead the consumer too; try again'
  must ask a confirmed; sleep 20; api STREAM.MSG.GET.s '{"seq":1}'
  verdict 'no message found' '"message"'
  ;;
late-limit)
  sync=2m stream+=',"max_msgs_per_subject":1'; start_cluster; restart; read_first_at n2
  echo "-- n1 is slow to write the cluster's metadata"; delay_log _meta_ 5
  must api STREAM.UPDATE.s "{${stream/:1/:5},\"num_replicas\":3}"; must ask a first; must ask a second
  read_first_at n2; has '"message"' || give_up 'n2 has not kept the message'
  read_at n1 1; verdict 'no message found' '"message"'
  ;;
failed-write)
  sync=2m; start_cluster; lead n1 STREAM s
  echo "-- n1 has I/O errors in the stream's block for 2 s"
  timeout --foreground -s KILL 2 strace -fqq -o /dev/null -p "$(<"$data/pid")" -e inject=pwrite64:error=EIO \
    -P "$data/jetstream/\$G/streams/s/msgs/1.blk" &
  await_strace; must ask a confirmed; sleep 10
  api STREAM.INFO.s '{"deleted_details":true}'; grep -oE '"(num_subjects|leader)":[^,]*|"lost":[^}]*}' "$data/in"
  verdict '"messages":0' '"messages":1'
  ;;
rejected-creation)
  sync=2m; start_cluster; must api STREAM.DELETE.s; kill_peer 3; sleep 12
  echo '-- the disk of n1 is full (a race, so there are several attempts)'
  timeout --foreground -s KILL 60 strace -fqq -o /dev/null -p "$(<"$data/pid")" -e trace=mkdirat -e inject=mkdirat:error=ENOSPC &
  await_strace
  answered=false
  for name in s{1..8}; do
    for _ in 1 2; do api "STREAM.CREATE.$name" "{\"name\":\"$name\",\"num_replicas\":3}"; done
    has '^no reply' || answered=true
    has '"created"' && confirmed=true || confirmed=false
    # Each server may reply.
    until has '^no reply'; do receive; done
    $confirmed && api "STREAM.INFO.$name" && has 'stream not found' && showed
  done
  $answered || give_up 'no creation was answered'
  ;;
late-replica)
  sync=2m stream+=',"retention":"interest"'; start_cluster; lead n3 STREAM s
  echo "-- n1 is slow to write the stream's log"; delay_log 'S-*' 5
  must ask a first; sleep 0.5; must ask a unwanted; api CONSUMER.DURABLE.CREATE.s.c "$consumer"
  await_cleanup; must api CONSUMER.INFO.s.c
  read_at n3 2; has 'no message found' || give_up 'n3 has kept the message'
  read_at n1 2; verdict '"message"' 'no message found'
  ;;
leaderless-ack | leaderless-queue | leaderless-replica)
  [[ $1 == *queue ]] && retention=workqueue || retention=interest
  sync=2m stream+=",\"retention\":\"$retention\""; start_cluster
  must api CONSUMER.DURABLE.CREATE.s.c "${consumer/'"ack_wait"'/'"max_deliver":1,"ack_wait"'}"
  sleep 1; [[ $1 == *replica ]] && kill_peer 2 && sleep 12
  must ask a ignored; must ask a acknowledged; sleep 1.5
  # A shutdown compacts the log, so n2 will have to catch up from a snapshot.
  if [[ $1 == *replica ]]; then kill "$(<"$data/pid")"; wait; start; sleep 15; fi
  lead n1 CONSUMER s.c; lead n3 STREAM s; kill_peer 3
  # n2 then gets the acknowledgement before the message.
  [[ $1 == *replica ]] && start_peer 2 && sleep 1.5
  must api CONSUMER.MSG.NEXT.s.c; must api CONSUMER.MSG.NEXT.s.c; must ask "${words[3]}" +ACK
  sleep 12; start_peer 3; await_cleanup; read_at n1 2
  if [[ $1 == *replica ]] && has '"message"'; then read_at n2 2; verdict 'no message found' '"message"'
  else verdict '"message"' 'no message found'; fi
  ;;
*) give_up "name one of $(grep -E '^[a-z][a-z |-]+\)$' "$0" | tr -d '|)' | xargs)" ;;
esac
echo 'The bug did not show.'
