/** Connects the HotStuff to Schism. */
import type { Host, HostedNode } from 'schism';
import type { Signature } from 'schism/engine';
import { HotStuff, type Statement } from './hotstuff.ts';

export const signsOnlyWithHost = true;

export default function createNode(host: Host): HostedNode {
  const { id, nodes, send, disk } = host;
  const storage = { load: disk.read, save: disk.writeSync };
  const verify = (signature: unknown, value: unknown) => host.verify(signature as Signature, value);
  const votes: object[] = [];
  function sign(statement: Statement) {
    if (statement.type === 'vote') votes.push({ view: statement.view, value: statement.block });
    return host.sign(statement);
  }
  const replica = new HotStuff({ id, replicas: nodes, send, storage, sign, verify });
  replica.start();
  return {
    receive: (from, message) => replica.receive(from, message),
    submit: (command) => replica.submit(JSON.stringify(command)),
    observe() {
      const { blocks, committed, locked, view } = replica.state;
      return {
        decisions: replica.branchTo(committed),
        view,
        role: replica.leaderOf(view) === id ? 'primary' : 'backup',
        quorum: replica.quorum,
        votes,
        lock: { view: replica.block(locked).view, value: locked },
        parents: new Map([...blocks].map(([name, block]) => [name, block.parent])),
      };
    },
  };
}
