/** Bugs of a protocol that decides one value without any request. */
import { expect, test } from 'vitest';
import { agreement } from 'schism/engine';
import { subject } from '../../sim/load/run/index.ts';
import { searchFor } from '../../sim/pipeline/index.ts';
import { explore } from '../../sim/search/index.ts';
import { holdsForMostSeeds } from '../helpers/finds.ts';
import { slow } from '../helpers/slow.ts';

interface Paxos {
  readonly DECIDED: number;
  readonly paxos: (model: { bug: number; proposers: number }) => object;
}

const PAXOS = '../bench/peers/paxos.mjs';
const { DECIDED, paxos } = (await import(PAXOS)) as Paxos;

function searchOf(bug: number, seed: string, more: object = {}) {
  const scenario = {
    protocol: './paxos.mjs',
    cluster_config: { nodes: 3 },
    // The protocol counts answers, and not their senders.
    bounds: { crashes: 1, repeats: 0 },
    ...more,
  };
  const agrees = agreement(({ phase, value }: { phase: number; value: number }) => [
    phase === DECIDED ? value : null,
  ]);
  const module = { protocol: paxos({ bug, proposers: 3 }), invariants: [agrees] };
  return searchFor({ subject: subject(scenario, module), seed });
}

test('the walks of a fault model stay ordinary', () => {
  expect(searchOf(0, '1').scope.decidesUnasked).toBe(true);
  expect(searchOf(0, '1', { allowed_faults: ['pause'] }).scope.decidesUnasked).toBeUndefined();
});

slow.each([1, 2, 3])('100 runs find bug %i of the small Paxos with most seeds', (bug) => {
  const finds = (seed: number) =>
    explore(searchOf(bug, String(seed)), { runs: 100 }).found !== null;
  expect(holdsForMostSeeds(finds)).toBe(true);
});

slow('the correct Paxos passes', () => {
  expect(explore(searchOf(0, '1'), { runs: 300 }).found).toBeNull();
});
