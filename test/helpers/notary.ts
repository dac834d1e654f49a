/**
 * A small Byzantine agreement whose nodes sign digests. n1 proposes, each node votes once, and a
 * quorum of votes decides. A node that has decided passes its certificate on.
 */
import { agreement, contentHash } from 'schism/engine';
import type { Effects, Protocol, Signature } from '../../sim/engine/index.ts';
import { subject, type Subject } from '../../sim/load/run/index.ts';

type Message =
  | { readonly type: 'Propose'; readonly value: string }
  | { readonly type: 'Vote'; readonly value: string; readonly signature: Signature }
  | { readonly type: 'Decided'; readonly value: string; readonly votes: readonly Signature[] };

export interface NotaryState {
  voted: string | null;
  decided: string | null;
  votes: Record<string, Extract<Message, { type: 'Vote' }>>;
}

export type NotaryFlaw = 'none' | 'small quorum' | 'repeated signer' | 'one valid vote';

const digestOf = (value: string): number => contentHash(['vote', value]);

function toAll(message: Message, effects: Effects<Message, never>): void {
  for (const node of effects.nodes) effects.send(node, message);
}

function notary(nodes: number, flaw: NotaryFlaw): Protocol<NotaryState, Message, never, object> {
  const quorum = nodes - Math.floor((nodes - 1) / 3) - Number(flaw === 'small quorum');
  return {
    name: 'notary',
    paper: 'none',
    takesPuts: false,
    durable: ['voted', 'decided'],
    start(durable, _options, effects) {
      if (effects.self === 'n1') toAll({ type: 'Propose', value: 'a' }, effects);
      return { voted: null, decided: null, votes: {}, ...durable };
    },
    onMessage: {
      Propose(state, from, { value }, effects) {
        if (from !== 'n1' || state.voted !== null) return;
        state.voted = value;
        effects.persist();
        toAll({ type: 'Vote', value, signature: effects.sign(digestOf(value)) }, effects);
      },
      Vote(state, from, vote, effects) {
        const { value, signature } = vote;
        if (signature.signer !== from || !effects.verify(signature, digestOf(value))) return;
        state.votes[from] ??= vote;
        const equal = Object.values(state.votes).filter((one) => one.value === value);
        if (equal.length < quorum || state.decided !== null) return;
        state.decided = value;
        effects.persist();
        toAll({ type: 'Decided', value, votes: equal.map((one) => one.signature) }, effects);
      },
      Decided(state, _from, { value, votes }, effects) {
        const valid = votes.filter((vote) => effects.verify(vote, digestOf(value)));
        if (valid.length < (flaw === 'one valid vote' ? 1 : votes.length)) return;
        const signers = new Set(votes.map(({ signer }) => signer));
        if ((flaw === 'repeated signer' ? votes.length : signers.size) < quorum) return;
        state.decided ??= value;
        effects.persist();
      },
    },
    onTimer: {},
    onRequest() {},
    observe(state) {
      const decided = Number(state.decided !== null);
      const place = { role: 'notary', epoch: 0, leads: false, leader: null };
      return { ...place, decided, applied: decided, log: null, quorum };
    },
  };
}

export function notaries(nodes: number, flaw: NotaryFlaw, more: object = {}): Subject {
  const scenario = {
    protocol: './notary.ts',
    cluster_config: { nodes },
    network_assumptions: { byzantine: true },
    ...more,
  };
  const agree = agreement((state: NotaryState) => [state.decided], { id: 'notary/agreement' });
  return subject(scenario, { protocol: notary(nodes, flaw), invariants: [agree] });
}
