/** Regression test for: app exits with an uncaught SyntaxError: Unexpected token '<', "<h1>503 Se"... is not valid JSON. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: programs with every retired key
programs:
  api: { run: ./test/released/37887f12a/api.mjs, env: { API_TOKEN: made-up-token-7d41c0 } }
  app:
    {
      run: ./test/released/37887f12a/app.mjs,
      after: [ api ],
      env: { API_TOKEN: made-up-token-7d41c0 }
    }
client: ./test/released/37887f12a/client.mjs
clients: 1
checks: [ no-exit, recovery, no-hang, graceful-shutdown ]
separate_packages: [ immer ]
duration: 582ms
earlier_faults: true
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
  host_details: true
  minimal_proc: true
  timers_by_time: true
  early_deadlines: true
  still_clocks: true
  uncounted_429: true
  ignored_nulls: true
allowed_faults:
  error-reply:
    - api
usual_run:
  duration: 1s
seed: 737869557
faults:
  - at: 0us
    for: 74ms
    error-reply:
      nodes:
        - api
      count: 1
expect: holds
`;

const failure = {
  "invariant": "service/no-exit",
  "key": "app: unhandled rejection in answer at response.end(JSON.stringify(await reply.json())), called in app.mjs at const server = createServer((request, response) => void answer(request, response)).listen(80)",
  "seed": "737869557",
  "course": {
    "events": 12,
    "hashes": "ff0679 44ac3b 8525f9 b2430f e10fb3 4ebada ed8e98 3f9e29 5d503c b5d6bd"
  },
  "anchors": [
    {
      "fault": 0,
      "event": "api<-app Connect",
      "nth": 0,
      "offsetUs": -54800
    }
  ],
  "search": {
    "runs": 3,
    "strategy": "timelines",
    "testRuns": 3000,
    "changes": {
      "machine": {
        "host_details": true,
        "minimal_proc": true,
        "still_clocks": true,
        "timers_by_time": true,
        "early_deadlines": true,
        "uncounted_429": true,
        "ignored_nulls": true
      },
      "duration": "1s",
      "faults": null,
      "separate_packages": [
        "immer"
      ],
      "allowed_faults": {
        "error-reply": [
          "api"
        ]
      }
    }
  }
};

test('service/no-exit holds: programs with every retired key', async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
