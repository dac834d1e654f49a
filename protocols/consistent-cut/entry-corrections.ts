/** The bugs that earlier releases had. */
import type { Correction } from '../../sim/scenario/index.ts';

export const corrections: readonly Correction[] = [
  {
    until: '0.12.0',
    bug: "The next snapshot's marker replaced a node's incomplete part of a snapshot.",
    mutant: 'cut-abandons-part',
    affects: (_written, { nodes }) => nodes >= 3,
  },
  {
    until: '0.12.0',
    bug: 'A crash while a node recorded its state left some of its channels without a marker.',
    mutant: 'cut-markers-stored-singly',
    affects: (_written, { nodes, syncMs }) => nodes >= 3 && syncMs > 0,
  },
  {
    until: '0.12.0',
    bug: 'consistent-cut/total skipped a snapshot if the next had begun before it was complete.',
    affects: (_written, { nodes }) => nodes >= 2,
  },
];
