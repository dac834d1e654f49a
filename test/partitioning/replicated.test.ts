/** Ranges in Raft groups: changes under faults, availability, and the checks of each group. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { RangeState } from '../../protocols/partitioning/ranges/state.ts';
import { replicatedRangesEntry } from '../../protocols/partitioning/replicated/entry.ts';
import { rangesOverGroups } from '../../protocols/partitioning/replicated/index.ts';
import { replicaOf } from '../../protocols/partitioning/replicated/state.ts';
import {
  OWNER_KEY,
  storedIn,
  type Stored,
} from '../../protocols/partitioning/replicated/stored.ts';
import { raft } from '../../protocols/raft/index.ts';
import { paperRules } from '../../protocols/raft/rules.ts';
import { erase, type World } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { amount } from '../helpers/amount.ts';
import { everyFault, runText } from '../helpers/scenario-run.ts';
import { searchFinds } from '../helpers/search-finds.ts';
import { slow } from '../helpers/slow.ts';

/** A group's ranges at n3, which is a member of both groups. */
function heldBy(world: World, group: string): Stored['held'] {
  const state = world.nodes[2]?.state as RangeState | null;
  return storedIn(state && replicaOf(state, group)?.machine.read(OWNER_KEY))?.held ?? [];
}

const cluster = (more: string): string => `name: replicated ranges
protocol: replicated-ranges
cluster_config: { nodes: 5 }
network_assumptions: { latency_ms: 5 }
${more}`;

slow('the next leader finishes a move, which the mutant shows was interrupted (seed 2)', () => {
  const text = readFileSync('scenarios/partitioning/replicated-move.yaml', 'utf8');
  const world = runText(text, '2');
  expect(world.violation).toBeNull();
  expect(heldBy(world, 'g1')).toEqual([]);
  const ranges = heldBy(world, 'g2').map(({ start, epoch, phase }) => `${start}@${epoch} ${phase}`);
  expect(ranges).toEqual(['k5@1 serving', '@3 serving', 'k2@3 serving']);
  const mutated = runText(`${text}mutants: [new-leader-serves-moving-range]`, '2');
  expect(mutated.violation?.invariant).toMatch(/^partitioning\//);
});

slow(
  'groups that balance ranges and install snapshots are safe under every fault (seeds from 1)',
  () => {
    const text = cluster(`duration: 5s
options: { balance: true, balance_ms: 200, split_operations: 5, raft: { snapshot_threshold: 20 } }
workload: { clients: 4, operations: { kind: map, keys: 9, cas: 0.2 } }
random_faults: { ${everyFault} }`);
    let moved = 0;
    for (let seed = 1; seed <= amount(3, 8); seed++) {
      const world = runText(text, String(seed));
      expect(world.violation, `seed ${seed}`).toBeNull();
      moved += heldBy(world, 'g2').length;
    }
    expect(moved).toBeGreaterThan(0);
  },
);

searchFinds({
  'new-leader-serves-moving-range': 10,
  'stale-owner-serves-reads': 100,
  'range-moves-without-sessions': 3,
});

test("Raft's invariants catch a wrong quorum inside a group (seed 1)", () => {
  const wrong = erase(raft({ ...paperRules, quorum: () => 1 }));
  const entry = { ...replicatedRangesEntry, create: () => erase(rangesOverGroups(wrong)) };
  const scenario = {
    protocol: './wrong.ts',
    cluster_config: { nodes: 5 },
    faults: [{ at: '0ms', isolate: 'n5' }],
    duration: '600ms',
  };
  const { violation } = runScenario(subject(scenario, { entry }).prepare('1'));
  expect(violation?.invariant).toMatch(/^raft\//);
  expect(violation?.message).toMatch(/^in group /);
});

test.each([
  ['options: { groups: {} }', 'expected at least one group'],
  ['options: { groups: { n1: [n1] } }', 'expected a name such as g1'],
  ['options: { groups: { g1: [n1, n1] } }', 'n1 is listed twice in g1'],
  ['options: { groups: { g1: [n9] } }', 'expected one of n1 to n5'],
  [
    'options: { groups: { g7: [n1] } }\nschedule: [request n1 move-range key=k1 to=g2]',
    'there is no group g2 (there are: g7)',
  ],
])('%j is refused', (more, message) => {
  expect(() => runText(cluster(more), '1')).toThrow(message);
});
