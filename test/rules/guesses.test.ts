/** No guess about a rule's text decides a verdict, and a doubt that a run confirms is a gap. */
import { expect, test, vi } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { Project, RAFT } from './ask.ts';

const project = new Project();
const STRICT = { ...RAFT, strict: true };
const GUESS = ['rule-may-be-wrong'];

test.each([
  ['a message', '(n) => n.length <= most || `most=${most}`', 'const most = 3;', []],
  ['a counter', '(n) => ++calls > 0', 'let calls = 0;', []],
  ['a cache', '(n) => (sizes[n.length] ??= n.length) < 4', 'const sizes = {};', []],
  ['a module that loads only once', '(n) => ++calls > 0', 'let calls = await 0;', GUESS],
  ['an exported helper', '() => true', 'export const helper = () => false;', GUESS],
  ['a log as JSON', '(n) => JSON.stringify(n.map(({ log }) => log)) !== ""', '', GUESS],
  [
    'a field of another object',
    '(n) => ({ role: n.filter((a) => a.role).length }).role < 4',
    '',
    GUESS,
  ],
  [
    'a member of another object',
    '(n) => ({ term: n.map((a) => a.term) }).term.length < 4',
    '',
    GUESS,
  ],
  ['a known leader', '(n) => n.filter((a) => a.leader).length < 4', '', []],
  ['a default of a field', "(n) => n.every(({ role = 'none' }) => role !== 'none')", '', []],
  ['an empty id', "(n) => n.every((a) => a.id !== '')", '', []],
  ['a tested type', "(n) => !n.some((a) => typeof a.term === 'object' && a.term.round)", '', []],
  [
    'a default beside the time',
    '(n, { most = 3, nowMs } = {}) => nowMs >= 0 && n.length <= most',
    '',
    [],
  ],
  [
    'a counter beside a default that is passed on',
    '(n, o = USUAL) => ++calls > 0 && n.length <= mostOf(o)',
    'let calls = 0; const USUAL = { most: 3 }, mostOf = (o) => o.most;',
    [],
  ],
  [
    'an unknown default in place of the time',
    '(n, o = USUAL) => o.nowMs >= 0 && n.length <= o.most',
    'const USUAL = { most: 3, nowMs: 0 };',
    GUESS,
  ],
])('%s leaves a strict pass', async (_, rule, before, doubts) => {
  const answer = await project.ask({ ...STRICT, ...project.rule('always', rule, before) });
  expect(answer, answer.said).toMatchObject({ code: 0, doubts });
});

test.each([
  ['a global', 'process.env.SCHISM_TEST_LOADS += "x";'],
  ['an import', 'import { env } from "node:process"; env.SCHISM_TEST_LOADS += "x";'],
])('a side effect through %s is not repeated', async (_, effect) => {
  vi.stubEnv('SCHISM_TEST_LOADS', '');
  const rule = project.rule('always', '() => ++calls > 0', `${effect}\nlet calls = 0;`);
  expect(await project.ask({ ...STRICT, ...rule })).toMatchObject({ code: 0, doubts: GUESS });
  expect(process.env['SCHISM_TEST_LOADS']).toBe('x');
  vi.unstubAllEnvs();
});

const CHANGES = `let last;
const USUAL = { isLenient: false };
function isSame(nodes) {
  const before = last ?? false;
  last = nodes.some((node) => node.leads);
  return before === last;
}
const allows = (options) => options.isLenient;`;

test.each([
  ['(n, { isLenient = false } = {}) => isSame(n) || isLenient', 1],
  ['(n, options = USUAL) => isSame(n) || options.isLenient', 1],
  ['((n, unused = 3) => isSame(n)).bind(null)', 1],
  ['(n, options = USUAL) => isSame(n) || allows(options)', 3],
])('a second call does not replace the answer of %s', async (rule, code) => {
  const answer = await project.ask({ ...STRICT, ...project.rule('always', rule, CHANGES) });
  expect(answer, answer.said).toMatchObject({ code });
  if (code === 3) expect(answer.doubts).toEqual(['rule-keeps-state']);
});

const COUNTING = 'function counting() { let calls = 0; return () => ++calls > 9; }';

test.each([
  ['rule-value-unknown', 'always', "(n) => n.filter((a) => a.role === 'Leader').length < 2", ''],
  ['rule-value-unknown', 'always', '(n) => !n.some((a) => a.id === 1 && a.leads)', ''],
  ['rule-field-missing', 'always', '(n) => !n.some((a) => a.term.round > 1)', ''],
  ['rule-field-misused', 'sometimes', '(n) => n.some((a) => a.votedFor !== undefined)', ''],
  ['rule-keeps-state', 'sometimes', '() => ++calls > 9', 'let calls = 0;'],
  ['rule-keeps-state', 'sometimes', 'counting()', COUNTING],
  ['rule-keeps-state', 'sometimes', '() => left-- < 0', 'let left = 9;'],
  [
    'rule-keeps-state',
    'sometimes',
    '([{ log }]) => seen.has(log) || !seen.add(log)',
    'const seen = new WeakSet();',
  ],
  ['rule-node-unknown', 'always', "(n) => !n.some((a) => a.id === 'S1' && a.leads)", ''],
])('%s is inconclusive: %s %s', async (doubt, kind, rule, before) => {
  const keys = { ...RAFT, ...project.rule(kind, rule, before) };
  expect(await project.ask(keys)).toMatchObject({ code: 3, doubts: [doubt] });
});

slow('the helpers and variables of TypeScript are read', async () => {
  const text = `let calls: number = 0;
const isBoss = (node: { role: string }): boolean => node.role === 'boss';
export const sometimes = { rule: (nodes: never[]) => !nodes.some(isBoss) && ++calls > 9 };`;
  const { doubts } = await project.ask({ ...RAFT, sometimes: project.write('ts', text) });
  expect(doubts).toEqual(['rule-value-unknown', 'rule-keeps-state']);
});

const LEADS = "{ role: 'leader', leads: true, log: null, note: 'term, commitIndex' }";

slow.each([
  ['two leaders of Raft', "{ role: 'leader', term: 1, commitIndex: 0, log: [] }", {}, 1],
  ['no Raft', LEADS, {}, 0],
  ['the expected leaders', LEADS, { expect: { 'raft/election-safety': 'violates' } }, 0],
])('nodes that start without a log, and then show %s', async (_, shown, keys, code) => {
  const text = `export const invariants = { fine: () => true };
export const protocol = {
  name: 'late',
  start: (_durable, _options, effects) => (effects.setTimer('load', 100, 100), { isLoaded: false }),
  onMessage: {},
  onTimer: { load(state) { state.isLoaded = true; } },
  observe: ({ isLoaded }) => (isLoaded ? ${shown} : { role: 'loading', log: null }),
};`;
  const answer = await project.ask({ ...STRICT, ...keys, protocol: project.write('mjs', text) });
  expect(answer.code, answer.said).toBe(code);
});

const PLAIN = `export default () => ({ receive() {}, observe: () => ({ round: 1 }) });
export const invariants = {
  'round < 9': ([node]) => !node || node.round < 9,
  'round > 9': ([node]) => !node || node.round > 9,
  'round 9, 2': () => true,
};`;

slow.each([
  [{}, 1],
  [{ known: [{ invariant: 'nodes/round-9', message: 'round > 9', continue: true }] }, 0],
  [{ known: [{ invariant: 'nodes/round-9-3', message: 'round > 9', continue: true }] }, 0],
  [{ skip: ['nodes/round-9'] }, 0],
  [{ skip: ['nodes/round-9-3'] }, 0],
  [{ skip: ['nodes/round-9-2'] }, 1],
  [{ invariants: ['nodes/round-9'] }, 1],
  [{ expect: { 'nodes/round-9': 'violates' } }, 0],
])('plain invariants with one slug get numbers: %j', async (keys, code) => {
  const protocol = project.write('mjs', PLAIN);
  const answer = await project.ask({ protocol, cluster_config: { nodes: 1 }, ...keys });
  expect(answer.code, answer.said).toBe(code);
  if (code === 1) expect(answer.said).toMatch(/"invariant": ?"nodes\/round-9-3"/);
});
