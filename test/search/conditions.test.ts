/** What a run has besides its strategy: slow disks, and what its protocol declares it tolerates. */
import { expect, test } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { subject } from '../../sim/api/property.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import { searchFor } from '../../sim/pipeline/index.ts';
import { Runner, stalls, StepNotes } from '../../sim/search/index.ts';

const THREE = { cluster_config: { nodes: 3 } };
const builtIn = (keys: object = {}) => subject({ protocol: 'raft', ...THREE, ...keys });
const asModule = (exported: object = {}) =>
  subject({ protocol: './raft.ts', ...THREE }, { protocol: raft(), ...exported });

const searchOf = (tested: Subject) => searchFor({ subject: tested, seed: '1' });

/** The faults of 16 runs of `stalls`, all of which must pass. */
function faultsIn(tested: Subject): string[] {
  const runner = new Runner(searchOf(tested));
  const notes = new StepNotes();
  for (let seed = 0; seed < 16; seed++) {
    expect(runner.run(stalls, seed, (world) => notes.watch(world)).violation).toBeNull();
  }
  return notes.steps.flatMap(({ fault }) =>
    fault ? ((fault['problem'] as string | undefined) ?? fault.kind) : [],
  );
}

test('some runs have a slow disk, unless writes take no time', () => {
  expect(faultsIn(builtIn({ disk: { sync_ms: 1 } }))).toContain('slow');
  expect(faultsIn(builtIn({ disk: { sync_ms: 0 } }))).not.toContain('slow');
});

test('a module gets the search of a built-in protocol by declaring the same', () => {
  const declaring = asModule({ tolerates: TOLERANCES });
  expect(searchOf(declaring).scope).toEqual(searchOf(builtIn()).scope);
  expect(searchOf(declaring).portfolio).toEqual(searchOf(builtIn()).portfolio);
  expect(faultsIn(declaring)).toContain('expire');
});

test('a module that declares nothing gets none of those conditions', () => {
  const { scope, portfolio } = searchOf(asModule());
  expect(scope.tolerates).toEqual([]);
  expect(portfolio.shares.map(({ strategy }) => strategy.name)).not.toContain('outage');
  expect(faultsIn(asModule())).not.toContain('expire');
});

test('an unknown condition is refused', () => {
  expect(() => asModule({ tolerates: ['earthquakes'] })).toThrow('a list of some of early-timers');
});
