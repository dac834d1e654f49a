/** The long draw finds bugs that show only under load. Each seed is one of its parts. */
import { assert, expect } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import type { ProtocolEntry } from '../../sim/scenario/index.ts';
import { slow } from '../helpers/slow.ts';
import { SHORT } from './play.ts';
import { searchDrawnWorlds } from './property.ts';

function entryOf(name: string): ProtocolEntry {
  const entry = catalogue.protocols.get(name);
  assert(entry);
  return entry;
}

async function failureOf(entry: ProtocolEntry, seed: number) {
  return (await searchDrawnWorlds(entry, { seed, count: 1, effort: SHORT })).failure;
}

// The scenario does not name the mutant, so it gets none of the options that a search would add.
slow.each([
  ['refusals-multiply', 'raft', 'bounded-probes', 58],
  ['learner-awaits-quiet', 'raft', 'promotes-learner', 263],
  ['context-lacks-its-past', 'conflict-resolution', 'read-is-replaced', 168],
])('the bug %s of %s violates %s (seed %i)', async (mutant, protocol, invariant, seed) => {
  const right = entryOf(protocol);
  const wrong: ProtocolEntry = { ...right, create: (ids) => right.create([...ids, mutant]) };
  expect(await failureOf(wrong, seed)).toMatch(new RegExp(`^${protocol}/${invariant}: `));
});

slow('three-phase commit cannot promise atomicity for a small cost (seed 324)', async () => {
  const right = entryOf('three-phase-commit');
  const careless: ProtocolEntry = {
    ...right,
    promises(written, facts, mutants) {
      const { messageCostMs = 0, nodes, latencyMs } = facts;
      const isSmall = 20 * nodes * messageCostMs <= latencyMs;
      const assumed = isSmall ? { ...facts, messageCostMs: 0 } : facts;
      return right.promises?.(written, assumed, mutants) ?? {};
    },
  };
  expect(await failureOf(careless, 324)).toMatch(/^transactions\/atomicity: /);
});
