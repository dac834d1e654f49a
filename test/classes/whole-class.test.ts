/** What a search asks of a class, and what a pass and a story say about it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { jointMembershipChanges } from '../../sim/engine/index.ts';
import { fewDecisionsGaps } from '../../sim/evidence/class-activity.ts';
import { scenarioSchema } from '../../sim/scenario/index.ts';
import { unfolded } from '../helpers/shown.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { folder, run, search } = classProject();

slow('a search submits the listed commands', async () => {
  const listing = "export { membershipChanges as searchRequests } from 'schism/engine';";
  const submit = "submit({ remove }) { assert(!remove, 'asked to remove'); }";
  expect((await search(moduleWith('', submit, listing))).text).toContain('asked to remove');
});

slow.each([
  ['[]', 'expected a function'],
  ["() => [{ type: 'join', node: 'n1' }]", 'rename that field'],
  ['() => [{}]', 'result[0].type'],
  ["() => [{ type: 'join' }]", 'must return submit'],
])('searchRequests = %s is a mistake', async (value, problem) => {
  const { code, text } = await run(moduleWith('', '', `export const searchRequests = ${value};`));
  expect(unfolded(text)).toContain(problem);
  expect(code).toBe(2);
});

test('the usual changes never remove the last member', () => {
  const changes = jointMembershipChanges({ members: ['n1', 'n2'] }, ['n1', 'n2', 'n3', 'n4']);
  const texts = changes.map(({ add = '', remove = '' }) => `+${add}-${remove}`);
  expect(texts.join(' ')).toBe('+n1- +-n1 +n3- +-n3 +n4- +-n4 +n3,n4-n1 +n1-n3,n4');
});

slow('a pass names the functions that never ran, and counts the runs that decided', async () => {
  const body = `class Log { add() { 'use strict'; decisions.push(1); } #cut() {} }
    const compact = () => ({});
    new Log().add();`;
  const { text } = await search(moduleWith(body, '', 'export const unused = 1;'), {}, [
    '-n4',
    '-v',
  ]);
  expect(unfolded(text).replaceAll(/node\d+\.js/g, '')).toContain(
    '3 of 6 functions never ran: #cut (:3), compact (:4), receive (:6)',
  );
  expect(unfolded(text)).toContain('4 of 4 runs decided something');
});

test.each([
  [12, 88, 1],
  [20, 80, 0],
  [1, 9, 0],
])('%i runs with a decision and %i without give %i gaps', (decided, undecided, gaps) => {
  const tally = { 'class-decided': decided, 'class-undecided': undecided };
  const scenario = scenarioSchema.parse({ protocol: './own.mjs', cluster_config: { nodes: 3 } });
  expect(fewDecisionsGaps(scenario, tally)).toHaveLength(gaps);
});

slow('a story has the delay of a timer, a nested bigint and the line of a write', async () => {
  const body = `const save = (value) => host.disk.writeSync(value);
    setTimeout(function ask() { host.send(host.id, { ballot: { round: 7n } }); }, 150);`;
  const receive = 'receive(from, message) { save(message); decisions.push(from); }';
  const text = unfolded((await run(moduleWith(body, receive))).text);
  expect(text).toMatch(/ask timer of 150 ms \(node\d+\.js:4\) fires \[send at node\d+\.js:4]/);
  expect(text).toMatch(/\[write at node\d+\.js:3, from line 5]/);
  expect(text).toContain('ballot={round:7}');
  expect(text).toContain('disk={ballot={round=7}}');
});

slow('a listed command may contain a list', async () => {
  const listing = "export const searchRequests = () => [{ type: 'set', members: ['n1'] }];";
  const submit = 'submit({ members }) { assert(!Array.isArray(members)); }';
  const { code, text } = await search(moduleWith('', submit, listing));
  expect(text).toContain('set members=[n1]');
  expect(code).toBe(1);
});

slow('many listed commands do not crowd out the puts', async () => {
  const listing = "export const searchRequests = () => Array(200).fill({ type: 'other' });";
  const submit = "submit({ type }) { if (type === 'put') decisions.push(1); }";
  const fields = { skip: ['liveness/every-member-decides'] };
  const { text } = await search(moduleWith('', submit, listing), fields, ['-n24', '-v']);
  expect(unfolded(text)).toMatch(/2\d of 24 runs decided something/);
});

slow('a story has the line of the class behind a wrapper of the storage', async () => {
  const wrapper = `const set = (disk) => disk.writeSync(1);
    export const save = (disk) => set(disk);`;
  const voter = `import { save } from './store.js';
    export const vote = (disk) => save(disk);`;
  writeFileSync(join(folder, 'store.js'), wrapper);
  writeFileSync(join(folder, 'voter.js'), voter);
  const body = 'setTimeout(() => { vote(host.disk); decisions.push(host.id); }, 10);';
  const { text } = await run(moduleWith(body, '', "import { vote } from './voter.js';"));
  expect(unfolded(text)).toContain('[write at store.js:1, from line 2, from voter.js:2]');
});

slow('a story names a line once, although it has two calls', async () => {
  const save = 'const save = () => host.disk.writeSync(1);';
  const body = `${save} setTimeout(() => { save(); decisions.push(host.id); }, 10);`;
  const { text } = await run(moduleWith(body, ''));
  expect(unfolded(text)).toMatch(/\[write at node\d+\.js:\d+]/);
});
