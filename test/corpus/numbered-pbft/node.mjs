/** The PBFT, connected as docs/your-paxos-or-pbft.md teaches. The class numbers its nodes. */
import { Pbft } from './pbft.mjs';

export const signsOnlyWithHost = true;

export default function createNode(host) {
  const { nodes, sign, disk } = host;
  const storage = { load: disk.read, save: disk.writeSync };
  const send = (to, message) => host.send(nodes[to], message);
  const verify = (signer, value, signature) =>
    host.verify(signature, value) && signature.signer === nodes[signer];
  const pbft = new Pbft({
    id: nodes.indexOf(host.id),
    n: nodes.length,
    send,
    storage,
    sign,
    verify,
  });
  const quorum = Math.ceil((2 * nodes.length) / 3);
  pbft.start();
  return {
    receive: (from, message) => pbft.receive(message),
    submit: (command) => pbft.submit(JSON.stringify(command)),
    observe() {
      const { view, slots, decided, stable } = pbft.state;
      const decisions = new Map();
      const accepted = new Map();
      for (const { sequence, prepared } of slots) {
        const vote = prepared?.prePrepare;
        if (vote) accepted.set(sequence, { ballot: vote.view, value: vote.request ?? 'no-op' });
      }
      for (const [sequence, request] of Object.entries(decided))
        decisions.set(Number(sequence), request ?? 'no-op');
      const role = pbft.isPrimary ? 'primary' : 'backup';
      return {
        decisions,
        accepted,
        promised: view,
        compacted: stable.sequence,
        view,
        role,
        quorum,
      };
    },
  };
}
