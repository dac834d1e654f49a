/** Connects the IBFT to Schism. It observes no `lock`, because IBFT has another rule. */
import type { Host, HostedNode } from 'schism';
import type { Signature } from 'schism/engine';
import { hashOf, Ibft, type Signable } from './ibft.ts';

export const signsOnlyWithHost = true;

export default function createNode(host: Host): HostedNode {
  const { id, nodes, send, disk } = host;
  const storage = { load: disk.read, save: disk.writeSync };
  const verify = (signer: string, value: unknown, signature: unknown) =>
    host.verify(signature as Signature, value) && (signature as Signature).signer === signer;
  const votes: object[] = [];
  function sign(payload: Signable) {
    if (payload.type === 'PREPARE') {
      votes.push({ height: payload.sequence, view: payload.round, value: payload.digest });
    }
    return host.sign(payload);
  }
  const validator = new Ibft({ address: id, validators: nodes, send, storage, sign, verify });
  validator.start();
  const hashes = new Map<number, string>();
  return {
    receive: (from, message) => validator.receive(from, message),
    submit: (command) => validator.submit(JSON.stringify(command)),
    observe() {
      const { sequence, quorum } = validator;
      const { ledger, round, prepared } = validator.state;
      for (const { block } of ledger.slice(hashes.size)) hashes.set(hashes.size + 1, hashOf(block));
      const vote = prepared && { ballot: prepared.round, value: hashOf(prepared.block) };
      return {
        decisions: new Map(hashes),
        compacted: ledger.length,
        accepted: { [sequence]: vote },
        promised: { [sequence]: round },
        view: round,
        role: validator.proposerOf(round) === id ? 'primary' : 'backup',
        quorum,
        votes,
      };
    },
  };
}
