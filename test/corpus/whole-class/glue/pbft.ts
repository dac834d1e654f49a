/** The PBFT, connected as docs/your-paxos-or-pbft.md teaches. */
import type { Host, HostedNode } from 'schism';
import type { Signature } from 'schism/engine';
import { Pbft } from '../pbft/pbft.ts';

export { isMessage as isWellFormed } from '../pbft/parse.ts';
export const signsOnlyWithHost = true;

export default function createNode(host: Host): HostedNode {
  const { id, nodes, send, sign, disk } = host;
  const storage = { load: disk.read, save: disk.writeSync };
  const verify = (signer: string, value: unknown, signature: unknown) =>
    host.verify(signature as Signature, value) && (signature as Signature).signer === signer;
  const pbft = new Pbft({ id, replicas: nodes, send, storage, sign, verify });
  const quorum = Math.ceil((2 * nodes.length) / 3);
  pbft.start();
  return {
    receive: (from, message) => pbft.receive(from, message),
    submit: (command) => pbft.submit(JSON.stringify(command)),
    observe() {
      const { view, slots } = pbft.state;
      const decisions = new Map();
      const accepted = new Map();
      for (const { sequence, prepared, committed } of slots) {
        const vote = prepared?.prePrepare;
        if (vote) accepted.set(sequence, { ballot: vote.view, value: vote.request ?? 'no-op' });
        if (committed) decisions.set(sequence, committed.request ?? 'no-op');
      }
      const role = pbft.isPrimary ? 'primary' : 'backup';
      // The latest view that the replica has entered or requested.
      const promised = view;
      return { decisions, accepted, promised, view, role, quorum };
    },
  };
}
