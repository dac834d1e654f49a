/** Regression test for: app exited with an uncaught error: SyntaxError: Unexpected token '<', "<h1>503 Se"... is not valid JSON. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a service reads the error of a gateway as JSON
programs:
  api: { run: ./test/released/34901a5a1/api.mjs, env: { API_TOKEN: "\${secret:API_TOKEN}" } }
  app:
    {
      run: ./test/released/34901a5a1/app.mjs,
      after: [ api ],
      env: { API_TOKEN: "\${secret:API_TOKEN}" }
    }
client: ./test/released/34901a5a1/client.mjs
clients: 1
duration: 560ms
machine: mild
allowed_faults:
  error-reply:
    - api
usual_run:
  duration: 1s
seed: 8077176
faults:
  - at: 1us
    for: 63ms
    error-reply:
      nodes:
        - api
      count: 1
expect: holds
`;

const failure = {
  "invariant": "programs/no-uncaught-error",
  "key": "app: unhandled rejection in answer at response.end(JSON.stringify(await reply.json())), called in app.mjs at const server = createServer((request, response) => void answer(request, response)).listen(80)",
  "seed": "8077176",
  "course": {
    "events": 11,
    "hashes": "ff0679 44ac3b 2dd96a f587af 9e3d3d 52a3fe d9bb68 5280d8 6104d6 29d849"
  },
  "anchors": [
    {
      "fault": 0,
      "event": "api<-app Connect",
      "nth": 0,
      "offsetUs": -39534
    }
  ],
  "search": {
    "runs": 3,
    "strategy": "timelines",
    "testRuns": 300,
    "changes": {
      "machine": {
        "new_pids": false,
        "staggered_starts": false
      },
      "duration": "1s",
      "faults": null,
      "allowed_faults": {
        "error-reply": [
          "api"
        ]
      }
    }
  }
};

test("programs/no-uncaught-error holds: a service reads the error of a gateway as JSON", async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
// Schism wrote this code, and replaces it unless it is edited (cf6fbfd08c23bc13).
