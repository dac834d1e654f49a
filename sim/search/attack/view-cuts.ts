/** The ways in which one view of a timed run goes wrong. Each leaves votes or locks behind. */
import { signatureOf, type Part } from '../../faults/index.ts';
import type { Dice } from './dice.ts';
import { TIMED, type KindOfCut } from './odds.ts';

export interface ViewCut {
  /** Whether a phase of this view fails to reach a node. Its author may not be its sender. */
  holds(phase: number, author: number, to: number): boolean;
  /** The node that hears nothing and is not heard from the next view on, or -1. */
  readonly leaves: number;
}

export interface ViewFacts {
  readonly dice: Dice;
  readonly nodes: readonly number[];
  readonly quorum: number;
  readonly phases: number;
  /** The first node that has sent a phase of the view, which is mostly its leader. */
  readonly first: number;
  /** In all views of a run: a node that is kept from the locks, and the leaders that are heard. */
  readonly outsider: number;
  readonly heard: readonly number[];
}

export const UNCUT: ViewCut = { holds: () => false, leaves: -1 };

export const CUTS: Readonly<Record<KindOfCut, (facts: ViewFacts) => ViewCut>> = {
  none: () => UNCUT,
  'bare quorums': bareQuorums,
  // The votes for the proposal are one short, so only an attacker can make a certificate of them.
  'hidden quorum': ({ dice, nodes, quorum, first, heard }) => {
    const order = [...new Set([...heard, ...dice.inAnyOrder(nodes)])];
    const missing = order.filter((node) => node !== first).slice(0, nodes.length - quorum + 1);
    return { holds: (phase, _author, to) => phase === 0 && missing.includes(to), leaves: -1 };
  },
  'lone decision': loneDecision,
  'unheard leader': ({ heard }) => ({
    holds: (phase, author) => phase === 0 && !heard.includes(author),
    leaves: -1,
  }),
  // Its node alone has the certificate that it proposes with.
  'lone leader': ({ dice, nodes, first }) => {
    const reached = dice.percent(TIMED.oneIsReached) ? dice.oneOf(nodes) : -1;
    return { holds: (phase, _author, to) => phase > 0 || to !== reached, leaves: first };
  },
  'lost phase': ({ dice, nodes, phases }) => {
    const lost = dice.below(phases);
    const reached = dice.percent(TIMED.oneIsReached) ? dice.oneOf(nodes) : -1;
    return { holds: (phase, _author, to) => phase === lost && to !== reached, leaves: reached };
  },
  'one leaves': ({ dice, nodes }) => ({ ...UNCUT, leaves: dice.oneOf(nodes) }),
};

/**
 * A few nodes miss the proposal, and in each later phase most hear only a quorum. So they all time
 * out, although some have seen a quorum for the proposal.
 */
function bareQuorums({ dice, nodes, quorum, phases, first }: ViewFacts): ViewCut {
  const spare = (without: number): number[] =>
    dice.inAnyOrder(nodes.filter((node) => node !== without)).slice(0, nodes.length - quorum);
  const missing = dice.percent(TIMED.missesProposal) ? spare(first) : [];
  const unheard = Array.from({ length: phases }, () => {
    const mute = dice.percent(TIMED.sameUnheard) ? spare(missing[0] ?? -1) : null;
    return nodes.map((to) => (dice.percent(TIMED.hearsAll) ? [] : (mute ?? spare(to))));
  });
  return {
    holds: (phase, author, to) =>
      phase === 0 ? missing.includes(to) : unheard[phase]?.[to]?.includes(author) === true,
    leaves: -1,
  };
}

/** The outsiders miss the proposal. The others lock it, but only one hears their last votes. */
function loneDecision(facts: ViewFacts): ViewCut {
  const { dice, nodes, quorum, phases, first, heard } = facts;
  const outsider = facts.outsider === first ? (first + 1) % nodes.length : facts.outsider;
  const voters = dice.inAnyOrder(nodes.filter((node) => node !== outsider));
  const decider = voters.find((node) => !heard.includes(node));
  const outsiders = [outsider, ...voters.filter((node) => node !== decider).slice(quorum - 1)];
  return {
    holds(phase, author, to) {
      if (phase === 0) return outsiders.includes(to);
      return author === decider && (phase === phases - 1 || outsiders.includes(to));
    },
    leaves: -1,
  };
}

/** A class may pass on the messages of others. */
export function authorOf(message: Part, nodeIds: readonly string[], sender: number): number {
  const signer = nodeIds.indexOf(signatureOf(message)?.signer ?? '');
  return signer < 0 ? sender : signer;
}
