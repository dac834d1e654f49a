/** Checks that were off, undecided, or blind because of a slip in the code around a class. */
import type { Row } from '../row.ts';

export const checkRows = {
  'checker-gave-up': {
    meaning: [
      'a checker could not decide the history of some runs, so a violation in those would have ' +
        'passed; the message has its reason',
      'if a value is written twice, avoid deletes and retries, or require `linearizable`; if the ' +
        'search reached a limit, use fewer clients or a shorter `duration`',
    ],
    grade: 'if-asked',
  },
  'fields-unfit': {
    message: [
      '{invariant} is off, because a field has another shape than it reads: {problem};',
      'correct the field, or list the check under `skip`',
    ],
    grade: 'note',
  },
  'check-cut-short': {
    message: [
      '`max_events` ended {runs} of the runs early, so they did not check {invariants};',
      'look for messages that answer each other without end, or raise `max_events`',
    ],
    grade: 'if-asked',
  },
  'added-phase-abandoned': {
    meaning: [
      'a phase that Schism adds to some runs met a limit or an error, and so has tested nothing; ' +
        'the rest of those runs counts',
      'if the message quotes your own invariant, let it skip the nodes that are down',
    ],
    grade: 'note',
  },
  'field-always-undefined': {
    message: [
      '`observe` names {fields}, but never had a value there, so no check has read one;',
      'correct what the field reads, or leave it out',
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'decisions-all-alike': {
    message: [
      'the nodes took different commands, but only ever decided {value}, so they could not',
      'disagree; let `decisions` show the decided commands',
    ],
    grade: 'untested',
  },
  'vote-for-null': {
    message: [
      'in {runs} of the runs, a node voted for null; a decision of null counts as none, so it',
      "agrees with any value; show a no-op as another value, such as 'no-op'",
    ],
    grade: 'thin',
  },
  'command-always-threw': {
    message: [
      'no {type} command succeeded, and `submit` threw {errors};',
      'such an error counts as a refusal, so correct its cause if it is a bug',
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
} as const satisfies Record<string, Row>;
