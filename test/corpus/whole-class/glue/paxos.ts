/** The Multi-Paxos, connected as docs/your-paxos-or-pbft.md teaches. */
import type { Host, HostedNode } from 'schism';
import { MultiPaxos } from '../paxos/paxos.ts';
import type { Message } from '../paxos/types.ts';
import { storageOn, type Stored } from './storage.ts';

export { membershipChanges as searchRequests } from 'schism/engine';

export const defaultOptions = { bugs: [] };

export default function createNode(
  host: Host<Message<unknown>, Stored>,
): HostedNode<Message<unknown>> {
  let decisions: Record<number, unknown> = {};
  /** `apply` gets neither no-ops nor changes of members. */
  function everySlot(): object {
    const learner = paxos['learner'];
    for (const [slot, value] of learner['chosen']) {
      if (slot > learner.applied) continue;
      decisions[slot] ??= value.kind === 'members' ? value : { kind: 'noop' };
    }
    return decisions;
  }
  const paxos: MultiPaxos<unknown> = new MultiPaxos({
    id: host.id,
    members: host.nodes,
    send: host.send,
    storage: storageOn(host.disk),
    apply: (command, slot) => (decisions[slot] = { kind: 'command', command }),
    snapshots: {
      every: 3,
      take: () => JSON.stringify(everySlot()),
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
      decisions: everySlot(),
      promised: paxos['acceptor'].promise,
      accepted: Object.fromEntries(paxos['acceptor'].votes.map((vote) => [vote.slot, vote])),
      compacted: paxos['learner'].snapshot.slot,
      role: paxos.isLeader ? 'leader' : 'follower',
      view: paxos['highest'][0],
      electorates: [paxos.members],
    }),
  };
}
