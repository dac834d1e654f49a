/** Stalls that a slow link, a slow disk or a later change of members explains. All use seed 1. */
import { expect, test } from 'vitest';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

/** `holds`, `untested` or `violated`. */
function outcomeOf(id: string, keys: object): string {
  const [protocol] = id.split('/');
  const scenario = {
    protocol,
    cluster_config: { nodes: 3 },
    workload: { clients: 1, limit: 5 },
    invariants: [id],
    duration: '12s',
    ...keys,
  };
  const world = runText(JSON.stringify(scenario), '1');
  if ((world.violation ?? world.finish()) !== null) return 'violated';
  return world.unjudged.includes(id) ? 'untested' : 'holds';
}

const slowDisks = (...nodes: string[]) => ({ disk: { nodes, problem: 'slow', by: '20s' } });

test.each([
  ['raft/liveness', { delay: { median: '5s' } }, 'untested'],
  ['raft/liveness', { delay: { median: '40ms' } }, 'holds'],
  ['raft/liveness', { loss: 0.9 }, 'untested'],
  ['raft/liveness', slowDisks('n1', 'n2'), 'untested'],
  ['raft/liveness', slowDisks('n1'), 'holds'],
  ['multi-paxos/liveness', slowDisks('n1', 'n2'), 'untested'],
])('%s after the step %j: %s', (id, step, outcome) => {
  expect(outcomeOf(id, { schedule: [step] })).toBe(outcome);
});

test('one slow disk excuses a check that needs all nodes', () => {
  const keys = { cluster_config: { nodes: 4 }, schedule: [slowDisks('n1')] };
  expect(outcomeOf('saga/progress', keys)).toBe('untested');
});

test('a schedule with a long delay still shows the stall that it expects', () => {
  const schedule = [{ delay: { median: '5s' } }];
  expect(outcomeOf('raft/liveness', { schedule, expect: 'violates' })).toBe('violated');
});

test.each([{ delay: { median: '5ms' } }, { loss: 0.01 }, slowDisks('n3')])(
  'the step %j does not excuse a bug',
  (step) => {
    // The second leader commits nothing, because its log begins with an uncommitted entry.
    const nodes = ['n1', 'n2', 'n3'];
    const schedule = ['run 500ms', { crash: nodes }, step, { restart: nodes }];
    const mutants = ['commit-stops-at-old-term'];
    expect(outcomeOf('raft/liveness', { schedule, mutants })).toBe('violated');
    expect(outcomeOf('raft/liveness', { schedule })).toBe('holds');
  },
);

test.each([
  [true, 'untested'],
  [false, 'holds'],
])('after a long delay has ended, with fifo: %s, liveness is %s', (fifo, outcome) => {
  const faults = [{ at: '0s', for: '400ms', delay: { median: '8s', shape: 'fixed' } }];
  expect(outcomeOf('raft/liveness', { network_assumptions: { fifo }, faults })).toBe(outcome);
});

slow.each([
  ['n3', 'holds'],
  ['n2', 'untested'],
])('with n3 cut off, a schedule removes the acceptor %s: %s', (removed, outcome) => {
  const change = `request n1 change-membership remove=${removed}`;
  const schedule = ['expire n1 election', 'run 100ms', 'isolate n3', change];
  const keys = { schedule: [...schedule, 'run 1s', 'skip 200ms'], workload: { clients: 1 } };
  expect(outcomeOf('multi-paxos/liveness', keys)).toBe(outcome);
});

slow('a learner that is cut off need not catch up', () => {
  const faults = [{ at: '100ms', isolate: 'n3' }];
  expect(outcomeOf('multi-paxos/learners-catch-up', { faults })).toBe('holds');
});
