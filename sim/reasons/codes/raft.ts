/** The codes about a Raft that reports its state, and about variants of Raft and PBFT. */
import { LONGER_RUN } from '../remedies.ts';
import type { Conditional, Row } from '../row.ts';

const COMMANDS = {
  text: 'add a client that sends commands',
  without: ['clients', 'requests'],
} as const satisfies Conditional;

export const raftRows = {
  'raft-other-shape': {
    message: ["Raft's invariants are off, because an observation does not fit them:", '{problem}'],
    grade: 'thin',
    isAboutStep: true,
  },
  'raft-term-lost': {
    message: [
      'a server came back with a lower term than it had reported;',
      'store the term and the vote before reporting or sending them, and load them at the start',
    ],
    grade: 'note',
    isAboutStep: true,
  },
  'raft-commit-on-minority': {
    message: [
      'a leader committed an entry that most servers had not reported;',
      'unless they report late or do not vote, check matchIndex and the commit rule',
    ],
    grade: 'note',
    isAboutStep: true,
  },
  'raft-entry-lost': {
    message: [
      'a server lost a committed entry that it had reported;',
      'unless a report was late, store entries before acknowledging them,',
      'and cut the log only at a conflict',
    ],
    grade: 'note',
    isAboutStep: true,
  },
  'raft-vote-changed': {
    message: [
      'a server reported a vote, and later another or none in the same term;',
      'store the vote before reporting or sending it, and clear it only when the term rises',
    ],
    grade: 'note',
    isAboutStep: true,
  },
  'link-overloaded': {
    message: [
      'a follower falls further and further behind, because its window is too small for its link;',
      'raise `max_inflight` or `max_entries`, or lower the load',
    ],
    grade: 'note',
    isAboutStep: true,
  },
  'raft-votes-missing': {
    message: [
      'no majority of the voters held a vote for the leader',
      '(all servers are voters, unless `electorates` lists them);',
      'store each vote, and count it only in its term',
    ],
    grade: 'note',
    isAboutStep: true,
  },
  'raft-old-term-committed': {
    message: [
      'a leader committed up to an entry of an earlier term;',
      'unless a report was late, count copies only for entries of the current term',
    ],
    grade: 'note',
    isAboutStep: true,
  },
  'raft-step-unexplained': {
    message: [
      'a step breaks {invariants}, unless your Raft has other voters or quorums than a majority of',
      'all nodes; observe `electorates` or `quorum` if it has, or list the check under `skip`',
    ],
    grade: 'untested',
  },
  'counted-not-stored': {
    message: [
      'a node counted a vote or pre-prepare that its sender had not stored;',
      'call effects.persist() before sending it, unless a restarted node cannot send another',
    ],
    grade: 'note',
    isAboutStep: true,
  },
  'raft-no-server': {
    message: [
      'no run tested {invariants}:',
      'no node called observe({ role, term, commitIndex, log })',
    ],
    grade: 'if-asked',
  },
  'raft-no-leader': {
    message: ["no run tested {invariants}: no node observed the role 'leader'"],
    remedies: [LONGER_RUN, 'fix the election'],
    grade: 'if-asked',
    mayBeBadLuck: true,
    needsLog: true,
    variesByRun: true,
  },
  'raft-no-entry': {
    message: ['no run tested {invariants}: no log had an entry'],
    remedies: [COMMANDS, 'check that the leader appends the commands that it gets'],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'raft-only-elects': {
    message: [
      'the servers elect leaders, but no log had an entry, so no run tested {invariants};',
      'if they should replicate, check that the leader gets commands and appends them',
    ],
    grade: 'thin',
  },
  'raft-no-commit': {
    message: ['no run tested {invariants}: no commitIndex rose above 0'],
    remedies: [COMMANDS, 'fix the commit rule'],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'raft-liveness-untested': {
    message: [
      'no run tested raft/liveness: it needs a running majority, and 10 election timeouts without',
      'faults; their length is `electionTimeoutMs`, if a server observes that',
    ],
    remedies: [LONGER_RUN],
    grade: 'untested',
    mayBeBadLuck: true,
    variesByRun: true,
  },
} as const satisfies Record<string, Row>;
