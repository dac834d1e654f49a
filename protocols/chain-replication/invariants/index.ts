/** The invariants of chain replication. Client-visible checks are in `invariants/history`. */
import type { Invariant } from '../../../sim/engine/index.ts';
import { acknowledgedSurvives } from '../../../invariants/index.ts';
import { boundedResends } from './resends.ts';
import { stateOf, tailOf } from './servers.ts';
import { updatePropagation } from './update-propagation.ts';

const survives = acknowledgedSurvives(
  {
    id: 'chain-replication/acknowledged-survives',
    title: 'the tail has every update that any server ever counted as acknowledged',
    source: 'van Renesse and Schneider 2004, §2 and §3.3',
  },
  {
    role: 'tail',
    replica(world, node) {
      const state = stateOf(world, node);
      if (state === null || state.configuration.chain.length === 0) return null;
      const { configuration, stable, log, handingOver, self } = state;
      const answers = tailOf(configuration) === self && !handingOver;
      return { epoch: configuration.epoch, acknowledged: stable, answers, log };
    },
  },
);

/** In checking order. The first violation ends the run. */
export const chainInvariants: readonly Invariant[] = [updatePropagation, survives, boundedResends];
