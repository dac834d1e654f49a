/** The early warnings for a user's Raft fail on proof, and only suspect what a right one may do. */
import { expect, test } from 'vitest';
import { hears, nodeIds, outcome, type Step } from './reports.ts';

const snapshot = { snapshot: { lastIncludedIndex: 2, lastIncludedTerm: 1 } };
const committed = 'b follower 1 1,1 2';
const followers = ['b follower 1', 'c follower 1'];
const commitsAlone = (...electorates: string[][]): Step[] => [
  ...followers,
  ['a leader 1', { electorates }],
  ['a leader 1 1 1', { electorates }],
];
const campaigns = ['b candidate 2', 'c candidate 2'];
const replicated = [...followers, 'b follower 1 1', 'a leader 1 1 1'];
const unreported: Step[] = [
  ...followers,
  'a leader 1 1',
  ['b follower 1', hears],
  'a leader 1 1 1',
];
const vote = (text: string, votedFor: unknown): Step => [text, { votedFor }];
const rivals = [vote('a candidate 2', 0), vote('b candidate 2', 1)];
const forA = vote('c follower 2', 0);
const forB = vote('c follower 2', 1);
const aWins = vote('a leader 2', 0);
const bWins = vote('b leader 2', 1);

// prettier-ignore
test.each<[string, string, ...Step[]]>([
  ['a cut log', 'raft/committed-entry-stays', committed, 'b follower 1 1 2'],
  ['a cut log and commit index', 'raft/committed-entry-stays', committed, 'b follower 1 1 1'],
  ['an overwritten entry', 'raft/committed-entry-stays', committed, 'b follower 2 1,2 2'],
  ['a refilled log', 'raft/committed-entry-stays', committed, 'b follower 1 - 2', committed],
  ['a late snapshot', 'entry-lost', committed, 'b follower 1 - 2', ['b follower 1 1 2', snapshot]],
  ['a restart within the process', 'entry-lost', committed, 'b follower 1 1 0'],
  ['all cut at a message', 'raft/committed-entry-stays',
    'a leader 1 1,1 2', committed, ['b follower 1', hears]],
  ['a restart at a message', 'entry-lost', 'a leader 1', committed, ['b follower 0', hears]],
  ['a snapshot in a message', 'entry-lost', 'a leader 1', committed,
    ['b follower 1 - 2', hears], ['b follower 1 1 2', snapshot]],
  ['compaction', 'nothing', committed, ['b follower 1 - 2', snapshot]],
  ['a lost unsynced tail', 'nothing', committed, 'b crashes', 'b follower 1 1 1'],
  ['an uncommitted conflict', 'nothing', 'b follower 1 1,1 1', 'b follower 2 1,2 2'],
  ['a commit index ahead of the log', 'nothing',
    ['b follower 2 1,1 2', { lastApplied: 1 }], 'b follower 2 1,2 2'],

  ['a lone commit', 'raft/commit-on-majority', ...commitsAlone(nodeIds), ...campaigns],
  ['half of a joint quorum', 'raft/commit-on-majority',
    ...commitsAlone(['a'], nodeIds), ...campaigns],
  ['unknown voters', 'commit-on-minority', ...commitsAlone(), ...campaigns],
  ['voters with other names', 'commit-on-minority', ...commitsAlone(['1', '2']), ...campaigns],
  ['a late follower', 'commit-on-minority',
    ...commitsAlone(nodeIds), ...followers, 'c candidate 2', 'b candidate 2 1'],
  ['a reply just before its report', 'nothing', ...unreported, 'b follower 1 1'],
  ['a refusal that was counted', 'commit-on-minority', ...unreported, 'b follower 1'],
  ['learners', 'nothing', ...commitsAlone(['a']), ...campaigns],
  ['servers that wait to join', 'nothing', 'b follower 0', 'c follower 0', 'a leader 1 1 1'],
  ['a commit by the previous voters', 'nothing', ...followers,
    ['a leader 1', { electorates: [['a']] }], ['a leader 1 1,1 1', { electorates: [nodeIds] }],
    ...campaigns],
  ['a majority', 'nothing', ...replicated],
  ['a needed copy is cut', 'entry-lost', ...replicated, 'b follower 1'],
  ['a needed copy is not stored', 'entry-lost', ...replicated, 'b crashes', 'b follower 0'],

  ['two votes', 'raft/one-vote-per-term', ...rivals, forA, forB, aWins],
  ['a cleared vote', 'raft/one-vote-per-term',
    ...rivals, forA, aWins, vote('c follower 2', -1), forB],
  ['a vote for the known leader', 'nothing', ...rivals, forA, bWins, forB],
  ['a vote for a late leader', 'vote-changed', ...rivals, forA, forB, bWins],
  ['a lost unsynced vote', 'vote-changed',
    ...rivals, forA, 'c crashes', 'c follower 2', forB, aWins],
  ['a stored vote', 'nothing', ...rivals, forA, 'c crashes', forA, aWins],
  ['a vote left from the last term', 'nothing',
    vote('c follower 1', 0), ...rivals, forA, forB, aWins],
  ['a word for no vote', 'nothing', ...rivals, vote('c follower 2', 'none'), forB, aWins],
  ['a pre-vote for itself', 'vote-changed', ...rivals, forA, aWins, vote('c candidate 2', 2)],
])('%s: %s', (_what, expected, ...steps) => expect(outcome(steps)).toBe(expected));

test('states that cannot be late need no further proof', () => {
  expect(outcome(commitsAlone(nodeIds), true)).toBe('raft/commit-on-majority');
  expect(outcome([...rivals, forA, forB], true)).toBe('raft/one-vote-per-term');
  expect(outcome([...rivals, forA, bWins, forB], true)).toBe('nothing');
});

test('an early warning is off with the property that it protects', () => {
  const steps = [committed, 'b follower 1 1 2'];
  expect(outcome(steps, false, 'raft/leader-completeness')).toBe('nothing');
});
