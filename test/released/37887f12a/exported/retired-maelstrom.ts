/** Regression test for: Wrong echo: c1 sent "Please echo 11" and got "hello" back. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a Maelstrom node with a retired key
maelstrom:
  {
    bin: ./test/released/37887f12a/echo.cjs,
    workload: echo,
    node_count: 1,
    time_limit: 2s,
    operations: [ { at: 46016us, client: c1, body: { type: echo, echo: Please echo 11 } } ]
  }
machine:
  split_writes: false
  joined_writes: false
  late_chunks: false
  cut_writes: false
  retransmit_backoff: false
  proxied_ports: false
  new_pids: false
  new_ports: false
  async_delays: false
  slow_storage: false
  strict_sync: false
  partial_write_back: false
  blocking_syncs: false
  folder_order: false
  boot_clocks: false
  short_writes: false
  interrupted_waits: false
  interruptions: false
  inexact_maelstrom: true
usual_run:
  duration: 3s
duration: 547ms
seed: 1979041463
expect: holds
`;

const failure = {
  "invariant": "maelstrom/echo",
  "key": "wrong echo",
  "seed": "1979041463",
  "course": {
    "events": 3,
    "hashes": "92d747 92d747 92d747 d68878 92d747 92d747 624c6d 92d747 92d747 0880db"
  },
  "anchors": [],
  "search": {
    "runs": 1,
    "strategy": "timelines",
    "testRuns": 3000,
    "changes": {
      "machine": {
        "inexact_maelstrom": true
      },
      "duration": null,
      "maelstrom.operations": null,
      "allowed_faults": null
    }
  }
};

test('maelstrom/echo holds: a Maelstrom node with a retired key', async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
