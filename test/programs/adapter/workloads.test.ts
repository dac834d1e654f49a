/** Each kind of workload finds a wrong database, and passes a right one. All seeds are 1. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { simulate } from '../../../sim/index.ts';
import { cli } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { Project } from './project.ts';

const project = new Project();
const passed = [0, expect.stringContaining('passed')];
const violates = (id: string): unknown[] => [1, expect.stringContaining(`✗ ${id}`)];

const pause = [{ at: '500ms', pause: 'db-1', for: '1s' }];
const partition = [{ at: '300ms', partition: [['db-1'], ['db-2']], for: '2s' }];
// Only the final reads can see what this has done.
const lateKill = [{ at: '1990ms', kill: 'db-1', for: '3s' }];
const request = (at: string, body: object): object => ({ at, client: 1, body });

slow.each([
  ['register', 'stale', partition],
  ['register', 'forgets', lateKill],
  ['set', 'forgets', lateKill],
  ['counter', 'retries', pause],
  ['log', 'forgets', lateKill],
  ['list-append', 'interleaves', pause],
])('%s fails with the bug "%s", and passes without it', async (kind, BUG, faults) => {
  expect(await project.run({ kind, faults, env: { BUG } })).toEqual(violates(`workload/${kind}`));
  expect(await project.run({ kind, faults })).toEqual(passed);
});

slow('a node that answers its final reads between two crashes has not come back', async () => {
  const given = (env: object): Parameters<typeof project.run>[0] => ({
    kind: 'set',
    programs: { db: { run: './db.ts', count: 2, env, restart: '200ms' } },
    faults: [{ at: '1500ms', kill: 'db-2', for: '200ms' }],
  });
  expect(await project.run(given({ BUG: 'loops' }))).toEqual(violates('programs/comes-back'));
  expect(await project.run(given({}))).toEqual(passed);
});

slow('a level that allows stale reads does not allow a lost append', async () => {
  const workload = { consistency: 'read-committed' };
  const given = { kind: 'list-append', workload, faults: lateKill, env: { BUG: 'forgets' } };
  expect(await project.run(given)).toEqual([1, expect.stringContaining('the final read of key')]);
});

slow('a write may take effect after its timeout', async () => {
  const requests = [request('600ms', { type: 'write', key: 0, value: 1 })];
  requests.unshift(request('0ms', { type: 'write', key: 1, value: 1 }));
  const result = await project.run({ faults: pause, workload: { timeout: '200ms', requests } });
  expect(result).toEqual([0, expect.stringContaining('10 of 11 operations confirmed')]);
});

slow('a set may converge late, but within the recovery time', async () => {
  expect(await project.run({ kind: 'set', env: { LAG_MS: 5000 } })).toEqual(passed);
  const late = await project.run({ kind: 'set', env: { LAG_MS: 9000 } });
  expect(late).toEqual(violates('workload/set'));
});

slow('the load waits for a database that listens long before it answers', async () => {
  expect(await project.run({ env: { START_MS: 20_000 } })).toEqual(passed);
});

slow('a node must answer again, unless its fault lasts', async () => {
  const stuck = await project.run({ env: { BUG: 'stuck' }, faults: lateKill });
  expect(stuck).toEqual(violates('workload/nodes-answer'));
  expect(await project.run({ faults: [{ at: '1s', kill: 'db-2' }] })).toEqual(passed);
});

slow('a write must succeed after the faults, unless the disk has failed', async () => {
  const given = { env: { BUG: 'read-only' }, faults: lateKill };
  const refused = await project.run(given);
  expect(refused).toEqual(violates('workload/writes-resume'));
  expect(refused).toContainEqual(expect.stringMatching(/workload\/writes-resume\s+to\s+`skip`/));
  expect(await project.run({ ...given, skip: ['workload/writes-resume'] })).toEqual(passed);
  const full = { at: '1900ms', disk: { nodes: 'db-1', problem: 'full' }, for: '10ms' };
  expect(await project.run({ ...given, faults: [full, ...lateKill], strict: false })).toEqual(
    passed,
  );
});

slow('a write or a read that is excused leaves its check undecided', async () => {
  const checksOf = async (given: Parameters<typeof project.run>[0]): Promise<unknown> => {
    const { out } = await cli([project.scenario(given), '--seed', '1', '--no-trace', '--json']);
    return (JSON.parse(out) as { covered: { checks: unknown } }).covered.checks;
  };
  const excused = { undecided: { excused: 1 } };
  const step = { at: '1s', 'clock-step': { nodes: 'db-1', by: '-600s' } };
  expect(await checksOf({ env: { BUG: 'read-only' }, faults: [step, ...lateKill] })).toMatchObject({
    'workload/nodes-answer': { held: 1 },
    'workload/writes-resume': excused,
  });
  expect(await checksOf({ faults: [{ at: '1s', kill: 'db-2' }] })).toMatchObject({
    'workload/nodes-answer': excused,
  });
});

slow('no write is demanded while a clock is wrong, or after a node has left', async () => {
  const given = { env: { BUG: 'read-only' }, faults: lateKill };
  const step = { at: '1s', 'clock-step': { nodes: 'db-1', by: '-600s' } };
  expect(await project.run({ ...given, faults: [step, ...lateKill] })).toEqual(passed);
  const ended = [{ ...step, for: '100ms' }, ...lateKill];
  expect(await project.run({ ...given, faults: ended })).toEqual(
    violates('workload/writes-resume'),
  );
  const requests = [
    request('0ms', { type: 'write', key: 0, value: 1 }),
    request('500ms', { type: 'leave', node: 'db-2' }),
  ];
  const workload = { commands: ['leave', 'join'], requests };
  expect(await project.run({ ...given, workload })).toEqual(passed);
});

slow.each(['register', 'set', 'counter', 'log', 'list-append'])(
  'the write after the faults is read back from a %s',
  async (kind) => {
    const given = { kind, env: { BUG: 'drops' }, faults: lateKill };
    expect(await project.run(given)).toEqual(violates(`workload/${kind}`));
  },
);

slow("operators' commands are run", async () => {
  const workload = { commands: ['compact'], rate: 6, cas: false };
  const wrong = await project.run({ workload, duration: '5s', env: { BUG: 'compacts-too-much' } });
  expect(wrong).toEqual(violates('workload/register'));
  const changing = { ...workload, commands: ['leave', 'join'] };
  const [code, text] = await project.run({ workload: changing, duration: '7s' });
  expect(code, text).toBe(0);
});

slow('a node that has left need not answer, but one that has joined again must', async () => {
  const requests = [
    request('0ms', { type: 'write', key: 0, value: 1 }),
    request('500ms', { type: 'leave', node: 'db-2' }),
  ];
  const workload = { commands: ['leave', 'join'], requests };
  const given = { env: { BUG: 'never-rejoins' }, workload };
  expect(await project.run(given)).toEqual(passed);
  requests.push(request('1s', { type: 'join', node: 'db-2' }));
  expect(await project.run(given)).toEqual(violates('workload/nodes-answer'));
});

slow('a search removes requests, and saves a scenario and a trace that fail again', async () => {
  const file = project.scenario({ kind: 'set', env: { BUG: 'forgets' }, faults: ['kill'] });
  const saved = `${project.folder}/out/case-1`;
  const flags = ['--seed', '1', '--runs', '20', '--jobs', '1', '-o', `${project.folder}/out/`];
  const { out } = await cli(['search', file, ...flags]);
  expect(out).toMatch(/→ 1 request\b/);
  expect(readFileSync(`${saved}.yaml`, 'utf8')).toContain('../set.ts');
  expect((await cli([`${saved}.yaml`, '--no-trace'])).out).toContain('✗ workload/set');
  expect((await cli(['replay', `${saved}.msgpack`])).out).toContain('the same run');
});

slow('a loss at the final reads marks only its operations, and its trace replays', async () => {
  // The clients wait for their next round of reads while the trace takes a snapshot.
  project.write('ticks.ts', 'setInterval(() => {}, 2);');
  const file = project.scenario({
    kind: 'set',
    programs: {
      db: { run: './db.ts', count: 2, env: { BUG: 'forgets' } },
      ticks: { run: './ticks.ts' },
    },
    workload: { program: 'db', requests: [request('0ms', { type: 'add', element: 1 })] },
    faults: [{ at: '200ms', kill: 'db-1', for: '100ms' }],
    duration: '500ms',
    recovery_time: '1s',
  });
  const trace = `${project.folder}/loss.msgpack`;
  const { out } = await cli([file, '--seed', '1', '--no-html', '-o', trace]);
  expect.soft(out.match(/▶ \S+ \S+ \w+/g)).toEqual(['▶ client-1 ends add', '▶ client-1 ends read']);
  expect((await cli(['replay', trace])).out).toContain('the same run');
});

slow('simulate takes a workload', async () => {
  const { covered } = await simulate({
    programs: { db: { run: './fixtures/db.ts', count: 2 } },
    workload: { kind: 'counter', adapter: './fixtures/counter.ts', timeout: '1s' },
    faults: ['kill'],
    duration: '2s',
    runs: 4,
    seed: 1,
  });
  expect(covered.operations?.ok).toBeGreaterThan(20);
  expect(covered.newStates).toBeNull();
});
