/** The bugs that earlier releases of chain replication had, for the readers of their traces. */
import type { Correction } from '../../sim/scenario/index.ts';

export const chainCorrections: readonly Correction[] = [
  {
    until: '0.12.0',
    bug: 'A server rejoined the chain only in a moment without updates, so never under load.',
    mutant: 'chain-join-awaits-quiet',
    affects: (_written, { nodes }) => nodes > 2,
  },
];
