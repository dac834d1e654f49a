/** Elections after a change of members that several voters have missed. */
import { expect, test } from 'vitest';
import { paperRules, raft } from '../../protocols/raft/api.ts';
import { erase, type AnyProtocol, type Violation } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { slow } from '../helpers/slow.ts';

const members = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7'];

/** n5, n6 and n7 miss the change. Only a new voter can win, and it needs all their votes. */
function missed(added: readonly string[], crashed: string, more: object = {}): object {
  return {
    protocol: 'raft',
    options: { members },
    cluster_config: { nodes: members.length + added.length },
    duration: '5s',
    schedule: [
      'expire n1 election',
      'run 100ms',
      `partition n5 n6 n7 | n1 n2 n3 n4 ${added.join(' ')}`,
      `request n1 change-membership add=${added.join(',')} remove=n1`,
      'run 300ms',
      `crash ${crashed}`,
      'run 1s',
      'heal partitions',
    ],
    ...more,
  };
}

function violations(scenario: object, seeds: number, protocol?: AnyProtocol): Violation[] {
  const tested = subject(JSON.stringify(scenario));
  return Array.from({ length: seeds }, (_, i) => {
    const prepared = tested.prepare(String(i + 1));
    const run = runScenario({
      ...prepared,
      world: { ...prepared.world, ...(protocol && { protocol }) },
    });
    expect(run.script).toBeNull();
    return run.violation ?? [];
  }).flat();
}

slow.each([
  ['one new voter', missed(['n8'], 'n2 n3 n4')],
  ['two new voters', missed(['n8', 'n9'], 'n2 n3 n4')],
  ['steady load', missed(['n8'], 'n2 n3 n4', { workload: { clients: 1 } })],
])('with %s, a leader is elected in time (seeds 1 to 15)', (_, scenario) => {
  expect(violations(scenario, 15)).toEqual([]);
  const wrong = violations({ ...scenario, mutants: ['stale-followers-outrun-voter'] }, 15);
  expect(wrong.map(({ invariant }) => invariant)).toContain('raft/liveness');
});

const factsOf = (all: readonly Violation[]): string =>
  all.flatMap(({ facts }) => facts.map(({ text }) => text)).join('\n');

test("the paper's Raft is told who uses older members, and of pre-votes (seeds 1 to 4)", () => {
  const paper = erase(raft({ ...paperRules, waitsForCandidate: () => false }));
  const told = factsOf(violations(missed(['n8'], 'n2 n3 n4'), 4, paper));
  expect(told).toContain('n5 still uses the members n1 n2 n3 n4 n5 n6 n7, without n8');
  expect(told).toContain('pre_vote');
});

test('a stall among the same members is not put down to that race (seed 1)', () => {
  const never = erase(raft({ ...paperRules, isUpToDate: () => false }));
  const scenario = { protocol: 'raft', cluster_config: { nodes: 3 }, duration: '4s' };
  const told = factsOf(violations(scenario, 1, never));
  expect(told).toContain('in term');
  expect(told).not.toContain('pre_vote');
});
