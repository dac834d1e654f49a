/** A store on a ring under faults, while nodes come and go. */
import { describe, expect, test } from 'vitest';
import {
  changed,
  initialMembership,
  isMember,
  merged,
} from '../../protocols/partitioning/ring-store/membership.ts';
import { ringMutants } from '../../protocols/partitioning/ring-store/mutants.ts';
import { everyFault, runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

describe('the ring as nodes know it', () => {
  const ring = initialMembership(['n1', 'n2', 'n3'], ['n1']);

  test('is the same for all nodes that received the same changes, in any order', () => {
    const [second, third] = [changed(ring, 'n2', true), changed(ring, 'n3', true)];
    if (second === null || third === null) throw new Error('both have joined');
    expect(merged(second, third)).toEqual(merged(third, second));
    expect(merged(merged(ring, third), second)).toEqual({ n1: 1, n2: 1, n3: 1 });
  });

  test("keeps a node's later change, and ignores older ones", () => {
    const joined = changed(ring, 'n2', true) ?? ring;
    const left = changed(joined, 'n2', false) ?? ring;
    expect(isMember(merged(joined, left), 'n2')).toBe(false);
    expect(merged(left, joined)).toBe(left);
    expect(changed(left, 'n2', false)).toBeNull();
  });
});

/** Five nodes, of which three to five are in the ring at a time. */
function comingAndGoing(options: string, more = ''): string {
  return `name: nodes come and go while everything goes wrong
protocol: consistent-hashing
options: { members: [n1, n2, n3], ${options} }
cluster_config: { nodes: 5 }
network_assumptions: { latency_ms: 5 }
workload: { clients: 4, operations: { kind: map, keys: 12, cas: 0 }, updates: 60 }
duration: 9s
faults:
  - { at: 500ms, request: { node: n4, type: join-ring } }
  - { at: 510ms, request: { node: n5, type: join-ring } }
  - { at: 1s, request: { node: n1, type: leave-ring } }
  - { at: 1100ms, request: { node: n4, type: leave-ring } }
  - { at: 1200ms, request: { node: n1, type: join-ring } }
random_faults: { ${everyFault}, until: 4s }
${more}`;
}

slow.each([
  ['three copies, two of which confirm', 'copies: 3'],
  ['only the changes of the ring in messages', 'membership: changes'],
  ['a single copy', 'copies: 1, write_quorum: 1, read_quorum: 1'],
])('with %s nothing is lost, and copies agree in the end (6 seeds)', (_how, options) => {
  let judged = 0;
  for (let seed = 1; seed <= 6; seed++) {
    const world = runText(comingAndGoing(options), String(seed));
    expect(world.violation, `seed ${seed}`).toBeNull();
    // A node that is still down at the end prevents the comparison.
    if (!world.unjudged.includes('consistent-hashing/copies-agree')) judged++;
  }
  expect(judged).toBeGreaterThan(3);
});

/** The others need an empty ring, a late message or a check of reads: see promises.test.ts. */
const hunted = ['ring-concurrent-join', 'ring-last-arrival-wins'];

test.each(ringMutants.filter(({ id }) => hunted.includes(id)))(
  '$id is caught within 10 seeds by an invariant that it declares',
  ({ id, violates }) => {
    for (const membership of ['whole', 'changes']) {
      let found: string | undefined;
      for (let seed = 1; seed <= 10 && found === undefined; seed++) {
        const text = comingAndGoing(`membership: ${membership}`, `mutants: [${id}]\n`);
        found = runText(text, String(seed)).violation?.invariant;
      }
      expect(violates).toContain(found);
    }
  },
);
