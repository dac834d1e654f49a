/** The Multi-Paxos, connected as the guide of 0.10.0 taught. */
import type { Host, HostedNode } from 'schism';
import { MultiPaxos } from '../paxos/paxos.ts';
import type { Message } from '../paxos/types.ts';
import { storageOn, type Stored } from './storage.ts';

export { membershipChanges as searchRequests } from 'schism/engine';

export const defaultOptions = { bugs: [] };

export default function createNode(
  host: Host<Message<unknown>, Stored>,
): HostedNode<Message<unknown>> {
  let decisions: unknown[] = [];
  const paxos = new MultiPaxos({
    id: host.id,
    members: host.nodes,
    send: host.send,
    storage: storageOn(host.disk),
    apply: (command) => decisions.push(command),
    snapshots: {
      every: 3,
      take: () => JSON.stringify(decisions),
      restore: (state) => (decisions = JSON.parse(state)),
    },
    bugs: new Set(host.options['bugs']),
  });
  paxos.start();
  return {
    receive: (from, message) => paxos.receive(from, message),
    submit(command) {
      const { add, remove } = command;
      if (typeof add === 'string') return paxos.reconfigure([...new Set([...paxos.members, add])]);
      if (typeof remove === 'string') {
        return paxos.reconfigure(paxos.members.filter((id) => id !== remove));
      }
      return paxos.propose(command);
    },
    observe: () => ({
      decisions,
      role: paxos.isLeader ? 'leader' : 'follower',
      view: paxos['highest'][0],
      electorates: [paxos.members],
    }),
  };
}
