/** When a value is chosen (Paxos Made Simple §2.3), and what one ballot may propose (§2.2). */
import type { Fact, Finding, WorldView } from '../../../sim/engine/index.ts';
import type { Proposal } from '../messages.ts';
import { compactedFact, type CompactedChange, type SlotChange } from './checker.ts';
import { acceptQuorumOf, ballotText, describeValue, isSameValue, storedBy } from './cluster.ts';
import { nodeIdOf } from '../../../invariants/index.ts';
import { nodesOf } from './holders.ts';
import type { Held, Ledger } from './ledger.ts';
import { paxosInvariant, type Checker } from './watch.ts';

export const chosenByQuorum = paxosInvariant(
  {
    id: 'multi-paxos/chosen-by-quorum',
    title: 'no node learns a value before a quorum stores it under the same ballot in that slot',
    source: 'Paxos Made Simple, §2.3; §2.5 for stable storage',
  },
  () => quorumChecker,
);

const quorumChecker: Checker = {
  onLearned(change) {
    const { world, node, ledger, slot, proposal } = change;
    const { ballot, value } = proposal;
    if (ledger.isForgotten(slot) || ledger.chosenBy(world, slot, ballot)) return null;
    if (wasOverwritten(world, ledger, slot, proposal)) return null;
    const name = nodeIdOf(world, node);
    const proposed = `${describeValue(value)} in slot ${slot} under ballot ${ballotText(ballot)}`;
    const learned = { text: `${name} learned ${proposed}`, node: name, event: world.eventIndex };
    return withoutQuorum(change, learned);
  },
  onCompacted(change) {
    const { world, ledger, slot, origin } = change;
    if (ledger.isForgotten(slot)) return null;
    // A snapshot does not say under which ballot the value was chosen, so all of them count.
    const held = ledger.holdersOf(slot).filter(({ value }) => value.origin === origin);
    if (held.some(({ isChosen }) => isChosen)) return null;
    if (isHeldOrCompacted(world, ledger, slot, held)) return null;
    return withoutQuorum(change, compactedFact(change));
  },
  fork: () => quorumChecker,
};

function withoutQuorum(
  { world, node, ledger, slot }: SlotChange | CompactedChange,
  learned: Fact,
): Finding {
  const acceptors = ledger.acceptorsAt(slot);
  const needed = `${acceptQuorumOf(world, acceptors.length)} of ${acceptors.join(' ')}`;
  const held = ledger.holdersOf(slot).map(({ ballot, holders, event }): Fact => {
    const who = nodesOf(holders)
      .map((holder) => nodeIdOf(world, holder))
      .join(', ');
    return { text: `ballot ${ballotText(ballot)} in slot ${slot} is stored by ${who}`, event };
  });
  return {
    message: `${nodeIdOf(world, node)} learned a value in slot ${slot} that no quorum stores`,
    facts: [learned, { text: `a quorum is ${needed}` }, ...held],
  };
}

/**
 * One sync may cover an acceptance and what replaces it, so that no disk ever shows its ballot. The
 * disk then has the same value under a later ballot, or a snapshot that includes the slot.
 */
function wasOverwritten(
  world: WorldView,
  ledger: Ledger,
  slot: number,
  { ballot, value }: Proposal,
): boolean {
  const choice = ledger.choiceOf(slot);
  if (choice !== null && !isSameValue(choice.value, value)) return false;
  const later = ledger
    .holdersOf(slot)
    .filter((held) => held.ballot >= ballot && isSameValue(held.value, value));
  return isHeldOrCompacted(world, ledger, slot, later);
}

/** Whether each acceptor of a quorum has stored one of these proposals, or compacted the slot. */
function isHeldOrCompacted(
  world: WorldView,
  ledger: Ledger,
  slot: number,
  held: readonly Held[],
): boolean {
  const storing = held.flatMap(({ holders }) => nodesOf(holders));
  const acceptors = ledger.acceptorsAt(slot);
  const having = world.nodes.filter(
    ({ id, index }) =>
      acceptors.includes(id) &&
      (storing.includes(index) || (storedBy(world, index)?.base ?? 0) >= slot),
  );
  return having.length >= acceptQuorumOf(world, acceptors.length);
}

export const oneProposalABallot = paxosInvariant(
  {
    id: 'multi-paxos/one-proposal-a-ballot',
    title: 'under one ballot at most one value is proposed in a slot',
    source: 'Paxos Made Simple, §2.2: proposal numbers are never used twice',
  },
  () => conflictChecker,
);

const conflictChecker: Checker = {
  onConflict({ world, node, slot, proposal }, other) {
    const name = nodeIdOf(world, node);
    const first = nodeIdOf(world, nodesOf(other.holders)[0] ?? node);
    const ballot = ballotText(proposal.ballot);
    return {
      message: `ballot ${ballot} has two values in slot ${slot}`,
      facts: [
        { text: `${first} stored ${describeValue(other.value)}`, node: first, event: other.event },
        {
          text: `${name} stored ${describeValue(proposal.value)}`,
          node: name,
          event: world.eventIndex,
        },
      ],
    };
  },
  fork: () => conflictChecker,
};
