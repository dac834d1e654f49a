/** What follows an early warning must neither lose the failure nor leave it unshrinkable. */
import { expect } from 'vitest';
import { paperRules, pbft } from '../../protocols/pbft/api.ts';
import { earlyWarning } from '../../invariants/early-warning.ts';
import type { World } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { failureOf, find, search } from '../../sim/pipeline/index.ts';
import { shrinkRequestOf } from '../../sim/shrink/request.ts';
import type { Failure } from '../../sim/play/run.ts';
import { withStallCheck } from '../../sim/shrink/stall.ts';
import { recordFailure } from '../../sim/pipeline/save/record.ts';
import * as ledger from '../bench/held-out/ledger.ts';
import { slow } from '../helpers/slow.ts';

const four = { protocol: './own.ts', cluster_config: { nodes: 4 } };

slow('a warning is reported even if another invariant throws in the states after it', async () => {
  const facts = { title: 'no request waits', source: 'this test' };
  const warns = earlyWarning({ ...facts, id: 'ledger/idle' }, ({ queue }: { queue: string[] }) =>
    queue.length > 0 ? 'has a request' : null,
  );
  const relies = earlyWarning(
    { ...facts, id: 'ledger/relies' },
    ({ queue }: { queue: string[] }) => {
      if (queue.length > 0) throw new Error('unreachable');
      return null;
    },
  );
  const invariants = [warns, { ...relies, isEarlyWarning: false }];
  const target = { subject: subject(four, { ...ledger, invariants }), seed: '1' };
  const options = { runs: 64, followsThrough: true, shrink: { budget: 1 } };
  const { shortest } = await find(target, options);
  expect(shortest?.failure.violation.invariant).toBe('ledger/idle');
});

slow('a standstill can be shrunk although Byzantine nodes are drawn at random', async () => {
  const stuck = subject(
    {
      ...four,
      network_assumptions: { byzantine: true },
      workload: { clients: 1 },
      duration: '2s',
      invariants: ['pbft/liveness'],
    },
    { protocol: pbft({ ...paperRules, mayExecute: () => false }) },
  );
  const { found } = await search({ subject: stuck, seed: '1', strategy: 'stalls' }, { runs: 8 });
  const failure = found && withStallCheck(failureOf(stuck, found));
  expect(failure?.steps).toEqual([]);

  // An untimed run ignores active behaviours, so its timed replay leaves their lies pending.
  const { makeWorld, variant, settle } = shrinkRequestOf(failure as Failure);
  const world = makeWorld(variant) as World;
  world.scheduleFault(0, { kind: 'lie', how: 'silent', message: 'n2<-n1 Commit', silence: true });
  expect(settle?.(world)?.invariant).toBe('pbft/liveness');
});

slow.each([
  { network_assumptions: { byzantine: true } },
  { network_assumptions: { partition_probability: 0.5 } },
  { random_faults: { kinds: ['pauses' as const] } },
])('a failure after the duration is saved with the random faults of %j', (faults) => {
  const stuck = subject(
    { ...four, ...faults, workload: { clients: 1 }, duration: '2s', invariants: ['pbft/liveness'] },
    { protocol: pbft({ ...paperRules, mayExecute: () => false }) },
  );
  const failure = {
    subject: stuck,
    seed: '1',
    violation: { invariant: 'pbft/liveness' },
    timeline: { faults: [], durationUs: 50_000_000 },
  } as unknown as Failure;
  expect(recordFailure({ failure, shrunk: null })?.text).toMatch(/until: 1.?50*m?s/);
});
