/** A failure is told once, on one screen of 80 columns. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lessonFile } from '../../sim/report/viewer/fork/lesson-file.ts';
import { rememberSecretsInTest, wrapped } from '../../sim/support/io/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();
const COLUMNS = 80;
const figure8 = readFileSync('scenarios/raft/figure-8.yaml', 'utf8');

/** The rows of both streams. What is there to be copied may be wider than the terminal. */
async function screen(...args: string[]) {
  const terminal = { isTty: true, columns: COLUMNS, env: { NO_COLOR: '1', SCHISM_PROGRESS: '0' } };
  const { out, err } = await cli(args, terminal);
  const rows = (err + out).trimEnd().split('\n');
  const isCopied = (row: string) => row.includes(folder) || row.includes('- {');
  expect(rows.filter((row) => row.length > COLUMNS && !isCopied(row))).toEqual([]);
  const first = rows.findIndex((row) => /^ +0 ms {2}/.test(row));
  return { rows, story: rows.slice(first, rows.indexOf('', first)), text: rows.join('\n') };
}

/** The run that a search of hidden-error.yaml has found and shrunk. */
const FOUND = `options: { max_entries: 1 }
disk: { sync_ms: 0 }
schedule:
  - fire n3 election
  - deliver n2<-n3 RequestVote
  - deliver n3<-n2 RequestVoteReply
  - fire n2 election
  - deliver n1<-n2 RequestVote
  - deliver n2<-n1 RequestVoteReply
  - fire n1 election
  - deliver n3<-n1 RequestVote
  - fire n3 election
  - deliver n1<-n3 RequestVote term=4 last=1/1
  - deliver n3<-n1 RequestVoteReply
  - deliver n1<-n3 AppendEntries term=4 prev=1/1 +1 commit=0
  - deliver n3<-n1 AppendEntriesReply
  - deliver n1<-n3 AppendEntries term=4 prev=0/0 +1 commit=0
  - deliver n3<-n1 AppendEntriesReply
  - deliver n2<-n3 RequestVote
  - fire n2 election
  - deliver n1<-n2 RequestVote
  - deliver n2<-n1 RequestVoteReply
`;

// A search that has chosen the option says so, which takes one more row.
test('Figure 8 takes at most 34 rows, and at most 14 beside its story', async () => {
  const file = join(folder, 'hidden-error.yaml');
  writeFileSync(file, readFileSync('scenarios/raft/hidden-error.yaml', 'utf8') + FOUND);
  const search = ['search', file, '--jobs', '1'];
  const { rows, story, text } = await screen(...search, '--out', join(folder, 'found'));
  expect(rows.length).toBeLessThanOrEqual(34);
  expect(rows.length - story.length).toBeLessThanOrEqual(14);
  expect(story.join(' ').replaceAll(/ +/g, ' ')).toMatch(/▶ [^▶]*: n3 commits entry 1 of term 1/);
  expect(text.match(/without entry 1/g)).toHaveLength(1);
  expect(text).toMatch(/Found in run[^]*Report .*\.html\n +Check fix .*\n.*`known`/);
});

test('two writes with one command have their names', async () => {
  const text = readFileSync('scenarios/pbft/two-of-four-lie.yaml', 'utf8');
  const input = text.replaceAll(/put \w+ \w+/g, 'put x 1');
  const { out } = await cli(['run', '-', '--no-trace'], { input });
  expect(new Set(out.match(/put key=x value=1 of script\/\d+/g)).size).toBe(2);
});

test('a long run is folded under its own column, and says how to shrink it', async () => {
  const file = join(folder, 'hang.yaml');
  const hang = readFileSync('scenarios/raft/split-votes-for-ever.yaml', 'utf8');
  writeFileSync(file, hang.replace(/^expect: .*/m, ''));
  const { story, text } = await screen(file, '-o', join(folder, 'hang.msgpack'), '--no-html');
  expect(story.slice(6, 9)).toEqual([
    '  3150 ms  This has repeated to the end, with the fields of one round:',
    '           the election timer of n1 n2 n3 fires: n1 becomes candidate in term',
    '           21; fails to win term 20: it has votes only from n1 (61 times since',
  ]);
  expect(text).toMatch(/Shrink +.* shrink .*hang\.msgpack/);
});

test('a pipe gets whole lines', async () => {
  const { out } = await cli(['scenarios/raft/split-votes-for-ever.yaml', '--no-trace']);
  expect(out).toContain('in term 21; fails to win term 20: it has votes only from n1 (61 times');
});

test('a secret with a space is masked before it is folded', () => {
  rememberSecretsInTest(['zyx vexing quartz jumble']);
  expect(wrapped('  ', 'the key is zyx vexing quartz jumble', 28)).toBe('  the key is ***\n');
});

test('an entry of `known` may quote a part of the message', async () => {
  const entry = "{ invariant: raft/leader-completeness, message: 'term 5 without entry 2' }";
  const input = figure8.replace(/^expect:.*$(\n {2}.*)*/m, `known: [${entry}]`);
  const { out } = await cli(['run', '-', '--no-trace', '--json'], { input });
  expect(JSON.parse(out)).toMatchObject({ verdict: { failures: [] } });
  expect(out).toContain('n5 leads term 5 without entry 2');
});

test('a lesson that is saved from Figure 8 has a beat for the commit', async () => {
  const { out } = await cli(['scenarios/raft/figure-8.yaml', '--no-trace', '--json']);
  const { events, seed, violation } = JSON.parse(out) as {
    events: number;
    seed: string;
    violation: { invariant: string; facts: { event: number }[] };
  };
  const ending = { events, invariant: violation.invariant };
  const answer = lessonFile({ type: 'lesson', text: figure8, seed, story: [], ending });
  const beat = `n1 commits entry 2 of term 2\n    - when: event ${violation.facts[0]?.event}\n`;
  expect(answer).toEqual({ type: 'lesson', text: expect.stringContaining(beat) });
});

test("the manual's first failure is not shrunk, so it has only its nearest causes", async () => {
  const project = join(folder, 'first');
  await cli(['init', project]);
  const file = join(project, 'scenarios/leader-crash.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replace('#mutants', 'mutants'));
  const { story } = await screen(file, '--no-trace');
  expect(story.filter((row) => /^ +\d+ ms/.test(row)).length).toBeLessThanOrEqual(12);
  expect(story.filter((row) => row.includes('▶'))).toHaveLength(2);
});
