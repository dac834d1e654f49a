/** A primary that falls back to asynchronous replication. */
import { expect, test } from 'vitest';
import { cli } from '../cli/harness.ts';

test('a mutant that skips the check of its bug still passes with `fallback_ms`', async () => {
  const input = JSON.stringify({
    protocol: 'replication',
    mutants: ['async-failover-loss'],
    options: { fallback_ms: 100 },
    cluster_config: { nodes: 3 },
    network_assumptions: { latency_ms: 5 },
    workload: { clients: 4 },
    skip: ['replication/visible-is-stored', 'replication/resumes-waiting'],
    duration: '200ms',
    seed: 1,
  });
  expect((await cli(['run', '-', '--no-trace', '--no-html'], { input })).code).toBe(0);
});
