/** The PBFT, connected as docs/your-paxos-or-pbft.md teaches. */
import { hashOf } from './checks.mjs';
import { Pbft } from './pbft.mjs';

const VALIDATION_MS = 5;

export const defaultOptions = { bugs: [] };
export const signsOnlyWithHost = true;

/** No parser is in front of the class, so it must cope with any message. */
export const isWellFormed = () => true;

/** The block that a replica holds counts, whatever hash its header claims. */
const valueOf = ({ header, block }) => (block === undefined ? header.hash : hashOf(block));

export default function createNode(host) {
  const { id, nodes, send, sign, disk, options } = host;
  const pbft = new Pbft({
    id,
    members: nodes,
    send,
    storage: { load: disk.read, save: disk.writeSync },
    sign,
    verify: (signer, value, signature) =>
      host.verify(signature, value) && signature.signer === signer,
    validate: () => new Promise((resolve) => setTimeout(() => resolve(true), VALIDATION_MS)),
    bugs: options.bugs,
  });
  pbft.start();
  return {
    receive: (from, message) => pbft.receive(from, message),
    submit: (command) => pbft.submit(JSON.stringify(command)),
    observe() {
      const { chain, round } = pbft.state;
      const decisions = {};
      const accepted = {};
      const promised = {};
      for (const [i, { decision }] of chain.entries()) decisions[i + 1] = valueOf(decision);
      for (const [i, { view, prepared }] of [...chain.map((one) => one.round), round].entries()) {
        const vote = prepared?.proof.header;
        promised[i + 1] = view;
        if (!vote) continue;
        const value = valueOf({ header: vote, block: prepared.block });
        accepted[i + 1] = { ballot: vote.view, value };
      }
      const role = pbft.isLeader ? 'primary' : 'backup';
      return { decisions, accepted, promised, view: round.view, role, quorum: pbft.checks.quorum };
    },
  };
}
