/** A rule may take a node as a whole, and is named if its memory spoils a search. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { Project, RAFT } from './ask.ts';

const project = new Project();
const SHOWN = "{ names: ['a'], seen: { a: 1 } }";
const CLASS = `export default () => ({ receive() {}, observe: () => (${SHOWN}) });`;
const PROGRAM = `require('schism/observe').observe(${SHOWN}); setInterval(() => {}, 300);`;

const KINDS = [
  ['a class', { protocol: project.write('mjs', CLASS), cluster_config: { nodes: 2 } }, 'nodes'],
  ['a program', { programs: { app: { run: project.write('cjs', PROGRAM) } } }, '{ app: nodes }'],
] as const;

slow.each(KINDS)('a rule compares, copies and prints the nodes of %s', async (_, keys, given) => {
  const equalTo = (expected: string) =>
    project.rule(
      'always',
      `(${given}) => nodes.every(({ id, ...state }) =>
        [state, structuredClone(state), JSON.parse(JSON.stringify(state))]
          .every((one) => isDeepStrictEqual(one, ${expected})))`,
      "import { isDeepStrictEqual } from 'node:util';",
    );
  const right = await project.ask({ ...keys, ...equalTo(SHOWN) });
  expect(right, right.said).toMatchObject({ code: 0, doubts: [] });
  expect(await project.ask({ ...keys, ...equalTo("{ names: ['a'] }") })).toMatchObject({ code: 1 });
});

slow.each([
  ['does not fail again', '() => ++calls !== 300'],
  ['fails with another message', '() => ++calls < 300 || `call ${calls}`'],
])('a search names a rule that %s', async (_, rule) => {
  const keys = { ...RAFT, ...project.rule('always', rule, 'let calls = 0;') };
  const search = ['search', '--runs', '20', '--jobs', '1', '--out', `${project.folder}/out/`];
  const { code, said } = await project.ask(keys, search);
  expect(code, said).toBe(2);
  expect(said).toContain('the rule always/rule');
});

const TICKING = `export default () => {
  let ticks = 0;
  setInterval(() => ticks++, 50);
  return { receive() {}, observe: () => ({ isLate: ticks > 12 }) };
};`;

slow.each([
  ['a change', '(nodes) => nodes.every(({ isLate }) => !isLate)', ''],
  ['the time', '(nodes, { nowMs }) => nowMs < 200 || nowMs > 400', ''],
  ['its own count of events', '() => ++calls !== 10', 'let calls = 0;'],
  ['a count in a closure', '() => next() !== 10', 'const next = ((n) => () => ++n)(0);'],
])("a class's rule sees %s among events that change nothing", async (_, rule, before) => {
  const keys = { protocol: project.write('mjs', TICKING), cluster_config: { nodes: 1 } };
  const { said } = await project.ask({ ...keys, ...project.rule('always', rule, before) });
  expect(said).toContain('does not hold');
});
