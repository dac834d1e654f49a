/** The bugs that earlier releases had. */
import type { Correction } from '../../sim/scenario/index.ts';

export const corrections: readonly Correction[] = [
  {
    until: '0.12.0',
    bug: 'A client recorded the pieces of a sequence as a list, where its history needs a text.',
    affects: ({ type }) => type === 'sequence',
  },
];
