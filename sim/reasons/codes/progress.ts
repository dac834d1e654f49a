/** What became of a check of progress that did not decide, or that the test has not asked for. */
import type { Row } from '../row.ts';

export const progressRows = {
  'stall-excused': {
    message: [
      '{invariant} saw a stall, but this fault excuses it: {fault};',
      'end that fault earlier, to test whether the cluster recovers',
    ],
    grade: 'thin',
    isAboutStep: true,
  },
  'quorum-unstated': {
    message: [
      '{invariant} saw a stall in {runs} of the runs while some nodes stayed down, but the others',
      'may be no quorum, because they decide nothing in a new cluster either;',
      'return both `quorum` and `electorates: [voters]` from `observe`',
    ],
    grade: 'untested',
    isAboutStep: true,
  },
  'timeout-unstated': {
    message: [
      '{invariant} saw a stall in {runs} of the runs, but a long timeout might end it;',
      'return `electionTimeoutMs` from `observe`: the longest time that a node waits for another',
    ],
    grade: 'untested',
    isAboutStep: true,
  },
  'progress-check-cut': {
    meaning: [
      'a limit on events ended a check of progress before its deadline, as a stall that floods ' +
        'the network does',
      'look in its run for messages that answer each other without end; if the traffic is right, ' +
        'reduce it, or raise `max_events` if the message names it',
    ],
    grade: 'untested',
    isAboutStep: true,
  },
  'idle-member-stays-behind': {
    message: [
      'in {runs} of the runs, a member of the idle cluster did not learn what another had decided;',
      'name {invariant} under `invariants` to fail on this,',
      'or under `skip` if members may learn only with the next command',
    ],
    grade: 'note',
    isAboutStep: true,
  },
} as const satisfies Record<string, Row>;
