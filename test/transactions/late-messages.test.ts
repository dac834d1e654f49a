/** Messages that arrive after the coordinator has moved on. */
import { expect, test } from 'vitest';
import { searchOf } from '../../sim/pipeline/index.ts';
import { SearchContext, StepNotes, swarm } from '../../sim/search/index.ts';
import { phases } from '../../sim/search/phases/index.ts';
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

test('Percolator does not repeat a request whose intent a later one has replaced', () => {
  const subject = cleanProtocol('percolator', {
    options: { lock_ttl_ms: 1, resend_ms: 5 },
    disk: { sync_ms: 0 },
    workload: { clients: 2, operations: 'list-append' },
  });
  const { makeWorld, scope, seed } = searchOf(subject, { seed: '285' });
  const runs = phases.begin(new SearchContext(makeWorld, scope, seed));
  expect(runs.run(12_374).violation).toBeNull();
});
