/** An answer is on time if it reaches its client in time. */
import { expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { promisesOf, USUAL_FACTS, type ProtocolEntry } from '../../sim/scenario/index.ts';
import { run } from './run.ts';

const FULL = {
  protocol: 'overload',
  options: { service_ms: 10, patience_ms: 100, recover_ms: 500 },
  cluster_config: { nodes: 1 },
  workload: { clients: 30 },
  retry: { max_attempts: 1, attempt_timeout_ms: 100 },
  duration: '2s',
};

test('a server with a full queue confirms nearly all that it can serve', async () => {
  const { code, confirmed } = await run(FULL);
  expect(code).toBe(0);
  expect(confirmed).toBeGreaterThan(180);
});

test('one that ignores the network fails', async () => {
  const { message } = await run({ ...FULL, mutants: ['overload-forgets-network'] });
  expect(message).toContain('gives most answers too late');
});

test('one that answers no more fails', async () => {
  const { message } = await run({ ...FULL, mutants: ['overload-stops-after-shedding'] });
  expect(message).toContain('has answered no request');
});

test('a server that had no request after the fault has shown nothing', async () => {
  const { code, untested } = await run({ ...FULL, workload: { clients: 1, limit: 1 } });
  expect({ code, untested }).toEqual({ code: 0, untested: ['overload/liveness'] });
});

test.each([
  [{ service_ms: 10, patience_ms: 100 }, []],
  [{ service_ms: 200, patience_ms: 100 }, ['service_ms']],
  [{ patience_ms: 25 }, ['patience_ms']],
  [{ service_ms: 100, recover_ms: 50 }, ['recover_ms']],
])('%j has the warnings %j, and promises progress only without any', (options, warned) => {
  const entry = catalogue.protocols.get('overload') as ProtocolEntry;
  expect(entry.optionWarnings?.(options, USUAL_FACTS).map(({ option }) => option)).toEqual(warned);
  expect(promisesOf(entry, options, USUAL_FACTS).progress).toBe(warned.length === 0);
});
