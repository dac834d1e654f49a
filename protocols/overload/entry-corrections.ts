/** The bugs that earlier releases had. */
import type { Correction } from '../../sim/scenario/index.ts';

export const corrections: readonly Correction[] = [
  {
    until: '0.12.0',
    bug: 'The server ignored the time that requests and answers spend in the network.',
    mutant: 'overload-forgets-network',
  },
  {
    until: '0.12.0',
    bug: 'overload/liveness held although the answers reached their clients too late.',
  },
];
