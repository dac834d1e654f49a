/** Connects the Paxos. The options choose its traits, its storage and how it is observed. */
import type { HostedNode, SimulatedHost } from 'schism';
import { Paxos, ROUND, type Message, type Saved } from './paxos.ts';

type Host = SimulatedHost<Message, Saved>;

export const defaultOptions = {
  traits: [],
  quorums: null,
  storage: 'sync',
  hasMutex: false,
  hasPairs: false,
  showsCompacted: true,
};

export default async function createNode(host: Host): Promise<HostedNode<Message>> {
  const { traits, quorums, hasMutex, hasPairs, showsCompacted } = host.options;
  const saved = await host.disk.readAsync();
  const save = saverOf(host);
  let lastSave: void | Promise<void>;
  let turn = Promise.resolve();
  const storage = { load: () => saved, save: (state: Saved) => (lastSave = save(state)) };
  const { id, nodes: members, send } = host;
  const paxos = new Paxos({ id, members, send, storage, quorums, traits });
  const shown = (ballot: number): unknown =>
    hasPairs ? { nodeId: ballot % ROUND, round: Math.floor(ballot / ROUND) } : ballot;
  return {
    receive(from, message) {
      if (hasMutex) turn = turn.then(() => paxos.receive(from, message)).then(() => lastSave);
      else paxos.receive(from, message);
    },
    submit: (command) => paxos.propose(JSON.stringify(command)),
    observe() {
      const { chosen, promised, promises, accepted, compacted } = paxos.state;
      return {
        decisions: chosen,
        promised: traits.includes('promises-per-slot') ? mapped(promises, shown) : shown(promised),
        accepted: mapped(accepted, ({ ballot, value }) => ({ ballot: shown(ballot), value })),
        ...(showsCompacted && { compacted }),
        prepareQuorum: paxos.quorums.prepare,
        acceptQuorum: paxos.quorums.accept,
        role: paxos.isLeader ? 'leader' : 'follower',
        view: paxos.round,
      };
    },
  };
}

function saverOf({ disk, options }: Host): (state: Saved) => void | Promise<void> {
  if (options['storage'] === 'sync') return disk.writeSync;
  if (options['storage'] === 'async') return disk.write;
  let batch: Promise<void> | null = null;
  return (state) =>
    (batch ??= new Promise((resolve) => {
      setTimeout(() => {
        batch = null;
        resolve(disk.write(state));
      }, 5);
    }));
}

function mapped<Item>(table: Record<number, Item>, change: (item: Item) => unknown): object {
  return Object.fromEntries(Object.entries(table).map(([slot, item]) => [slot, change(item)]));
}
