#!/usr/bin/env bash
# Shows without Schism that Consul never starts again if it is killed while it first writes its node id.
# It needs strace, and the ports 21300 and 21301 on 127.0.0.1.
# Usage: bash repeat.sh [CONSUL]. Exit code: 1 if the bug showed, 0 if not, 2 if it could not be tried.
set -u
data=$(mktemp -d) || exit 2
trap 'rm -r "$data"' EXIT
agent=("${1:-consul}" agent -server -bootstrap -bind=127.0.0.1 -hcl='disable_update_check = true'
  -hcl='ports { server = 21300, serf_lan = 21301, serf_wan = -1, http = -1, dns = -1 }')

strace -f -y -o "$data/calls" -e trace=fsync,fdatasync,sync,syncfs \
  timeout --foreground -s KILL 5 "${agent[@]}" -data-dir="$data/undisturbed" >"$data/log" 2>&1
if ! grep -q 'agent running' "$data/log"; then
  cat "$data/log"
  exit 2
fi
echo "An undisturbed start makes $(grep -c 'sync.*(' "$data/calls") syncs, $(grep -c node-id "$data/calls") of them of node-id."

echo 'Consul is killed before it writes node-id, and started again:'
strace -f -o /dev/null -P "$data/killed/node-id" -e inject=write:signal=KILL \
  timeout --foreground -s KILL 5 "${agent[@]}" -data-dir="$data/killed" >"$data/log" 2>&1
if grep -q 'agent running' "$data/log" || [ ! -d "$data/killed" ]; then
  echo 'strace did not kill Consul at that write.' >&2
  exit 2
fi
timeout --foreground -s KILL 5 "${agent[@]}" -data-dir="$data/killed" >"$data/log" 2>&1
grep 'uuid string is wrong length' "$data/log" && exit 1
grep 'agent running' "$data/log" || exit 2
