/** The bugs that earlier releases of these protocols had, for the readers of their traces. */
import type { Correction } from '../../sim/scenario/index.ts';
import { READER_REFUSES } from './commit/mutants.ts';

const until = '0.12.0';
const ACTIVE_IN_BACKOFF =
  'During a backoff, the coordinator reported its aborted attempt as active.';
const readerRefuses: Correction = {
  until,
  bug: 'A read-only shard aborted an attempt after its yes vote, if Prepare was resent.',
  mutant: READER_REFUSES,
};

export const twoPhaseCorrections: readonly Correction[] = [
  { until, bug: ACTIVE_IN_BACKOFF, mutant: '2pc-active-in-backoff' },
  readerRefuses,
];

export const threePhaseCorrections: readonly Correction[] = [
  { until, bug: ACTIVE_IN_BACKOFF, mutant: '3pc-active-in-backoff' },
  readerRefuses,
  {
    until,
    bug: 'A participant took a peer for failed after one silent tick.',
    mutant: '3pc-peer-forgotten',
  },
  {
    until,
    bug: 'The pre-commit of a restarted participant made others commit an aborted transaction.',
    mutant: '3pc-trusts-restarted',
  },
  {
    until,
    bug: 'A coordinator voted for an attempt that its own shard had just aborted.',
    mutant: '3pc-votes-for-own-lost-work',
  },
];

export const replicatedCorrections: readonly Correction[] = [
  {
    until,
    bug: 'A coordinator took the effect of its own repeated swap for that of a rival.',
    mutant: 'txn-own-commit-undone',
  },
  {
    until,
    bug: "Of several requests to a group, only the first followed the hint to the group's leader.",
    mutant: 'txn-one-redirect',
  },
  {
    until,
    bug: 'After an answer without a hint, a coordinator skipped a member of the group.',
    mutant: 'txn-leader-skipped',
  },
  {
    until,
    bug: 'A late copy of a vote locked a row again, if its earlier value had come back.',
    mutant: 'txn-late-vote-applied-again',
  },
  {
    until,
    bug: "A slash in a group's name stopped its timers.",
    affects: (written) => Object.keys(groupsIn(written)).some((name) => /[%/]/.test(name)),
  },
  {
    until,
    bug: 'A node that was listed twice in a group counted twice.',
    affects: (written) =>
      Object.values(groupsIn(written)).some((members) => new Set(members).size < members.length),
  },
];

export const percolatorCorrections: readonly Correction[] = [
  {
    until,
    bug: "After a crash, a coordinator asked for a transaction's fate at the primary of the next.",
    mutant: 'percolator-asks-wrong-primary',
  },
  {
    until,
    bug: 'A lock did not expire until a clock that was set back had caught up with it.',
    mutant: 'percolator-lock-from-future',
  },
];

export const sagaCorrections: readonly Correction[] = [
  {
    until,
    bug: 'A compensation ignored the later writes of its key.',
    mutant: 'saga-restores-undone-write',
  },
  {
    until,
    bug: 'A write of null was not compensated after an append to its key.',
    mutant: 'saga-cleared-list-lost',
  },
];

function groupsIn(written: Readonly<Record<string, unknown>>): Record<string, readonly string[]> {
  return (written['groups'] ?? {}) as Record<string, readonly string[]>;
}
