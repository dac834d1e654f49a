/** Regression test for: n1 decides a new command, but n3 does not in 20000 ms without faults. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a stall that no named check looks for
protocol: ./test/released/37887f12a/impatient.mjs
cluster_config: { nodes: 3 }
stop_at_warning: progress-stalled
disk:
  sync_ms: 0
invariants:
  - liveness/every-member-decides
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
seed: run/7
schedule:
  - request n1 put key=x value=32
  - drop n3<-n1 Decided
  - heal messages
  - request {leader} put key=progress value=1
  - run 200ms
  - request n1 put key=progress value=2
  - run 200ms
  - request {leader} put key=progress value=3
  - run 200ms
  - request n2 put key=progress value=4
  - run 400ms
  - request {leader} put key=progress value=5
  - run 1s
  - request n3 put key=progress value=6
  - run 2s
  - request {leader} put key=progress value=7
  - run 2s
  - request n1 put key=progress value=8
  - run 2s
  - request {leader} put key=progress value=9
  - run 4s
  - request n2 put key=progress value=10
  - run 4s
  - request {leader} put key=progress value=11
  - run 4s
expect: holds
duration: 20s
`;

const failure = {
  "invariant": "liveness/every-member-decides",
  "key": "a member stays behind",
  "seed": "run/7",
  "course": {
    "events": 27,
    "hashes": "eefdec c126d8 0064c0 7310f5 5e7432 d1f56b 6ffd59 a8ccf6 82d6ce 8a0bc9"
  }
};

test('liveness/every-member-decides holds: a stall that no named check looks for', async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
