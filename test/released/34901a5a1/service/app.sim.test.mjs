// Written by `schism try`. Edit `client`, and add `finally` to check your data.
import { simulate } from 'schism';
import { test } from 'node:test';

const service = {
  programs: { app: { run: 'dotenv --no-expand -- npm start', cwd: '.', hosts: ['localhost'] } },
  checks: ['no-exit', 'recovery', 'no-hang', 'graceful-shutdown'],
  skip: ['programs/stops-in-time'],
  async client({ http }) {
    const api = http('http://localhost:3000');
    await api.get('/health');
  },
};

test('app survives broken connections', { timeout: 3_600_000 }, async () => {
  await simulate({
    ...service,
    faults: { break: ['app'] },
    duration: '10s',
    runs: 5,
    strict: true,
    regressions: './regressions/app-survives-broken-connections',
  });
});

// schism try found: app exits when app restarts: uncaught Error: EEXIST: file already exists, open 'service.lock' (server.js:5)
test('app survives a restart', { timeout: 3_600_000 }, async () => {
  await simulate({
    ...service,
    faults: { kill: ['app'] },
    duration: '10s',
    runs: 2,
    seed: 1,
    strict: true,
    regressions: './regressions/app-survives-a-restart',
  });
});

// schism try found: app exits when app receives SIGTERM: uncaught Error: EEXIST: file already exists, open 'service.lock' (server.js:5)
test('app shuts down gracefully', { timeout: 3_600_000 }, async () => {
  await simulate({
    ...service,
    faults: { stop: ['app'] },
    duration: '10s',
    runs: 3,
    seed: 1,
    strict: true,
    regressions: './regressions/app-shuts-down-gracefully',
  });
});
