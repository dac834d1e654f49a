/** What the story of a class says about its messages, its timers and its stalls. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { messageText } from '../../sim/classes/message-text.ts';
import { envelopeOf } from '../../sim/classes/messages.ts';
import { formatLines, storyLines } from '../../sim/report/index.ts';
import { plainStyle } from '../../sim/support/io/index.ts';
import { readTrace, type StoryData } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { folder, run, search } = classProject();

const entries = [2, 2, 3].map((term) => ({ term, command: { type: 'put', key: 'x', value: 1 } }));
const args = { term: 3, leaderId: 'n1', prevLogIndex: 4, entries, leaderCommit: 2 };
const FIELDS =
  'term=3 leaderId=n1 prevLogIndex=4 entries=[{term:2,…},{term:2,…},{term:3,…}] leaderCommit=2';

test.each([
  ['its own fields', { type: 'append', ...args }, FIELDS],
  ['one record', { type: 'append', args }, FIELDS],
  ['a list of one argument', { method: 'append', params: [args] }, FIELDS],
  ['a pair', ['append', args], FIELDS],
  ['a JSON text', JSON.stringify({ type: 'append', args }), FIELDS],
  [
    'two records',
    { type: 'vote', header: { hash: 'a'.repeat(64), height: 7, view: 3 }, sender: { id: 2 } },
    `header={hash:${'a'.repeat(16)}…,height:7,view:3} sender={id:2}`,
  ],
  ['short arguments', { type: 'vote', args: { term: 3 } }, 'term=3'],
  ['a plain text', 'ping', 'ping'],
])('a message with %s shows each number', (_form, body, text) => {
  expect(messageText(envelopeOf(body, 'call'))).toBe(text);
});

test('a late setImmediate is not told as the timer in whose event it runs', async () => {
  const source = moduleWith(
    'setTimeout(function idle() {}, 3000);',
    'submit() { setImmediate(() => decisions.push(host.id)); }',
  );
  const schedule = ['request n1 put x 1', 'request n2 put x 2', 'fire n1 idle', 'fire n2 idle'];
  const { code, text } = await run(source, { schedule, duration: '4s' });
  expect(code, text).toBe(1);
  expect(text).toContain("n1's setImmediate ends (3000 ms late): n1 sets decisions");
  expect(text).not.toContain('idle timer of 3000 ms fires');
});

test('`known` accepts a timeout by its key', async () => {
  const source = moduleWith("setTimeout(function ask() { host.call(host.peers[0], 'a', 1); }, 5);");
  const key =
    'call-timeout: host.call: # has not answered Message within #, ' +
    'and this error was not caught, or was thrown again';
  const known = [{ invariant: 'protocol/handlers-do-not-throw', key }];
  expect((await run(source)).text).toContain('was not caught, or was thrown again');
  const { code, text } = await run(source, { known });
  expect(code, text).not.toBe(1);
});

slow(
  'a stall keeps the words and the invariants of Raft, and adds at most 45 rows to the shrunk run',
  async () => {
    const [raft, node] = ['raft', 'node'].map((name) =>
      readFileSync(`test/examples/consensus/${name}.ts`, 'utf8'),
    ) as [string, string];
    const installs = '    if (index > this.commitIndex) {';
    const refuses = '    if (index > this.commitIndex && index < this.#lastIndex) return;\n';
    writeFileSync(join(folder, 'raft.ts'), raft.replace(installs, refuses + installs));
    writeFileSync(join(folder, 'glue.ts'), node);
    const source = "export { default, searchRequests } from './glue.ts';";
    const fields = { skip: ['liveness/idle-members-catch-up'] };
    const { code, text, trace } = await search(source, fields, [
      '-n400',
      '--seed',
      '2',
      '--strategy',
      'stalls',
    ]);
    expect(code, text).toBe(1);
    expect(text).toMatch(/becomes leader of term \d/);
    expect(text).toMatch(/n\d → n\d InstallSnapshot .* \(\d{3} times since \d+ ms\)/);
    const kept = Number(/Shrunk \d+ → (\d+) events before the stall/.exec(text)?.[1]);
    const { footer } = readTrace(readFileSync(trace)).trace ?? {};
    expect(footer?.verdicts.map(({ id }) => id)).toContain('raft/leader-completeness');
    const plain = plainStyle();
    const style = { ...plain, io: { ...plain.io, out: { isTty: true, columns: 73 } } };
    const lines = storyLines(footer?.story as StoryData).filter(({ isRecap }) => !isRecap);
    const told = lines.flatMap(({ events = [] }) => events);
    expect(told).toEqual(expect.arrayContaining(Array.from({ length: kept }, (_, i) => i)));
    const others = lines.filter(({ event = kept }) => event >= kept);
    const rows = formatLines(others, style).trimEnd().split('\n');
    expect(rows.length).toBeLessThanOrEqual(45);
  },
);
