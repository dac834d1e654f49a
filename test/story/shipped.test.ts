/** A short failure is told whole, in each protocol's own terms. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Violation } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario, subjectOf } from '../../sim/load/run/index.ts';
import { storyFor } from '../../sim/report/index.ts';
import { readTrace, replayPrepared, type Trace } from '../../sim/trace/index.ts';
import { BUGS } from '../corpus/call-raft/bugs.ts';
import { slow } from '../helpers/slow.ts';
import { played } from './played.ts';
import { expectWhole } from './whole.ts';

function storyOf(path: string) {
  const trace = readTrace(readFileSync(path)).trace as Trace;
  const { scenario, seed } = trace.header;
  const subject = subjectOf(scenario.text, scenario.file, catalogue);
  const teller = storyFor(subject);
  let world!: Parameters<typeof teller.begin>[0];
  const witness = { begin: (made: typeof world) => void (world = made), afterEvent() {} };
  replayPrepared(trace, subject.prepare(seed), [teller, witness]);
  return { trace, story: teller.finish(), violation: world.violation as Violation };
}

const textOf = (path: string) =>
  storyOf(path)
    .story.moments.filter(({ isRecap }) => !isRecap)
    .map(({ text, mark }) => (mark ? `▶ ${text}` : text));

const shipped = readdirSync('traces', { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.msgpack'))
  .toSorted();

slow.each(shipped)('%s is told whole', (name) => {
  const { trace, story, violation } = storyOf(`traces/${name}`);
  expectWhole(story, trace, violation);
});

test('a regular election is one line, and a restart says what the node has forgotten', () => {
  expect(textOf('traces/raft/vote-not-persisted.msgpack')).toEqual([
    'n1 n2 n3 start with empty logs',
    '▶ n1 becomes leader of term 1 (votes: n1 n2), appends entry 1',
    'n2 crashes and restarts: n2 forgets its vote for n1',
    '▶ n3 becomes leader of term 1 (votes: n2 n3), appends entry 1',
  ]);
});

test('an election that breaks a rule keeps a line for each message', () => {
  expect(textOf('traces/raft/vote-skip-log-check.msgpack').slice(-3)).toEqual([
    "n2's election timer fires: n2 becomes candidate in term 2",
    'n2 → n3 RequestVote term=2 last=0/0: n3 votes for n2',
    '▶ n3 → n2 RequestVoteReply term=2 granted=true: n2 becomes leader of term 2, appends entry 1',
  ]);
  for (const name of ['quorum-third', 'dup-vote-count', 'stale-vote-reply']) {
    const wins = textOf(`traces/raft/${name}.msgpack`).filter((line) => line.startsWith('▶'));
    expect(wins.join(), name).toContain('RequestVoteReply');
  }
});

test.each([
  ['pbft/pbft-old-view-message', 'n3 → n1 Commit view=0 seq=1 (stale: sent at 20 ms in view 0)'],
  ['chain-replication/chain-forward-before-fsync', '(stale: sent at 0 ms, before n1 restarted)'],
  ['raft/commit-index-regress', '(overtaken: sent at 330 ms): n2 lowers its commit index to 0'],
  ['raft/dup-vote-count', 'granted=true (a duplicate): n1 becomes leader of term 1'],
  ['raft/dedup-at-propose', 'c1 → n3 append key=k1 value=c1.1; (a duplicate): n3 appends entry 3'],
  ['raft/hardstate-lost-on-log-rewrite', "n2's apply timer fires (194 ms late)"],
  ['raft/ack-before-fsync', 'n1 appends entry 1 of term 1 (write not synced)'],
  ['pbft/pbft-readonly-write-f1', 'n1 → c2 ok null (a lie, where response.value is null instead'],
])('%s says what is unusual about an input', (name, words) => {
  expect(textOf(`traces/${name}.msgpack`).join('\n')).toContain(words);
});

test('Paxos is not told in the words of Raft', () => {
  const paxos = shipped.filter((name) => name.startsWith('multi-paxos'));
  const all = paxos.flatMap((name) => textOf(`traces/${name}`)).join('\n');
  expect(all).toContain('promises');
  expect(all).not.toMatch(/stood for election|\bterm \d|\bcommits\b/);
});

const schedules = parse(readFileSync('test/story/class-bugs.yaml', 'utf8')) as Record<
  string,
  object
>;

slow.each(BUGS)('the bug %s of a class is told whole', async (bug) => {
  const scenario = {
    protocol: './node.ts',
    cluster_config: { nodes: 3 },
    options: { bug },
    network_assumptions: { loss: 0, duplicate: 0, partition_probability: 0 },
    disk: { sync_ms: 0 },
    after_schedule: 'stop',
    ...schedules[bug],
  };
  const opened = await openScenario(JSON.stringify(scenario), 'test/corpus/call-raft/-', catalogue);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
  const { story, trace, violation } = played(opened.open);
  expect(violation.invariant).toMatch(/^raft\//);
  expectWhole(story, trace, violation);
});
