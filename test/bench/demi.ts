/**
 * The seven bugs of akka-raft that DEMi minimises (Scott et al., "Minimizing faulty executions of
 * distributed systems", NSDI 2016), with its figures, and where our mutants show them in long runs.
 */
import { raftMutants } from '../../protocols/raft/mutants/index.ts';

/** One of DEMi's bugs, the mutant that has it, and where there are long runs of it. */
export interface DemiBug {
  readonly bug: string;
  readonly mutant: string;
  readonly nodes: number;
  /** The weight of elections: many make a long run, few a long log. */
  readonly election: number;
  /**
   * No node leads for the first 1,000 events, because the bug vanishes once all logs have entries.
   */
  readonly isSlow?: boolean;
  /** The seeds at which the search for violating runs starts. */
  readonly starts: readonly number[];
  /** A short scripted run that shows the bug. */
  readonly script?: readonly string[];
  readonly demi: Readonly<Record<'found' | 'shrunk' | 'optimal' | 'replays' | 'seconds', number>>;
}

export const demiBugs: readonly DemiBug[] = [
  {
    bug: 'raft-45',
    mutant: 'dup-vote-count',
    nodes: 4,
    election: 0.3,
    starts: [2, 16, 85, 464, 524],
    demi: { found: 2160, shrunk: 23, optimal: 22, replays: 3448, seconds: 169.7 },
  },
  {
    bug: 'raft-46',
    mutant: 'stale-vote-reply',
    nodes: 4,
    election: 0.4,
    starts: [29, 121, 179, 190, 193],
    demi: { found: 1250, shrunk: 35, optimal: 23, replays: 4902, seconds: 281.7 },
  },
  {
    bug: 'raft-56',
    mutant: 'vote-cleared-same-term',
    nodes: 4,
    election: 0.7,
    starts: [3942, 4666, 7425, 9160, 9937],
    script: [
      'fire n1 election',
      'deliver n2<-n1 RequestVote',
      'deliver n3<-n1 RequestVote',
      'deliver n1<-n2 RequestVoteReply',
      'deliver n1<-n3 RequestVoteReply',
      'fire n4 election',
      'fire n1 heartbeat',
      'deliver n2<-n1 AppendEntries +0',
      'deliver n3<-n1 AppendEntries +0',
      'deliver n2<-n4 RequestVote',
      'deliver n3<-n4 RequestVote',
      'deliver n4<-n2 RequestVoteReply',
      'deliver n4<-n3 RequestVoteReply',
    ],
    demi: { found: 2380, shrunk: 82, optimal: 21, replays: 31673, seconds: 2131.9 },
  },
  {
    bug: 'raft-58a',
    mutant: 'leader-init-race',
    nodes: 5,
    election: 0.5,
    starts: [15, 22, 35, 78, 81],
    script: scriptOf('leader-init-race'),
    demi: { found: 2850, shrunk: 226, optimal: 51, replays: 835596, seconds: 43481.5 },
  },
  {
    bug: 'raft-58b',
    mutant: 'zero-indexed-log',
    nodes: 4,
    election: 0.7,
    isSlow: true,
    starts: [4, 9, 22, 32, 45],
    demi: { found: 1500, shrunk: 40, optimal: 28, replays: 2086, seconds: 68.8 },
  },
  {
    bug: 'raft-42',
    mutant: 'commit-mode-not-median',
    nodes: 4,
    election: 0.05,
    starts: [2, 5, 18, 20, 22],
    demi: { found: 1710, shrunk: 180, optimal: 39, replays: 177085, seconds: 10675.7 },
  },
  {
    bug: 'raft-66',
    mutant: 'truncate-on-stale-ae',
    nodes: 4,
    election: 0.05,
    starts: [83, 123, 144, 171, 400],
    demi: { found: 400, shrunk: 77, optimal: 29, replays: 10526, seconds: 348.3 },
  },
];

/** The textual steps of a mutant's script, if it has one. */
function scriptOf(id: string): readonly string[] {
  const steps = raftMutants.find((mutant) => mutant.id === id)?.script?.steps ?? [];
  return steps.filter((step) => typeof step === 'string');
}
