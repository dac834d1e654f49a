/** What is special about the rules of protocols: their words, deadline, quorum and searches. */
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { plugin, schedules, subject } from '../../sim/frontends/property/index.ts';
import { writtenPath } from '../../sim/support/io/index.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { Project, RAFT } from './ask.ts';

const project = new Project();
const some = (kind: string, condition: string): object =>
  project.rule(kind, `(nodes) => nodes.some((node) => ${condition})`);

test.each([
  ['raft', 'node.term === 1 && node.term === node.currentTerm', null],
  ['raft', "node.role === 'pre-candidate' || node.progress[node.id] || node.leads", null],
  ['raft', 'node.log[0]', /log as an array/],
  ['raft', 'node.log.at(-1)', /log as an array/],
  ['raft', 'node.log.at(1)?.epoch', /log.at\(\).epoch/],
  ['raft', '!node.progress[node.role]', null],
  ['raft', 'node.crashed', /no node that is down/],
  ['raft', 'node.leader && node.leader !== node.id', null],
  ['raft', 'node.votedFor !== undefined', /it is null/],
  ['pbft', "node.role === 'leader'", /primary/],
  ['pbft', 'node.stable > 0', /stable as a number.*: sequence/],
  ['multi-paxos', 'node.isLeader', /did you mean leads/],
  ['multi-paxos', 'node.promised >= 3', /as a round/],
])('%s: %s', async (protocol, condition, doubt) => {
  const keys = { ...RAFT, protocol, cluster_config: { nodes: 4 }, ...some('sometimes', condition) };
  const { code, doubts, said } = await project.ask(keys);
  if (doubt === null) expect([code, doubts]).toEqual([0, []]);
  else expect([doubts.length > 0, said]).toEqual([true, expect.stringMatching(doubt)]);
});

test('a doubt makes the test inconclusive', async () => {
  const keys = { ...RAFT, skip: ['raft/liveness'], ...some('always', '!node.isLeader') };
  expect((await project.ask(keys)).code).toBe(3);
});

test('a run does not say that a rule in doubt holds', async () => {
  const file = project.scenario({ ...RAFT, ...some('always', '!node.isLeader') });
  const { out } = await cli(['run', file, '--no-trace']);
  expect(out).toMatch(/in doubt +always\/rule[^]*inconclusive: always\/rule reads isLeader/);
});

slow.each(['run', 'search'])('many runs of `%s` tick no rule in doubt', async (command) => {
  // The rule is false while all nodes are down.
  const someUp = { total_outages: false, bounds: { crashes: 0 } };
  const file = project.scenario({ ...RAFT, ...someUp, ...some('always', '!node.isLeader') });
  const { out } = await cli([command, file, '--runs', '4', '--out', `${project.folder}/out/`]);
  expect(out).toContain('○ inconclusive: always/rule reads isLeader');
});

slow('a strict property names a missing field', async () => {
  const text = 'export const always = { rule: (nodes) => !nodes.some((n) => n.isLeader) };';
  const always = writtenPath('.', join(project.folder, project.write('mjs', text)));
  const cluster = subject({ ...RAFT, always });
  const property = fc.property(schedules(cluster, { strict: true }), (run) => run.holds());
  const check = async () => fc.assert(property, { seed: 1, numRuns: 4, plugins: [plugin()] });
  await expect(check).rejects.toThrow('reads isLeader');
});

test('a doubt is no part of a key', async () => {
  const { keys } = await project.ask({ ...RAFT, ...some('always', 'node.isLeader') });
  expect(keys).toEqual(['# does not hold']);
});

test.each([
  '(nodes, most = 3) => nodes.length <= most',
  '(nodes, most) => nodes.length <= (most ?? 3)',
])('the time does not replace the default of %s', async (text) => {
  const rule = project.rule('always', text);
  expect((await project.ask({ ...RAFT, ...rule })).code).toBe(0);
});

slow('a plain invariant names a missing field, but not one that appears later', async () => {
  const protocol = project.write(
    'mjs',
    `export default function createNode() {
      let shown = {};
      setTimeout(() => (shown = { holding: true }), 100);
      setTimeout(() => (shown = {}), 200);
      return { receive() {}, observe: () => ({ ready: true, ...shown }) };
    }
    export const invariants = { rule: (all) => !all.some((n) => n.holds ?? n.holding === null) };`,
  );
  const { said } = await project.ask({ protocol, cluster_config: { nodes: 1 } });
  expect(said).toContain('nodes/rule reads holds,');
  expect(said).not.toContain('reads holding');
});

test('`eventually` waits as long as the protocol, unless recovery_time is stated', async () => {
  const options = { election_timeout_ms: [6000, 7000] };
  const keys = { ...RAFT, options, duration: '8s', ...some('eventually', 'node.leads') };
  expect(await project.ask(keys)).toMatchObject({ code: 0 });
  expect(await project.ask({ ...keys, recovery_time: '5s' })).toMatchObject({ code: 1 });
});

test.each([
  [['n4', 'n5', 'n6', 'n7'], 1, 'is not true after'],
  [['n1', 'n2'], 3, 'no quorum runs'],
])('`eventually` counts a quorum of three members without %j', async (crash, code, text) => {
  const answer = await project.ask({
    ...RAFT,
    cluster_config: { nodes: 7 },
    options: { members: ['n1', 'n2', 'n3'] },
    faults: [{ at: '10ms', crash }],
    recovery_time: '500ms',
    ...some('eventually', 'node.decided > 9'),
  });
  expect(answer.said).toContain(text);
  expect(answer.code).toBe(code);
});

slow('no answer of a search is certain if it rests on a missing field', async () => {
  const search = ['search', '--out', `${project.folder}/out/`];
  for (const flags of [
    '--runs 20 --jobs 1',
    '--strategy exhaustive --bounds epochs=1,requests=0',
  ]) {
    for (const [condition, text] of [
      ['node.leads && !node.stale', '"doubts"'],
      ['node.leads && node.stale', '"not-reached"'],
    ] as const) {
      const keys = { ...RAFT, cluster_config: { nodes: 2 }, ...some('sometimes', condition) };
      const { doubts, said } = await project.ask(keys, [...search, ...flags.split(' ')]);
      expect(doubts).toEqual(['rule-field-missing']);
      expect(said).toContain(text);
    }
  }
});

test('`subject` refuses a function in place of a path', () => {
  const always = { rule: () => true } as never;
  expect(() => subject({ ...RAFT, always })).toThrow('always: found a function');
});
