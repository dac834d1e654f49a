/** Each change of acceptors builds on the one before it: Paxos Made Simple §3, end. */
import { nodeIdOf } from '../../../invariants/index.ts';
import { describeValue } from './cluster.ts';
import { paxosInvariant, type Checker } from './watch.ts';

export const changeKept = paxosInvariant(
  {
    id: 'multi-paxos/change-kept',
    title: 'a change adds and removes only the acceptors that it names',
    source: 'Paxos Made Simple, §3, end: the set of servers is part of the state',
    isOnDemand: true,
  },
  () => changeChecker,
);

const changeChecker: Checker = {
  onProgress({ world, node, ledger: { undoing } }) {
    if (undoing === null) return null;
    const { slot, choice, before } = undoing;
    const { request, acceptors = [] } = choice.value;
    const name = nodeIdOf(world, node);
    const asked = describeValue({ origin: choice.value.origin, request });
    return {
      message: `the change of acceptors in slot ${slot} undoes an earlier one`,
      facts: [
        { text: `the earlier change made ${before.join(' ')} the acceptors` },
        {
          text: `${asked} was chosen in slot ${slot}`,
          node: nodeIdOf(world, choice.node),
          event: choice.event,
        },
        {
          text: `${name} makes ${acceptors.join(' ')} the acceptors`,
          node: name,
          event: world.eventIndex,
        },
      ],
    };
  },
  fork: () => changeChecker,
};
