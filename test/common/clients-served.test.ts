/** `liveness/clients-are-served` accuses a client that stalls, and no other. */
import { expect, test } from 'vitest';
import { clientsAreServed } from '../../sim/progress/monitors/clients-served.ts';
import { catalogue, mutants, mutantScenario } from '../../sim/load/registry/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import type { MutantEntry, ProtocolEntry } from '../../sim/scenario/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { classProject, moduleWith } from '../classes/project.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const { id: SERVED } = clientsAreServed;
const folder = temporaryFolder();
const { run } = classProject();
const MUTANT = 'client-never-leaves';
const RAFT = {
  protocol: 'raft',
  cluster_config: { nodes: 5 },
  workload: { clients: 2, operations: { kind: 'register' as const, reads: 0, cas: 0 } },
  invariants: [SERVED],
  recovery_time: '1s',
  duration: '20s',
};
const LEADS = ['expire n1 election', 'run 500ms'];
const ONE_ATTEMPT = { max_attempts: 1, attempt_timeout_ms: 100 };
const NO_TIMEOUTS = { retry_on: ['LEADER_NOT_FOUND'], attempt_timeout_ms: 100 };

/** The key of the violation, or else whether the check was decided. */
function verdictOf(fields: object): string {
  const { violation, world } = runScenario(subject({ ...RAFT, ...fields }).prepare('1'));
  if (violation !== null) return `${violation.invariant}: ${violation.key}`;
  return world.unjudged.includes(SERVED) ? 'untested' : 'holds';
}

test('naming it keeps the defaults, and PBFT has a check of its own', () => {
  const idsOf = (fields: object) =>
    subject({ ...RAFT, ...fields })
      .prepare('1')
      .world.invariants.map(({ id }) => id);
  expect(idsOf({})).toEqual([
    ...idsOf({ invariants: undefined, recovery_time: undefined }),
    SERVED,
  ]);
  expect(() => idsOf({ protocol: 'pbft' })).toThrow(`no invariant "${SERVED}"`);
});

slow.each([
  ['a dead leader', NO_TIMEOUTS, 'crash n1'],
  ['a former leader and its follower', ONE_ATTEMPT, 'partition n1 n2 | n3 n4 n5'],
])('it fails a client that stays with %s (seed 1)', (_name, retry, fault) => {
  const fields = { retry, schedule: [...LEADS, fault] };
  const passesOver = `${SERVED}: a client passes over the leader`;
  expect(verdictOf({ ...fields, mutants: [MUTANT] })).toBe(passesOver);
  expect(verdictOf({ ...fields, duration: '4s' })).toBe('holds');
});

slow.each([
  ['no quorum runs', { retry: ONE_ATTEMPT, schedule: [...LEADS, 'crash n2 n3 n4'] }],
  [
    'no client sends again',
    { workload: { clients: 1, limit: 2 }, schedule: [...LEADS, 'crash n2'] },
  ],
  [
    'a stall has been too short',
    { mutants: [MUTANT], retry: NO_TIMEOUTS, schedule: [...LEADS, 'crash n1'], duration: '3s' },
  ],
])('it is untested if %s (seed 1)', (_name, fields) => {
  expect(verdictOf(fields)).toBe('untested');
});

slow.each([
  ['untested', ['n1', 'n2', 'n3']],
  ['holds', ['n1', 'n2']],
])('the result on a ring of three is %s once %j have left (seed 1)', (verdict, leaving) => {
  const fields = {
    protocol: 'consistent-hashing',
    cluster_config: { nodes: 3 },
    workload: { clients: 1, operations: { kind: 'map', cas: 0 }, limit: 30 },
    schedule: leaving.map((node) => `request ${node} leave-ring`),
    duration: '200s',
  };
  expect(verdictOf(fields)).toBe(verdict);
});

slow('it fails a class that stops serving although all nodes run (seed 1)', async () => {
  const servingUpTo = (most: number) =>
    moduleWith('', `submit: () => decisions.length < ${most} && decisions.push(decisions.length)`);
  const { protocol: _raft, ...fields } = { ...RAFT, duration: '15s' };
  const only = { ...fields, skip: ['history/linearizable'] };
  const stops = await run(servingUpTo(3), only);
  expect([stops.code, stops.text]).toEqual([1, expect.stringContaining('is not served in')]);
  expect((await run(servingUpTo(Infinity), only)).code).toBe(0);
});

slow('a search finds the mutant, and passes the right client (seed 1)', async () => {
  const mutant = mutants().find(({ id }) => id === MUTANT) as MutantEntry;
  const wrong = mutantScenario(mutant, catalogue.protocols.get('raft') as ProtocolEntry);
  const flags = ['--seed', '1', '--runs', '60', '-j1', '--out', `${folder}/`];
  for (const scenario of [wrong, { ...wrong, mutants: [], expect: 'holds' }]) {
    const { code, out, err } = await cli(['search', '-', ...flags], {
      input: JSON.stringify(scenario),
    });
    expect(code, out + err).toBe(0);
  }
});
