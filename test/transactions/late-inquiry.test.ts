/** An inquiry of a shard that has only read may reach the coordinator after its decision. */
import { expect, test } from 'vitest';
import { searchOf } from '../../sim/property/index.ts';
import { SearchContext, StepNotes, swarm } from '../../sim/search/index.ts';
import { cleanProtocol } from '../helpers/clean-protocols.ts';

test('a shard that has only read is not told to commit', () => {
  const subject = cleanProtocol('two-phase-commit', {
    options: { patience: 1, termination: 'cooperative' },
    disk: { sync_ms: 0 },
    workload: { clients: 2, operations: 'list-append' },
  });
  const { makeWorld, scope, seed } = searchOf(subject, { seed: '107' });
  const notes = new StepNotes();
  const runs = swarm.begin(new SearchContext(makeWorld, scope, seed));
  expect(runs.run(3343, (world) => notes.watch(world)).violation).toBeNull();
  expect(notes.steps[261]?.identity).toMatch(/^n1<-n3 Abort/);
});
