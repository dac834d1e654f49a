/** The bugs that earlier releases of range partitioning had, for the readers of their traces. */
import type { Correction } from '../../../sim/scenario/index.ts';

/** Earlier releases were slower in this way. That does no harm, so it is not among the mutants. */
export const ONE_REDIRECT = 'ranges-one-redirect';

/** Earlier releases flooded the network in this way. No invariant counts messages. */
export const FORWARDS_MULTIPLY = 'ranges-forwards-multiply';

export const rangeCorrections: readonly Correction[] = [
  {
    until: '0.12.0',
    bug: 'A late answer of the directory made a node discard a range that it had confirmed.',
    mutant: 'late-routes-discard-range',
  },
  {
    until: '0.12.0',
    bug: 'The holder of an incoming range added a request to the directory at every tick.',
    mutant: 'directory-requests-pile-up',
  },
  {
    until: '0.12.0',
    bug: 'A scan omitted or repeated keys if ranges merged or split meanwhile.',
    mutant: 'scan-trusts-new-routes',
  },
  {
    until: '0.12.0',
    bug: 'A split kept an old copy with the same first key, and a move could then lose the range.',
    mutant: 'split-keeps-old-copy',
  },
  {
    until: '0.12.0',
    bug: 'After a member of the directory that knew no leader, a node skipped the next member.',
    mutant: 'directory-leader-skipped',
  },
  {
    until: '0.12.0',
    bug: 'Of several requests to the directory, only the first followed the hint to its leader.',
    mutant: ONE_REDIRECT,
  },
  {
    until: '0.12.0',
    bug: 'A router resent all its requests at every answer of the directory, even without news.',
    mutant: FORWARDS_MULTIPLY,
  },
  {
    until: '0.12.0',
    bug: 'A node ignored a request to change a range if it also had an old copy of the key.',
  },
  {
    until: '0.12.0',
    bug: 'A scan whose bounds reached no range timed out.',
  },
  {
    until: '0.12.0',
    bug: 'The load of a key such as constructor was miscounted.',
  },
  {
    until: '0.12.0',
    bug: 'The check served-ranges-stay accused a range that became active again after a restart.',
  },
];
