/** A node's state in the terms that all protocols share. */
import type { LogView, NodeId, Observation } from '../../sim/engine/index.ts';
import { epochOf } from './ballot.ts';
import {
  eligibleOf,
  largerQuorum,
  latestConfiguration,
  openConfigurations,
} from './configuration.ts';
import { paperRules } from './rules.ts';
import type { MultiPaxosState } from './state.ts';

export function observe(state: MultiPaxosState): Observation {
  const { role, decided, applied, leaderId, options } = state;
  const electorates = openConfigurations(paperRules, state).map(({ acceptors }) => acceptors);
  const hasMajorities = options.prepareQuorum === null && options.acceptQuorum === null;
  const { acceptors } = latestConfiguration(state);
  const eligible = eligibleOf(options, acceptors);
  const observation = {
    role,
    epoch: epochOf(role === 'follower' ? state.seen : state.ballot, state.nodes.length),
    leads: role === 'leader',
    leader: leaderId,
    decided,
    applied,
    log: logOf(state),
    electorates,
  };
  // A search observes a node after every event, and a spread is slow even if it adds nothing.
  if (hasMajorities && eligible === acceptors) return observation;
  return {
    ...observation,
    ...(hasMajorities ? {} : { quorum: quorumOf(state, electorates) }),
    ...(eligible === acceptors ? {} : { eligible }),
  };
}

/** An observation has one quorum size, so it is the largest that any of the groups needs. */
function quorumOf(
  { options, nodes }: MultiPaxosState,
  electorates: readonly (readonly NodeId[])[],
): number {
  return Math.max(...electorates.map(({ length }) => largerQuorum(options, nodes, length)));
}

/**
 * A protocol-independent view of the log: chosen or accepted values up to the first gap. An entry's
 * term is the ballot under which its value was first proposed.
 */
function logOf({ chosen, accepted, decided, nodes }: MultiPaxosState): LogView {
  const valueIn = (slot: number) => (chosen.get(slot) ?? accepted.get(slot))?.value;
  let lastIndex = decided;
  while (valueIn(lastIndex + 1) !== undefined) lastIndex++;
  return {
    firstIndex: chosen.base + 1,
    lastIndex,
    termAt(index) {
      const value = index > lastIndex ? undefined : valueIn(index);
      const origin = index === chosen.base ? chosen.baseOrigin : value?.origin;
      return origin === undefined ? -1 : epochOf(origin, nodes.length);
    },
  };
}
