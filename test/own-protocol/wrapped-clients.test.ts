/** Modules whose clients keep the state of a built-in client inside their own. All use seed 1. */
import { expect } from 'vitest';
import { cli, type Result } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

function run(fields: object): Promise<Result> {
  const input = JSON.stringify({ ...fields, duration: '1s', seed: 1 });
  return cli(['run', '-', '--no-trace', '--no-html'], { input });
}

slow('one that wraps the client of siblings passes', async () => {
  const { code, out, err } = await run({
    protocol: './test/released/replicas-0.13.0/wrapped-client.mjs',
    options: { type: 'mv-register' },
    cluster_config: { nodes: 2 },
    workload: { clients: 2 },
  });
  expect(code, out + err).toBe(0);
});

slow('the check of clients says that it cannot read one that wraps the common client', async () => {
  const { code, err } = await run({
    protocol: './test/released/modules-0.13.0/own-client.mjs',
    cluster_config: { nodes: 3 },
    workload: { clients: 1 },
    invariants: ['liveness/clients-are-served'],
  });
  expect([code, err]).toEqual([2, expect.stringContaining('has a state of its own')]);
});
