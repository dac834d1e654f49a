/** One table of right, wrong and mistaken rules, for a protocol, a class and a program. */
import { describe, expect, test } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { Project, RAFT } from './ask.ts';

const project = new Project();
/** Like a node of Raft, these follow at first, and one leads within 400 ms. */
const state = (role: string): string => `({ role: ${role}, decided: 0, log: { lastIndex: 0 } })`;
const CLASS = `export default function createNode() {
  let role = 'follower';
  setInterval(() => (role = 'leader'), 200);
  return { receive() {}, observe: () => ${state('role')} };
}`;
const PROGRAM = `import { observe } from 'schism/observe';
observe${state("'follower'")};
setInterval(() => observe({ role: 'leader' }), 200);`;

const KINDS = [
  ['a protocol', RAFT, 'nodes'],
  ['a class', { protocol: project.write('mjs', CLASS), cluster_config: { nodes: 1 } }, 'nodes'],
  ['a program', { programs: { app: { run: project.write('mjs', PROGRAM) } } }, '{ app: nodes }'],
] as const;

const LED = "nodes.some(({ role }) => role === 'leader')";
const TWO = "[{ key: 'a', message: 'one' }, { key: 'b', message: 'two' }]";
const HELPERS = `const seen = new Set();
const bosses = (nodes) => nodes.filter((node) => node.role === 'boss');`;
const MISSING = 'rule-field-missing';

type Row = [kind: string, body: string, code: number, said?: RegExp, doubt?: string];
// prettier-ignore
const ROWS: Row[] = [
  ['always', 'nodes.every((node) => node.log.lastIndex >= node.decided)', 0],
  ['always', "nodes.every((node) => !('error' in node)) && nodes[9] === undefined", 0],
  ['always', '[]', 0],
  ['always', "nodes.every(({ role }) => role !== 'pre-candidate')", 0],
  ['eventually', LED, 0],
  ['sometimes', `${LED} && time.nowMs > 500`, 0],
  ['always', `!${LED}`, 1],
  ['always', 'time.sinceFaultMs < 999.999', 1],
  ['always', TWO, 1, /"key": ?"a"/],
  ['eventually', "({ key: 'late', message: 'no' })", 1, /"key": ?"late"/],
  ['sometimes', 'nodes.length > 3', 3],
  ['always', `${LED} || nodes.every(({ isLate }) => !isLate)`, 3, /isLate.*role/, MISSING],
  ['always', 'nodes.every((node) => node.decidd >= 0)', 1, /did you mean decided/, MISSING],
  ['always', '!nodes.some(({ log }) => log.length >= 0)', 3, /log\.length.*lastIndex/, MISSING],
  ['always', '!nodes.some((node) => node.decided.length > 0)', 3, /a number/, MISSING],
  ['always', '!(time.now > 5)', 3, /nowMs/, MISSING],
  ['always', 'bosses(nodes).length === 0', 3, /boss.*follower/, 'rule-value-unknown'],
  ['sometimes', "nodes.some((node) => node.decided === 'x')", 3, /decided/, 'rule-value-unknown'],
  ['always', 'seen.add(nodes.length).size > 0', 0],
  ['sometimes', `seen.add(${LED}).size > 1`, 3, /variable seen/, 'rule-keeps-state'],
  ['always', 'nodes.every((node) => node.entries.length > 0)', 2, /entries, which was never/],
  ['always', 'undefined', 2, /it returned undefined/],
  ['sometimes', '[]', 2, /it returned an empty list/],
];

describe.each(KINDS)('%s', (_, nodes, parameter) => {
  const rule = (kind: string, body: string): object => ({
    ...nodes,
    ...project.rule(kind, `(${parameter}, time) => ${body}`, HELPERS),
    ...(kind === 'eventually' && { recovery_time: '800ms' }),
  });
  const tier = nodes === RAFT ? test : slow;

  for (const [kind, body, code, said = /verdict/, doubt] of ROWS) {
    tier(`${kind} ${body}`, async () => {
      const answer = await project.ask(rule(kind, body));
      expect(answer, answer.said).toMatchObject({ code, doubts: doubt ? [doubt] : [] });
      expect(answer.said).toMatch(said);
    });
  }

  tier('a run continues after a known key', async () => {
    const known = [{ invariant: 'always/rule', key: 'a', continue: true }];
    const keys = rule('always', `${TWO}.slice(0, ${LED} ? 2 : 1)`);
    expect((await project.ask({ ...keys, known })).keys).toEqual(['b']);
  });

  const RIGHT = 'export const always = { right: () => true };';
  for (const [text, code, said] of [
    [`${RIGHT} export const sometimes = { other: () => true };`, 3, /other.*set `sometimes: /],
    [`${RIGHT} export const beside = () => false;`, 0, /beside.*is not checked.*a guess/],
    ['export const always = { right: () => true, flag: false };', 3, /flag.*must be a function/],
    ['export const always = { late: async () => null.x };', 2, /remove `async`/],
    ['export default { always: { right: () => true } };', 2, /default export/],
    ['export const sometimes = { right: () => true };', 2, /names it under `always`/],
  ] as const) {
    tier(text, async () => {
      const answer = await project.ask({ ...nodes, always: project.write('mjs', text) });
      expect(answer.said).toMatch(said);
      expect(answer.code).toBe(code);
    });
  }
});
