/** A slice of `npm run soak -- judged`, and the wrong monitors that it would find. */
import { expect } from 'vitest';
import type { Invariant, Monitor } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import type { MutantEntry, ProtocolEntry } from '../../sim/scenario/index.ts';
import { errors } from '../helpers/mutant-trial.ts';
import { slow } from '../helpers/slow.ts';
import { happensAlways, withConstantBug, withDeafNodes, withoutSubject } from './judged.ts';

const entries = [...catalogue.protocols.values()];
const entryOf = (name: string) => catalogue.protocols.get(name) as ProtocolEntry;
const mutantOf = (id: string) => errors.find((one) => one.id === id) as MutantEntry;

/** The first mutant of each invariant. */
function oneForEach({ mutants }: ProtocolEntry): MutantEntry[] {
  const firsts = mutants.flatMap(({ violates }) =>
    violates.flatMap((id) => mutants.find((one) => one.violates.includes(id)) ?? []),
  );
  return [...new Set(firsts)];
}

slow.each(entries)('no invariant of $name holds without its subject (seed 1)', (entry) => {
  expect(oneForEach(entry).flatMap((mutant) => withoutSubject(entry, mutant, 1))).toEqual([]);
});

slow('a mutant that needs more nodes than the draw has gets a world (seed 1)', () => {
  const mutant = mutantOf('paxos-leader-fetches-too-long');
  expect(withoutSubject(entryOf(mutant.protocol), mutant, 1)).toEqual([]);
});

slow('the no-op of a new primary is no acknowledged write (seed 1829)', () => {
  const mutant = mutantOf('promotes-first-answer');
  expect(withoutSubject(entryOf(mutant.protocol), mutant, 1829)).toEqual([]);
});

slow.each(entries)(
  '$name shows no progress while its nodes ignore each other (seed 1)',
  (entry) => {
    expect(withDeafNodes(entry, 1)).toEqual([]);
  },
);

slow.each([
  'abd-quorums-do-not-meet',
  'chain-ack-early',
  'crdt-merge-noncommutative',
  'cut-forgets-channels',
  'ring-last-arrival-wins',
  'saga-step-twice',
])('%s passes no other cluster unnoticed (seeds 1 to 3)', (id) => {
  const mutant = mutantOf(id);
  const entry = entryOf(mutant.protocol);
  expect(happensAlways(mutant)).toBe(true);
  expect([1, 2, 3].flatMap((seed) => withConstantBug(entry, mutant, seed))).toEqual([]);
});

slow.each([
  { id: 'abd-timestamp-reused', seed: 305 },
  { id: 'abd-quorums-do-not-meet', seed: 686 },
  { id: 'cut-receipt-skips-gap', seed: 352 },
  { id: 'gap-log-shipping', seed: 674 },
  { id: 'gap-log-shipping', seed: 1036 },
])('$id gets the reordering that it needs (seed $seed)', ({ id, seed }) => {
  const mutant = mutantOf(id);
  expect(withConstantBug(entryOf(mutant.protocol), mutant, seed)).toEqual([]);
});

const alwaysHolds: Monitor = { afterEvent: () => null, fork: () => alwaysHolds };

function withBlindMonitors(name: string): ProtocolEntry {
  const entry = entryOf(name);
  const blind = (one: Invariant): Invariant => ({ ...one, create: () => alwaysHolds });
  const { invariants, unpromised = [] } = entry;
  return { ...entry, invariants: invariants.map(blind), unpromised: unpromised.map(blind) };
}

slow('each form finds a monitor that holds whatever happens (seed 1)', () => {
  const blind = withBlindMonitors('consistent-cut');
  const mutant = mutantOf('cut-forgets-channels');
  expect(withoutSubject(blind, mutant, 1)).toEqual([expect.stringContaining('were down')]);
  expect(withConstantBug(blind, mutant, 1)).toEqual([expect.stringContaining('every run')]);
  expect(withDeafNodes(blind, 1)).toEqual([expect.stringContaining('ignored each other')]);
});
