/** The bugs that earlier releases of range partitioning had, for the readers of their traces. */
import type { Correction } from '../../../sim/scenario/index.ts';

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
    bug: 'The check served-ranges-stay accused a range that became active again after a restart.',
  },
];
