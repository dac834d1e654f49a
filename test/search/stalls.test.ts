/** The runs of `stalls` and their checks keep to what a scenario allows. All use seed 1. */
import { expect, test } from 'vitest';
import { subject } from '../../sim/api/property.ts';
import type { World } from '../../sim/engine/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { SearchContext } from '../../sim/search/index.ts';
import { stalls } from '../../sim/search/strategies/stalls.ts';
import { slow } from '../helpers/slow.ts';

const RUNS = 40;
const raft = { protocol: 'raft', cluster_config: { nodes: 3 } };
const search = (keys: object) => searchOf(subject({ ...raft, ...keys }), { seed: '1' });

/** By kind of fault: the most that one run has performed. */
function mostFaultsIn(keys: object): Record<string, number> {
  const { makeWorld, scope } = search(keys);
  const runs = stalls.begin(new SearchContext(makeWorld, scope, '1'));
  const most: Record<string, number> = {};
  for (let number = 0; number < RUNS; number++) {
    const counts: Record<string, number> = {};
    const watch = (world: World) => {
      world.observer = {
        afterEvent() {},
        onFault({ kind, nodes, skipped }) {
          if (skipped !== undefined) return;
          counts[kind] = (counts[kind] ?? 0) + (Array.isArray(nodes) ? nodes.length : 1);
          most[kind] = Math.max(most[kind] ?? 0, counts[kind]);
        },
      };
    };
    expect(runs.run(number, watch).violation).toBeNull();
  }
  return most;
}

slow('a right Raft survives absences, losses, crashes and early timeouts', () => {
  const kinds = ['isolate', 'lose', 'crash', 'restart', 'expire', 'request'];
  expect(Object.keys(mostFaultsIn({}))).toEqual(expect.arrayContaining(kinds));
});

slow.each([
  [{ crashes: 0 }, 'crash', 0],
  [{ crashes: 1 }, 'crash', 1],
  [{ restarts: 0 }, 'restart', 0],
  [{ losses: 0, crashes: 0 }, 'lose', 0],
  [{ losses: 2, crashes: 0 }, 'lose', 2],
])('within the bounds %j, no run has more `%s` than %i', (bounds, kind, most) => {
  expect(mostFaultsIn({ bounds })[kind] ?? 0).toBe(most);
});

test.each([
  ['Raft', {}, true],
  ['a fault model', { allowed_faults: ['crash'] }, false],
  ['a protocol that assumes synchrony', { protocol: 'three-phase-commit' }, false],
])('the default search of %s has these runs: %s', (_, keys, has) => {
  const { shares } = search(keys).portfolio;
  expect(shares.some(({ strategy }) => strategy === stalls)).toBe(has);
});
