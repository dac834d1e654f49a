/** A leader without its votes, and a commit of an earlier term: wrong steps and safe variants. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { schedules, subject } from 'schism/property';
import { paperRules, raft } from 'schism/protocols/raft';
import { raftMutants } from '../../../protocols/raft/mutants/index.ts';
import { runText } from '../../helpers/scenario-run.ts';
import { slow } from '../../helpers/slow.ts';
import { hears, nodeIds, outcome, type Step } from './reports.ts';
import { onlyListed } from '../../helpers/only-listed.ts';

const VOTES = 'raft/leader-has-votes';
const OWN_TERM = 'raft/commit-in-own-term';

/** Gives each report the voters and, unless it has one, no vote. */
function judged(steps: readonly Step[], isCurrent: boolean, fields: object = {}): string {
  const whole = [...nodeIds.map((name) => `${name} follower 0`), ...steps].map((step): Step => {
    const [text, own] = typeof step === 'string' ? [step] : step;
    return [text, { votedFor: null, electorates: [nodeIds], ...own, ...fields }];
  });
  return outcome(whole, isCurrent, 'raft/one-vote-per-term');
}

const forA = (text: string): Step => [text, { votedFor: 'a' }];
const elected = [forA('a candidate 1'), forA('b follower 1'), forA('a leader 1')];
const forgotten = [...elected, 'b crashes', 'b follower 1'];
const votesAgain: Step[] = [...forgotten, ['b follower 1', { votedFor: 'c' }]];
const staleVote = [...elected.slice(0, 2), forA('a candidate 2'), forA('a leader 2')];
const follows = (name: string): Step => [`${name} follower 1 1 1`, hears];
const bothRestart = [...forgotten, forA('c follower 1'), 'c crashes', 'c follower 1'];

const inherits = ['b follower 1', 'c follower 1', 'b follower 3', 'a leader 3 1'];
const counted = [...inherits, 'b follower 3 1', 'a leader 3 1 1'];

// prettier-ignore
test.each<[string, string, ...Step[]]>([
  ['a stored vote', 'nothing', ...elected, 'b crashes', forA('b follower 1')],
  ['a wiped disk', 'nothing', ...elected, 'b is-wiped', 'b follower 0',
    ['b candidate 1', { votedFor: 'b' }]],
  ['a vote that was never sent', 'nothing',
    ...elected, forA('c follower 1'), 'c crashes', 'c follower 1'],
  ['a term that is skipped after a restart', 'nothing', ...elected, 'b crashes', 'b follower 2'],
  ['a vote for itself after a restart', 'nothing',
    ...elected, 'b crashes', ['b follower 1', { votedFor: 'b' }]],
  ['a server that recovers first', 'nothing', ...elected, 'b crashes', 'b recovering 1'],
  ['a state that is loaded in parts', 'nothing',
    ...elected, 'b crashes', 'b follower 0', 'b follower 1', forA('b follower 1')],
  ['a vote that a running server clears', 'nothing',
    ...elected, 'b follower 1', 'c crashes', 'c follower 1'],
  ['an appointed leader', 'nothing', forA('a leader 1')],
  ['a server that may abstain after a restart', 'votes-missing', ...forgotten],
  ['a lost vote that is given again', VOTES, ...votesAgain],
  ['a lost term', VOTES, ...elected, 'b crashes', 'b follower 0',
    ['b candidate 1', { votedFor: 'b' }]],
  ['a vote of an earlier term', VOTES, ...staleVote],

  ['an old entry on all servers', 'nothing',
    ...inherits, 'b follower 3 1', 'c follower 3 1', 'a leader 3 1 1'],
  ['the same, while one loads its log', 'nothing',
    ...inherits, 'b follower 3 1', 'c follower 3 1', 'c crashes', 'c follower 0', 'a leader 3 1 1'],
  ['a step towards an entry of its own', 'nothing',
    ...inherits, 'b follower 3 1,3', 'a leader 3 1,3 1'],
  ['an entry that was committed before', 'nothing',
    'b follower 1 1 1', 'a leader 3 1', 'a leader 3 1 1'],
  ['Figure 8', OWN_TERM, ...counted],
])('%s: %s', (_what, expected, ...steps) => expect(judged(steps, true)).toBe(expected));

// prettier-ignore
test.each<[string, string, ...Step[]]>([
  ['a vote', 'nothing', ...staleVote, forA('b follower 2')],
  ['a vote after a restart', 'nothing', ...bothRestart],
  ['two voters that follow without a vote', 'votes-missing',
    ...bothRestart, follows('b'), follows('c')],
  ['two rivals in its term', VOTES, ...staleVote,
    ['b candidate 2', { votedFor: 'b' }], ['c candidate 2', { votedFor: 'c' }]],
  ['the last copy', 'nothing', ...counted, 'c follower 3 1'],
  ['the commit of an earlier leader', 'old-term-committed',
    'b follower 1 1', 'c follower 1', 'a leader 3 1', 'a leader 3 1 1', 'c follower 3'],
  ['Figure 8', OWN_TERM, ...counted, 'c follower 3'],
])('late reports of %s: %s', (_what, expected, ...steps) => {
  expect(judged(steps, false)).toBe(expected);
});

test.each([
  ['votes-missing', votesAgain],
  ['old-term-committed', counted],
])('%s is only a warning without the voters, and none with another quorum', (warning, steps) => {
  expect(judged(steps, true, { electorates: undefined })).toBe(warning);
  expect(judged(steps, true, { quorum: 1 })).toBe('nothing');
});

test('the vote of an arbiter counts', () => {
  expect(judged(elected, true, { electorates: [['a', 'c']] })).toBe('nothing');
});

describe('the built-in Raft', () => {
  function violatedBy(id: string, more: object = {}): string | undefined {
    const { nodes, options, steps } = raftMutants.find((one) => one.id === id)?.script ?? {};
    const scenario = {
      name: id,
      protocol: 'raft',
      cluster_config: { nodes },
      options,
      disk: { sync_ms: 0 },
      mutants: [id],
      invariants: [VOTES, OWN_TERM],
      schedule: steps,
      after_schedule: 'stop',
    };
    return runText(JSON.stringify(onlyListed({ ...scenario, ...more })), '1').violation?.invariant;
  }

  test.each([
    ['vote-not-persisted', VOTES],
    ['term-not-persisted', VOTES],
    ['stale-vote-reply', VOTES],
    ['commit-old-term', OWN_TERM],
  ])('with %s violates %s', (id, invariant) => expect(violatedBy(id)).toBe(invariant));

  test.each([
    ['crash', 'warning/raft-votes-missing'],
    ['wipe', undefined],
  ])('that loses a vote in a %s, and gives no second one, has the warning %s', (fault, warning) => {
    const election = [
      'fire n1 election',
      'deliver n2<-n1 RequestVote',
      'deliver n1<-n2 RequestVoteReply',
    ];
    const schedule = [...election, `${fault} n2`, 'restart n2'];
    expect(violatedBy('vote-not-persisted', { schedule })).toBeUndefined();
    const stopping = { schedule, stop_at_warning: 'raft-votes-missing' };
    expect(violatedBy('vote-not-persisted', stopping)).toBe(warning);
  });

  test.each([
    [{ problem: 'lying-fsync' }, undefined],
    [{ problem: 'slow', by: '1ms' }, VOTES],
  ])('that votes twice after the disk fault %j violates %s', (fault, invariant) => {
    const { steps = [] } = raftMutants.find(({ id }) => id === 'vote-not-persisted')?.script ?? {};
    const disk = { nodes: ['n2'], ...fault };
    const schedule = steps.flatMap((step) => (step === 'crash n2' ? [{ disk }, step] : [step]));
    expect(violatedBy('vote-not-persisted', { schedule })).toBe(invariant);
  });

  slow('passes if n1 alone is its quorum (seed 1)', () => {
    const protocol = raft({ ...paperRules, majorities: () => [['n1']] });
    const scenario = {
      protocol: './raft.ts',
      cluster_config: { nodes: 3 },
      invariants: [VOTES, OWN_TERM],
      // It needs n1, so a majority of the nodes is not enough for progress.
      skip: ['raft/liveness', 'liveness/core-makes-progress'],
    };
    const runs = schedules(subject(scenario, { protocol }));
    fc.assert(
      fc.property(runs, (run) => run.holds()),
      { seed: 1, numRuns: 20 },
    );
  });
});
