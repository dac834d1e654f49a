/** A story that is not whole says what it omits. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { subject } from 'schism/property';
import { slow } from '../helpers/slow.ts';
import { played } from './played.ts';

const splitVotes = readFileSync('scenarios/raft/split-votes-for-ever.yaml', 'utf8');
const sevenNodes = splitVotes.replace('nodes: 3', 'nodes: 7');

/** n1 misses entries while it is cut off, and is then elected. */
const lostEntries = (fromMs: number) =>
  subject({
    protocol: 'raft',
    mutants: ['vote-skip-log-check'],
    cluster_config: { nodes: 3 },
    workload: { clients: 2 },
    duration: '10s',
    seed: 1,
    faults: [
      { at: `${fromMs}ms`, isolate: 'n1', for: '700ms' },
      { at: `${fromMs + 700}ms`, isolate: '{leader}', for: '1s' },
    ],
  });

const eventsIn = ({ story }: ReturnType<typeof played>) =>
  story.moments.flatMap(({ events = [] }) => events);

test('a hang shows its cycle once, and each event is in a line', () => {
  const run = played(subject(splitVotes));
  expect(run.story.moments.at(-2)?.details).toEqual([
    'the election timer of n1 n2 n3 fires: n1 becomes candidate in term 21; fails to win term ' +
      '20: it has votes only from n1 (61 times since 150 ms)',
    'n1 n2 n3 → n1 n2 n3 RequestVote term=20 last=0/0: n2 refuses n1 a vote in term 20: it has ' +
      'voted for n2 (120 times since 161 ms)',
    'n1 n2 n3 → n1 n2 n3 RequestVoteReply term=20 granted=false (120 times since 171 ms)',
    'meanwhile n1 rises from term 0 to term 21; n2 n3 rise from term 0 to term 20',
  ]);
  // The start, the cycle and the end, and for both kinds of `shows` a step with its notes.
  expect(run.story.moments).toHaveLength(3 + 3 + 2);
  expect(new Set(eventsIn(run)).size).toBe(run.trace.events.length);
  expect(run.text).not.toContain('…');
});

slow('the cycle of a long hang counts the events that are not recorded too', () => {
  const { text, trace } = played(subject(sevenNodes));
  expect(text).toContain(`the first 1000 events; the cycle counts all ${trace.events.length}`);
  expect(text).toContain('RequestVoteReply term=10 granted=false (840 times since 171 ms)');
  expect(text).not.toContain('not synced');
});

slow(
  'a hang with a fault after the recorded steps has an overview, with that fault and the cycle',
  () => {
    const late = sevenNodes.replace('100ms, heal: all', '2900ms, crash: n7');
    const { text } = played(subject(late));
    expect(text).toMatch(/2900 ms +n7 crashes/);
    expect(text).toContain('… an overview of');
    expect(text).toMatch(/RequestVote .*times since 3011 ms/);
  },
);

test('a selection has the facts and the faults, and counts its events', () => {
  const run = played(lostEntries(500));
  const counts = `${eventsIn(run).length} of ${run.trace.events.length} events`;
  expect(run.text).toContain(`… the lines above are a selection: ${counts}`);
  expect(run.text).toMatch(/n1 is cut off[^]*▶ .*n2 commits entry[^]*▶ .*n1 becomes leader/);
  expect(run.story.moments.length).toBeLessThanOrEqual(34);
});

slow('a longer run has an overview, with its facts below it', () => {
  const { text, trace } = played(lostEntries(2000));
  expect(text).toContain(`… an overview of ${trace.events.length} events, without their messages`);
  expect(text).toMatch(/\n {2}n2 commits entry \d+ of term 1 \(at \d+ ms\)\n/);
});
