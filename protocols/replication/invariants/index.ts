/** The primary-backup invariants. Client-visible checks are in `invariants/history`. */
import type { Invariant } from '../../../sim/engine/index.ts';
import { acknowledgedSurvives } from '../../../invariants/index.ts';
import { stateOf } from './cluster.ts';
import { countedIsStored } from './counted-is-stored.ts';
import { onePrimary } from './one-primary.ts';
import { boundedResends } from './resends.ts';
import { sameLog } from './same-log.ts';
import { visibleIsStored } from './visible-is-stored.ts';

const survives = acknowledgedSurvives(
  {
    id: 'replication/acknowledged-survives',
    title: 'every write that a primary acknowledged is in the logs of all later primaries',
    source: 'Budhiraja et al. 1993, Pb4 (a recovery point objective of 0)',
  },
  {
    role: 'primary',
    replica(world, node) {
      const state = stateOf(world, node);
      if (state?.role !== 'primary') return null;
      const { epoch, committed, log } = state;
      return { epoch, acknowledged: committed, answers: true, log };
    },
  },
);

/** In checking order. The first violation ends the run. */
export const replicationInvariants: readonly Invariant[] = [
  onePrimary,
  visibleIsStored,
  survives,
  sameLog,
  countedIsStored,
  boundedResends,
];
